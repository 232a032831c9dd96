package dev.lockstep.experiment;

import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.sweep.Measured;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Applies the function of {@link DataTable#derive}, and finds the marks of each value by calling it again with higher inputs. */
final class DerivedColumn {
    /** How far a lower bound is raised, relative to its size, before the highest possible value is tried. */
    private static final List<Double> RAISES = List.of(0.001, 0.1, 1.0, 1000.0);

    private record Input(String metric, boolean isOfRun) {}

    private final Frame frame;
    private final ToDoubleFunction<DataTable.Row> function;
    private final Set<String> askedOfRuns = new LinkedHashSet<>();
    private final Set<String> foundInRuns = new LinkedHashSet<>();

    private DerivedColumn(Frame frame, ToDoubleFunction<DataTable.Row> function) {
        this.frame = frame;
        this.function = function;
    }

    static Frame addTo(Frame frame, Metric column, ToDoubleFunction<DataTable.Row> function) {
        DerivedColumn derived = new DerivedColumn(frame, function);
        Frame wider = frame.withColumn(column, derived::valueOf);
        List<String> notes = new ArrayList<>(wider.notes());
        derived.askedOfRuns.stream()
                .filter(metric -> !derived.foundInRuns.contains(metric))
                .forEach(metric -> notes.add(column.name() + " reads " + metric + ", which no run has."));
        return new Frame(
                wider.title(),
                wider.labels(),
                wider.metrics(),
                wider.rows(),
                wider.problems(),
                notes,
                wider.faults(),
                wider.shared(),
                wider.titles());
    }

    private @Nullable Measured valueOf(Frame.Row row) {
        Call plain = new Call(row, Map.of());
        double value = plain.result();
        if (!Double.isFinite(value)) {
            return null;
        }
        // each bound rises alone, because the quotient of two can fall although it stays the same if both rise
        List<Map<Input, Double>> trials = new ArrayList<>();
        Map<Input, Double> allHighest = new LinkedHashMap<>();
        plain.read.forEach((input, one) -> {
            if (one.isLowerBound()) {
                double size = one.value() == 0 ? 1 : Math.abs(one.value());
                RAISES.forEach(raise -> trials.add(Map.of(input, one.value() + raise * size)));
                trials.add(Map.of(input, one.highestPossible()));
                allHighest.put(input, one.highestPossible());
            }
        });
        if (allHighest.size() > 1) {
            trials.add(allHighest);
        }
        // rounding must not look like a trend, as in a * b / b
        double noise = 8 * Math.ulp(value);
        boolean grows = false;
        for (Map<Input, Double> trial : trials) {
            double raised = new Call(row, trial).result();
            if (!(raised >= value - noise)) {
                return null;
            }
            grows |= raised > value + noise;
        }
        return new Measured(
                value, grows, cliff(plain, value), plain.read.values().stream().anyMatch(Measured::dependsOnLeader));
    }

    private double cliff(Call plain, double value) {
        double sum = 0;
        for (Map.Entry<Input, Measured> input : plain.read.entrySet()) {
            Measured one = input.getValue();
            if (one.cliff() > 0) {
                double jumped = new Call(plain.row, Map.of(input.getKey(), one.value() + one.cliff())).result();
                sum += Math.abs(Double.isFinite(jumped) ? jumped - value : value);
            }
        }
        return sum;
    }

    /** One call of the function, with some inputs replaced. */
    private final class Call implements DataTable.Row {
        final Map<Input, Measured> read = new LinkedHashMap<>();
        final Frame.Row row;
        private final Map<Input, Double> replaced;
        private boolean hasReadAbsent;

        Call(Frame.Row row, Map<Input, Double> replaced) {
            this.row = row;
            this.replaced = replaced;
        }

        /** Returns NaN if the function has read an absent value. */
        double result() {
            double result = function.applyAsDouble(this);
            return hasReadAbsent ? Double.NaN : result;
        }

        @Override
        public double get(Metric metric) {
            return read(new Input(metric.name(), false), row.measured(frame.columnOf(metric)));
        }

        @Override
        public double ofRun(Metric metric) {
            Measured value = row.ofRun().apply(metric.name());
            askedOfRuns.add(metric.name());
            if (value != null) {
                foundInRuns.add(metric.name());
            }
            return read(new Input(metric.name(), true), value);
        }

        @Override
        public String label(String column) {
            return row.labels().get(frame.labelOf(column));
        }

        private double read(Input input, @Nullable Measured value) {
            if (value == null) {
                hasReadAbsent = true;
                return Double.NaN;
            }
            read.put(input, value);
            return replaced.getOrDefault(input, value.value());
        }
    }
}
