package dev.lockstep.workload;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.Shorthand;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A list of fully specified operations, each invoked at its time whether or not earlier ones have completed. Unlike in
 * a {@link Trace}, nothing is sampled, so removing an operation does not change the others. Shrinking turns workloads
 * into scripts.
 *
 * @param operations the operations, in any order; may be empty
 */
@Shorthand
public record Script(List<ScriptedOperation> operations) implements Workload {

    /** Sorts the operations by time. The sort is stable. */
    public Script {
        operations = operations.stream()
                .sorted(Comparator.comparing(ScriptedOperation::at))
                .toList();
    }

    @Override
    public Duration start() {
        return operations.isEmpty() ? Duration.ZERO : operations.get(0).at();
    }

    @Override
    public @Nullable Duration stop() {
        return null;
    }

    /** Returns the time of the last operation. */
    Duration last() {
        return operations.isEmpty() ? Duration.ZERO : operations.getLast().at();
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void requireClients(int clients) {
        for (ScriptedOperation operation : operations) {
            if (operation.client() >= clients) {
                throw new IllegalArgumentException("workload.script: client=" + operation.client() + " at "
                        + DurationText.format(operation.at()) + " must be below clients=" + clients
                        + ": the first client is 0");
            }
        }
    }

    /**
     * Checks that no key is used by two groups. Groups have separate stores, so such a key would not be a single
     * register.
     */
    @Override
    public void requireGroups(int groups) {
        Map<String, Integer> firstClient = new TreeMap<>();
        for (ScriptedOperation operation : operations) {
            int first = firstClient.computeIfAbsent(operation.key(), key -> operation.client());
            if (first % groups != operation.client() % groups) {
                throw new IllegalArgumentException("workload.script: key=" + operation.key()
                        + " must be used by one group, but clients " + first + " and " + operation.client()
                        + " belong to different ones with groups=" + groups);
            }
        }
    }

    @Override
    public List<String> notes(Duration runTime) {
        long late = operations.stream()
                .filter(operation -> operation.at().compareTo(runTime) >= 0)
                .count();
        return late == 0
                ? List.of()
                : List.of(late + " of " + operations.size()
                        + " operations of the script are not invoked: they come after the end, at "
                        + DurationText.format(runTime));
    }
}
