package dev.lockstep.cost;

import dev.lockstep.statistics.MedianRatio;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The costs of simulating benchmark cases, measured in a sequence of JVMs.
 *
 * @param calibrationVersion the version of the reference workload
 * @param jvm the JVM version and processor architecture
 * @param processes the costs in each JVM
 */
public record Costs(int calibrationVersion, String jvm, List<ProcessCosts> processes) {

    public Costs {
        processes = List.copyOf(processes);
    }

    /** Labels measurements with the current JVM and reference workload. */
    static Costs of(List<ProcessCosts> processes) {
        return new Costs(CalibrationLoad.VERSION, currentJvm(), processes);
    }

    /** Returns the protocols of the cases. */
    public Set<String> protocols() {
        Set<String> protocols = new LinkedHashSet<>();
        processes.forEach(process -> process.cases().forEach(one -> protocols.add(one.protocol())));
        return protocols;
    }

    /** Returns, for each JVM, the geometric mean of the relative costs of a protocol's cases. */
    public double[] relative(String protocol) {
        return processes.stream()
                .mapToDouble(process -> geometricMean(process.cases().stream()
                        .filter(one -> one.protocol().equals(protocol))
                        .mapToDouble(CaseCost::relative)
                        .toArray()))
                .toArray();
    }

    /** Returns the median time of a reference workload step over the JVMs. */
    public double calibrationNanos() {
        return MedianRatio.median(
                processes.stream().mapToDouble(ProcessCosts::calibrationNanos).toArray());
    }

    private static double geometricMean(double[] values) {
        double sum = 0;
        for (double value : values) {
            sum += StrictMath.log(value);
        }
        return StrictMath.exp(sum / values.length);
    }

    private static String currentJvm() {
        return System.getProperty("java.vm.name") + " " + Runtime.version() + ", " + System.getProperty("os.arch");
    }
}
