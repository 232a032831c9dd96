package dev.lockstep.tuning;

import java.util.List;
import java.util.stream.IntStream;

/** All combinations of the {@link Levels} of the parameters. */
final class SearchSpace {

    static final int MIN_SETTINGS = 16;

    private final List<Parameter> parameters;
    private final List<Levels> levels;

    SearchSpace(List<Parameter> parameters) {
        this.parameters = List.copyOf(parameters);
        this.levels = parameters.stream().map(Levels::of).toList();
    }

    int dimensions() {
        return parameters.size();
    }

    Parameter parameter(int dimension) {
        return parameters.get(dimension);
    }

    Levels levels(int dimension) {
        return levels.get(dimension);
    }

    /** Returns the number of settings, which can exceed the range of a long. */
    double size() {
        return levels.stream().mapToDouble(one -> one.values().size()).reduce(1, (a, b) -> a * b);
    }

    /** Returns whether a model is of use: there are several parameters, and too many settings to just try them all. */
    boolean suitsModel() {
        return dimensions() > 1 && size() >= MIN_SETTINGS;
    }

    /** Maps a point of the unit hypercube to a setting, such that all settings are equally likely. */
    Setting at(double[] point) {
        Setting setting = Setting.START;
        for (int dimension = 0; dimension < dimensions(); dimension++) {
            List<String> values = levels(dimension).values();
            setting = setting.with(parameter(dimension), values.get((int) (point[dimension] * values.size())));
        }
        return setting;
    }

    /** Returns the {@linkplain Levels#coordinate coordinates} of a setting. */
    double[] coordinates(Setting setting) {
        return IntStream.range(0, dimensions())
                .mapToDouble(dimension -> levels(dimension).coordinate(setting.value(parameter(dimension))))
                .toArray();
    }
}
