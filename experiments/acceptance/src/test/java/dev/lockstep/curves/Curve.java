package dev.lockstep.curves;

import dev.lockstep.metric.Metrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The metrics of a set-up as functions of one parameter. */
record Curve(Setup setup, Parameter parameter) {

    static List<Curve> all() {
        return Stream.concat(StoreCurves.all(), GossipCurves.all()).toList();
    }

    static Curve named(String name) {
        return all().stream()
                .filter(curve -> curve.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no curve is named " + name));
    }

    String name() {
        return setup.name() + "/" + parameter.name();
    }

    Curve between(double from, double to) {
        return new Curve(setup, parameter.between(from, to));
    }

    Curve ofProtocol(String protocol) {
        return new Curve(setup.ofSystem("protocol: " + protocol), parameter);
    }

    Scenario scenario(double x, double seconds) {
        String loop = setup.isClosed() ? "workload.closedLoop" : "workload.openLoop";
        ScenarioBuilder builder = Scenario.fromYaml("{name: curve, " + setup.system() + "}").toBuilder()
                .set("checks.invariants", false)
                .set("checks.linearizability", false)
                .duration(Parameter.seconds(setup.startSeconds() + seconds + parameter.extraSeconds() * x));
        Stream.concat(setup.assignments().stream(), parameter.context().stream())
                .map(assignment -> assignment.split("=", 2))
                .forEach(sides -> builder.set(sides[0].replace("LOOP", loop), sides[1]));
        if (setup.startSeconds() > 0) {
            builder.set(loop + ".start", Parameter.seconds(setup.startSeconds()));
        }
        return builder.set(
                        parameter.path().replace("LOOP", loop),
                        parameter.value().apply(x))
                .build();
    }

    /** Simulates one point. A metric that the run lacks is NaN, and a lower bound counts as its value. */
    Map<Gauge, Double> measure(double x, double seconds, long seed) {
        Scenario scenario = scenario(x, seconds);
        RunResult result = Runner.run(scenario, seed);
        Map<Gauge, Double> values = new EnumMap<>(Gauge.class);
        for (Gauge gauge : setup.gauges()) {
            Metric metric = Metrics.of(scenario.protocol(), gauge.metric);
            values.put(
                    gauge,
                    Metrics.lowerBound(result, metric)
                            .orElse(result.value(metric).orElse(Double.NaN)));
        }
        return values;
    }
}
