package dev.lockstep.envelope;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import dev.lockstep.scenario.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the operating envelope of the built-in protocols and presets, and exits with 1 if a cell misses its bound. */
@Command(name = "Envelope", mixinStandardHelpOptions = true, showDefaultValues = true)
public final class Envelope implements Callable<Integer> {

    @Option(
            names = "--only",
            description = "A regular expression that selects cells, such as pbft/4/lan/plain/50/crash.")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--systems",
            split = ",",
            description = "Also allows tendermint, a project of init --template bft on the class path.")
    private List<String> systems = new ArrayList<>(Setup.SYSTEMS);

    @Option(names = "--sizes", split = ",", description = "The numbers of replicas.")
    private int[] sizes = {4, 16, 100};

    @Option(names = "--variants", split = ",", description = "The value sizes, bandwidths, clients and slow resources.")
    private List<Setup.Variant> variants = new ArrayList<>(List.of(Setup.Variant.values()));

    @Option(names = "--loads", split = ",", description = "The offered loads, as fractions of the capacity.")
    private double[] loads = {0.1, 0.5};

    @Option(
            names = "--overloads",
            split = ",",
            description = "The sustained overloads of a slow resource, as multiples of the capacity.")
    private int[] overloads = {2, 5};

    @Option(names = "--overload-seconds", description = "The length of those overloads.")
    private int overloadSeconds = 60;

    @Option(names = "--slowdown", description = "The factor on all CPU costs; 0 selects one for each cluster.")
    private int slowdown;

    @Option(names = "--capacity", description = "A capacity from an earlier measurement, in operations per second.")
    private double knownCapacity;

    @Option(names = "--set", description = "Changes a field of every scenario.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--seed", description = "The seed of every cell.")
    private long seed = 1;

    @Option(names = "--verbose", description = "Print the throughput and messages of each missed cell.")
    private boolean verbose;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Envelope()).execute(arguments));
    }

    @Override
    public Integer call() {
        List<Boolean> passed = new ArrayList<>();
        for (String system : systems) {
            for (Setup.Variant variant : variants) {
                if (variant.isSlow() && variant.appliesTo(system)) {
                    passed.addAll(runOverloads(Setup.slow(system, variant, settings)));
                }
            }
            for (int nodes : sizes) {
                for (Setup.Variant variant : variants) {
                    int factor = slowdown > 0
                            ? slowdown
                            : variant == Setup.Variant.PLAIN ? Setup.defaultSlowdown(system, nodes) : 1;
                    if (!variant.isSlow() && variant.appliesTo(system)) {
                        passed.addAll(run(new Setup(system, nodes, false, factor, variant, settings)));
                        passed.addAll(run(new Setup(system, nodes, true, factor, variant, settings)));
                    }
                }
            }
        }
        System.out.println(
                passed.stream().filter(ok -> ok).count() + " of " + passed.size() + " cells are within their bound");
        return passed.isEmpty() || passed.contains(false) ? 1 : 0;
    }

    private Supplier<Double> capacityOf(Setup setup) {
        return Suppliers.memoize(() -> knownCapacity > 0 ? knownCapacity : setup.measureCapacity());
    }

    private List<Boolean> runOverloads(Setup setup) {
        Supplier<Double> capacity = capacityOf(setup);
        List<Boolean> passed = new ArrayList<>();
        for (int factor : overloads) {
            if (only.matcher(new Overload(setup, 0, factor, overloadSeconds).toString())
                    .find()) {
                Overload.Outcome outcome = new Overload(setup, capacity.get(), factor, overloadSeconds).run(seed);
                print(outcome.toString(), outcome.isWithinEnvelope(), outcome.result());
                passed.add(outcome.isWithinEnvelope());
            }
        }
        return passed;
    }

    private List<Boolean> run(Setup setup) {
        Supplier<Double> capacity = capacityOf(setup);
        // Across regions, the next leader may be farther from its quorum, and then commits less.
        Supplier<Double> afterFailover = setup.hasClosedLoopCapacity() && setup.acrossRegions() && knownCapacity == 0
                ? Suppliers.memoize(() -> Math.min(capacity.get(), setup.peakThroughput(true)))
                : capacity;
        List<Boolean> passed = new ArrayList<>();
        for (double load : loads) {
            for (Incident.Kind kind : Incident.Kind.values()) {
                if (only.matcher(new Incident(setup, 0, 0, load, kind).toString())
                        .find()) {
                    double drainCapacity = (kind.movesLeader() ? afterFailover : capacity).get();
                    Incident.Outcome outcome = new Incident(setup, capacity.get(), drainCapacity, load, kind).run(seed);
                    print(outcome.toString(), outcome.isWithinEnvelope(), outcome.result());
                    passed.add(outcome.isWithinEnvelope());
                }
            }
        }
        return passed;
    }

    private void print(String outcome, boolean isWithinEnvelope, RunResult result) {
        System.out.println(outcome);
        if (verbose && !isWithinEnvelope) {
            List<Long> perSecond = result.succeededPerSecond();
            System.out.println(
                    "  per second " + perSecond.stream().skip(Setup.LOAD_START).toList());
            System.out.println("  messages "
                    + Maps.transformValues(
                            result.messages(),
                            traffic -> traffic.messages() + " (" + traffic.bytes() / 1_000_000 + " MB)"));
        }
    }
}
