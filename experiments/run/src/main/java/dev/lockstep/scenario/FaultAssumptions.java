package dev.lockstep.scenario;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.data.Default;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.Suggestions;
import dev.lockstep.data.Unquoted;
import dev.lockstep.fault.FaultType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fault model of a scenario: what its system is built to survive. Exploration, {@code randomFaults}, property tests
 * and shrinking stay within it. Faults that the scenario lists are injected regardless.
 *
 * <p>Nodes are named by kind ({@code worker}), singly ({@code worker-1} or an id), or as {@code replicas} or
 * {@code clients}. With several groups, every name and limit applies to each group.
 *
 * @param faults the kinds of fault that may be generated, by their names in scenario files; empty for all.
 *     {@code trigger}, {@code restart} and {@code heal} only schedule other faults, and need not be listed. Names are
 *     exact: {@code crash} does not cover {@code kill}
 * @param except the kinds of fault that are never generated
 * @param nodes the nodes that faults may target; empty for all. A link may fail if either end is listed
 * @param maxDown how many of the named nodes may be down, paused, stalled or without a working disk at once. Link faults
 *     do not count
 * @param inMemory the nodes that lose their state with their process. Of each entry, only one at a time restarts, and
 *     none if it names fewer than three. They get no disk faults
 * @param exits the exits of processes that are not failures
 * @param clockDrift the fraction by which one clock may run faster than another. If it is set, clocks do not step
 */
public record FaultAssumptions(
        @Default("[]") List<String> faults,
        @Default("[]") List<String> except,
        @Default("[]") @Unquoted List<String> nodes,
        @Default("{}") Map<String, Integer> maxDown,
        @Default("[]") @Unquoted List<String> inMemory,
        @Default("[]") List<Exit> exits,
        @Nullable Double clockDrift) {

    /**
     * An intended exit of a process. It must meet every condition that is set.
     *
     * @param nodes the nodes that may exit; empty for all replicas
     * @param status the exit status; null for any
     * @param log a regular expression that occurs in one of the last 100 log lines of the process; null for any log
     * @param restartAfter how long the node stays down; null if only a fault restarts it
     */
    public record Exit(
            @Default("[]") @Unquoted List<String> nodes,
            @Nullable Integer status,
            @Nullable String log,
            @Nullable Duration restartAfter) {

        /**
         * Validates the fields.
         *
         * @throws IllegalArgumentException if there is neither a status nor a valid pattern, or the delay is not positive
         */
        public Exit {
            nodes = List.copyOf(nodes);
            if (status == null && log == null) {
                throw new IllegalArgumentException("status or log must be set, so that other exits still fail");
            }
            if (restartAfter != null) {
                Quantities.requirePositive("restartAfter", restartAfter);
            }
            try {
                Pattern.compile(log == null ? "" : log);
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(
                        "log=" + log + " must be a regular expression: " + e.getDescription(), e);
            }
        }

        /** Returns the exit of these nodes with a status, after which they stay down. */
        public static Exit ofStatus(int status, String... nodes) {
            return new Exit(List.of(nodes), status, null, null);
        }

        /** Returns a copy that also requires a log line. */
        public Exit withLog(String pattern) {
            return new Exit(nodes, status, pattern, restartAfter);
        }

        /** Returns a copy after which the node restarts. */
        public Exit withRestartAfter(Duration downtime) {
            return new Exit(nodes, status, log, downtime);
        }
    }

    /**
     * Validates each field by itself. The scenario validates the names of nodes.
     *
     * @throws IllegalArgumentException if a kind of fault is unknown or a limit is negative
     */
    public FaultAssumptions {
        faults = requireKinds("faults", faults);
        except = requireKinds("except", except);
        nodes = List.copyOf(nodes);
        maxDown = ImmutableSortedMap.copyOf(maxDown);
        inMemory = List.copyOf(inMemory);
        exits = List.copyOf(exits);
        maxDown.forEach((name, limit) -> {
            if (limit < 0) {
                throw new IllegalArgumentException("maxDown." + name + "=" + limit + " must be at least 0");
            }
        });
        if (except.contains(FaultType.HEAL.key())) {
            throw new IllegalArgumentException("except=heal must not be set, because generated faults must end");
        }
        if (clockDrift != null && !(clockDrift >= 0 && clockDrift <= 1)) {
            throw new IllegalArgumentException("clockDrift=" + clockDrift + " must be between 0 and 1");
        }
    }

    /** Returns the model that excludes nothing. */
    public static FaultAssumptions defaults() {
        return new FaultAssumptions(List.of(), List.of(), List.of(), Map.of(), List.of(), List.of(), null);
    }

    /** Returns a copy that allows only these kinds of fault. */
    public FaultAssumptions withFaults(String... kinds) {
        return new FaultAssumptions(List.of(kinds), except, nodes, maxDown, inMemory, exits, clockDrift);
    }

    /** Returns a copy that excludes these kinds of fault. */
    public FaultAssumptions withExcept(String... kinds) {
        return new FaultAssumptions(faults, List.of(kinds), nodes, maxDown, inMemory, exits, clockDrift);
    }

    /** Returns a copy in which faults target only these nodes. */
    public FaultAssumptions withNodes(String... names) {
        return new FaultAssumptions(faults, except, List.of(names), maxDown, inMemory, exits, clockDrift);
    }

    /** Returns a copy with an additional limit on the nodes that are down at once. */
    public FaultAssumptions withMaxDown(String name, int limit) {
        Map<String, Integer> limits = new TreeMap<>(maxDown);
        limits.put(name, limit);
        return new FaultAssumptions(faults, except, nodes, limits, inMemory, exits, clockDrift);
    }

    /** Returns a copy in which these nodes have their state only in memory. */
    public FaultAssumptions withInMemory(String... names) {
        return new FaultAssumptions(faults, except, nodes, maxDown, List.of(names), exits, clockDrift);
    }

    /** Returns a copy with an additional intended exit. */
    public FaultAssumptions withExit(Exit exit) {
        List<Exit> more = new ArrayList<>(exits);
        more.add(exit);
        return new FaultAssumptions(faults, except, nodes, maxDown, inMemory, more, clockDrift);
    }

    /** Returns a copy in which one clock runs faster than another by at most this fraction. */
    public FaultAssumptions withClockDrift(double fraction) {
        return new FaultAssumptions(faults, except, nodes, maxDown, inMemory, exits, fraction);
    }

    private static List<String> requireKinds(String field, List<String> kinds) {
        List<String> known = Stream.of(FaultType.values()).map(FaultType::key).toList();
        for (String kind : kinds) {
            if (!known.contains(kind)) {
                throw new IllegalArgumentException(field + "=" + Suggestions.unknown(kind, known));
            }
        }
        return List.copyOf(kinds);
    }
}
