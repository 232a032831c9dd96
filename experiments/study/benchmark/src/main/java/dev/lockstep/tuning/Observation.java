package dev.lockstep.tuning;

import java.util.Arrays;

/** The mean result of the runs of one setting, as the input of a model. */
final class Observation {

    final double[] coordinates;
    final double value;
    final int runs;

    Observation(double[] coordinates, double value, int runs) {
        this.coordinates = coordinates;
        this.value = value;
        this.runs = runs;
    }

    Observation withValue(double other) {
        return new Observation(coordinates, other, runs);
    }

    /** Returns whether the value and all coordinates are numbers that a model can use. */
    boolean isFinite() {
        return Double.isFinite(value) && Arrays.stream(coordinates).allMatch(Double::isFinite);
    }

    /** Returns whether both are results of the same setting, even if it was written differently. */
    boolean hasSettingOf(Observation other) {
        return Arrays.equals(coordinates, other.coordinates);
    }
}
