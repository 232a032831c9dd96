package dev.lockstep.validation;

import java.util.function.ToLongFunction;

/**
 * The real trials of an incident, as {@code --save} writes them.
 *
 * @param version what the program reported, such as {@code 3.4.23}
 */
record IncidentRecording(Incident incident, String version, Samples samples) {

    /** Predicts with the preset of the same minor version, and the median costs of the trials. */
    IncidentPrediction prediction() {
        String preset = "etcd-" + version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
        return new IncidentPrediction(
                incident, preset, new Machine(median(Machine::requestMicros), median(Machine::fsyncMicros)));
    }

    String compare(int runs) {
        return Comparison.incidentRows(incident, version, samples, prediction().simulate(runs));
    }

    private long median(ToLongFunction<Machine> cost) {
        return Math.round(Comparison.percentile(
                samples.machines().stream()
                        .map(machine -> (double) cost.applyAsLong(machine))
                        .toList(),
                50));
    }
}
