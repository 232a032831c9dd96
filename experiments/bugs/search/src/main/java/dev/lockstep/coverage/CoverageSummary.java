package dev.lockstep.coverage;

import dev.lockstep.data.Default;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The coverage of a set of runs. For runs of the same code, {@link #plus} is associative and commutative.
 *
 * @param runs the number of runs
 * @param branches the branch coverage; null if no run was instrumented
 * @param assertions the "sometimes" assertions, each reached if its condition was true
 * @param messages the message types, each reached if a node created or sent it
 * @param options the values of booleans and enums as {@code path=value}, and optional settings as {@code path=present}
 * @param numbers the value of every other option, or {@value #VARIED} if it differed between runs
 * @param faults the fault kinds, each reached if it had an effect
 * @param notes the reasons why branches were not measured
 * @param combinations the progress of the enumeration; null if there was none
 * @param leaderChanges the changes of leader; null if the protocol has no leader, or an earlier release made the runs
 * @param sites the I/O sites that runs with rounds have passed, each reached if a fault followed it; null without such runs
 * @param logKinds the number of lines of each kind that the replicas logged
 */
public record CoverageSummary(
        long runs,
        @Nullable Branches branches,
        Items assertions,
        Items messages,
        Items options,
        Map<String, String> numbers,
        Items faults,
        List<String> notes,
        @Nullable CombinationCoverage combinations,
        @Nullable LeaderChanges leaderChanges,
        @Nullable Items sites,
        @Default("{}") Map<String, Long> logKinds) {

    /** The summary of an empty set of runs. */
    public static final CoverageSummary EMPTY = new CoverageSummary(
            0, null, Items.NONE, Items.NONE, Items.NONE, Map.of(), Items.NONE, List.of(), null, null, null, Map.of());

    private static final String VARIED = "(varied)";

    /** Lines that quote arbitrary words would otherwise add kinds without bound. */
    private static final int MAX_LOG_KINDS = 5_000;

    /**
     * Branch coverage.
     *
     * @param codeHash identifies the instrumented code
     * @param runs the number of instrumented runs
     * @param total the number of branches in node code
     * @param unreached the branches that were never taken, in source order
     */
    public record Branches(String codeHash, long runs, int total, List<String> unreached) {

        /** Returns the number of branches that were taken. */
        public int reached() {
            return total - unreached.size();
        }

        private Branches plus(Branches other) {
            Set<String> missed = new HashSet<>(other.unreached);
            return new Branches(
                    codeHash,
                    runs + other.runs,
                    total,
                    unreached.stream().filter(missed::contains).toList());
        }
    }

    /** The number of leader changes, and of the runs in which they were counted. */
    public record LeaderChanges(long count, long runs) {
        private LeaderChanges plus(LeaderChanges other) {
            return new LeaderChanges(count + other.count, runs + other.runs);
        }
    }

    /** The reached and unreached coverage goals of one kind, sorted by name. */
    public record Items(List<String> reached, List<String> unreached) {

        private static final Items NONE = new Items(List.of(), List.of());

        /** Partitions the known goals by whether they were reached. Reached goals need not be known in advance. */
        public static Items of(Collection<String> known, Collection<String> reached) {
            SortedSet<String> done = new TreeSet<>(reached);
            SortedSet<String> missed = new TreeSet<>(known);
            missed.removeAll(done);
            return new Items(List.copyOf(done), List.copyOf(missed));
        }

        /** Returns the number of goals. */
        public int total() {
            return reached.size() + unreached.size();
        }

        private boolean includes(Items other) {
            return other.reached.stream().allMatch(goal -> Collections.binarySearch(reached, goal) >= 0)
                    && other.unreached.stream()
                            .allMatch(goal -> Collections.binarySearch(reached, goal) >= 0
                                    || Collections.binarySearch(unreached, goal) >= 0);
        }

        Items plus(Items other) {
            if (includes(other)) {
                return this;
            }
            return of(concat(unreached, other.unreached), concat(reached, other.reached));
        }
    }

    /** Merges this summary with that of later runs. If the code has changed in between, only the later runs count. */
    public CoverageSummary plus(CoverageSummary later) {
        Branches both = later.branches == null ? branches : later.branches;
        if (branches != null && later.branches != null) {
            if (!branches.codeHash.equals(later.branches.codeHash)) {
                return later;
            }
            both = branches.plus(later.branches);
        }
        SortedMap<String, String> values = new TreeMap<>(numbers);
        later.numbers.forEach((path, value) -> values.merge(path, value, (a, b) -> a.equals(b) ? a : VARIED));
        return new CoverageSummary(
                runs + later.runs,
                both,
                assertions.plus(later.assertions),
                messages.plus(later.messages),
                options.plus(later.options),
                values,
                faults.plus(later.faults),
                List.copyOf(new TreeSet<>(concat(notes, later.notes))),
                merged(combinations, later.combinations, CombinationCoverage::plus),
                merged(leaderChanges, later.leaderChanges, LeaderChanges::plus),
                merged(sites, later.sites, Items::plus),
                plusLogKinds(later.logKinds));
    }

    private static <T> @Nullable T merged(@Nullable T first, @Nullable T second, BinaryOperator<T> merge) {
        return first == null ? second : second == null ? first : merge.apply(first, second);
    }

    /** Returns the progress of the enumeration, unless it is known to be that of other code. */
    public @Nullable CombinationCoverage combinationsOf(@Nullable String codeHash) {
        return branches == null || codeHash == null || branches.codeHash.equals(codeHash) ? combinations : null;
    }

    public CoverageSummary withCombinations(@Nullable CombinationCoverage other) {
        return new CoverageSummary(
                runs,
                branches,
                assertions,
                messages,
                options,
                numbers,
                faults,
                notes,
                other,
                leaderChanges,
                sites,
                logKinds);
    }

    private Map<String, Long> plusLogKinds(Map<String, Long> later) {
        SortedMap<String, Long> sum = new TreeMap<>(logKinds);
        new TreeMap<>(later).forEach((kind, count) -> {
            if (sum.size() < MAX_LOG_KINDS || sum.containsKey(kind)) {
                sum.merge(kind, count, Long::sum);
            }
        });
        return sum;
    }

    /**
     * Returns the options, other than booleans and enums, that had the same value in all runs, as {@code path=value}.
     */
    public List<String> neverVaried() {
        return numbers.entrySet().stream()
                .filter(option -> !option.getValue().equals(VARIED))
                .map(option -> option.getKey() + "=" + option.getValue())
                .sorted()
                .toList();
    }

    private static List<String> concat(List<String> first, List<String> second) {
        List<String> both = new ArrayList<>(first);
        both.addAll(second);
        return both;
    }
}
