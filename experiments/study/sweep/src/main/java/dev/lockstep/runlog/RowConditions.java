package dev.lockstep.runlog;

import dev.lockstep.measure.Deadline;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.sweep.Cell;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The conditions under which the rows of a study ran, as far as a reader needs them to compare the rows. */
public final class RowConditions {

    /**
     * The runs of one protocol in one row.
     *
     * @param fsyncs the most fsyncs per operation of a run, or null if none measured them
     * @param p99Millis the highest p99 latency of a run, or 0 if none measured it
     */
    public record Row(Scenario scenario, @Nullable Double fsyncs, double p99Millis) {

        private Row merge(Row other) {
            Double most = fsyncs == null || (other.fsyncs != null && other.fsyncs > fsyncs) ? other.fsyncs : fsyncs;
            return new Row(scenario, most, Math.max(p99Millis, other.p99Millis));
        }
    }

    private record Key(int index, String row, String protocol) {}

    private final Map<Key, Row> rows = new HashMap<>();
    private final SortedSet<Duration> deadlines = new TreeSet<>();

    RowConditions(List<Cell> planned) {
        for (Cell row : planned) {
            addDeadline(row.scenario());
            rows.put(key(row, row.scenario()), new Row(row.scenario(), null, 0));
        }
    }

    void addDeadline(Scenario scenario) {
        deadlines.add(Objects.requireNonNullElse(scenario.deadline(), Deadline.DEFAULT));
    }

    void add(Cell row, Scenario scenario, RunResult result) {
        addDeadline(scenario);
        WindowResult window = result.window();
        if (window != null && window.requests().latency().count() > 0) {
            Row run = new Row(
                    scenario,
                    window.costs().get("fsyncsPerOperation"),
                    window.requests().latency().p99Millis());
            rows.merge(key(row, scenario), run, Row::merge);
        }
    }

    private static Key key(Cell row, Scenario scenario) {
        return new Key(row.index(), RunLog.key(row), scenario.protocol());
    }

    /** Returns the rows in the order of the table. */
    public List<Row> rows() {
        return rows.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(Comparator.comparingInt(Key::index)
                        .thenComparing(Key::row)
                        .thenComparing(Key::protocol)))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns the distinct deadlines of availability, the shortest first. */
    public List<Duration> deadlines() {
        return List.copyOf(deadlines);
    }
}
