package dev.lockstep.calibration.fit;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** A value for each {@link Parameter}, in the order of their declaration. */
record Parameters(List<Double> nanos) {

    static Parameters of(ToDoubleFunction<Parameter> value) {
        return new Parameters(
                Stream.of(Parameter.values()).map(value::applyAsDouble).toList());
    }

    double get(Parameter parameter) {
        return nanos.get(parameter.ordinal());
    }

    Parameters scaled(Parameter changed, double factor) {
        return of(parameter -> parameter == changed ? factor * get(parameter) : get(parameter));
    }
}
