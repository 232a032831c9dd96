package dev.lockstep.explore.hunt;

import com.google.common.collect.Sets;
import com.google.common.math.LongMath;
import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.explore.RepeatedExceptions;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.shrink.FailureShape;
import dev.lockstep.shrink.LogKinds;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.LogContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The findings of an exploration. Several bugs can have one {@link FailureShape} unless it has a throw site, so such a shape keeps a few variants, any two of
 * which differ in most of the log lines before the failure, or in a rare one. Each further variant needs a rarer one.
 */
@Internal
public final class Variants {

    private static final int MAX_VARIANTS = 6;

    /** The factor by which the line that admits each further variant must be rarer, starting from the usual lines. */
    private static final int RARITY = 4;

    private static final int MAX_RARITY = 64;

    private final List<Finding> findings = new ArrayList<>();

    /** The failure of each finding as this build shows it. */
    private final List<Capsule> current = new ArrayList<>();

    /** Returns the findings, in the order in which they were added. */
    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** Adds a finding of the stored exploration that is being resumed. */
    void restore(Finding stored) {
        findings.add(stored);
        current.add(inThisBuild(stored.capsule()));
    }

    /** Adds a finding of a shard, given the coverage of all shards. */
    public void merge(Finding stored, CoverageSummary coverage) {
        add(stored, inThisBuild(stored.capsule()), coverage);
    }

    /** Adds a failure as a finding and returns true, or counts it for the variant that is most like it. */
    boolean add(Finding finding, Capsule failure, CoverageSummary coverage) {
        FailureShape shape = FailureShape.of(failure.violation());
        Map<String, Long> counts = coverage.logKinds();
        List<Integer> same = IntStream.range(0, current.size())
                .filter(index -> FailureShape.of(current.get(index).violation()).equals(shape))
                .boxed()
                .toList();
        Optional<Integer> nearest = same.stream()
                .max(Comparator.comparing((Integer index) -> haveSamePhase(failure, current.get(index)))
                        .thenComparingLong(index -> likeness(failure, current.get(index), counts)));
        if (nearest.isEmpty() || isVariant(failure, current.get(nearest.get()), same.size(), coverage)) {
            findings.add(finding);
            current.add(failure);
            return true;
        }
        findings.set(nearest.get(), findings.get(nearest.get()).withOccurrences(finding.times()));
        return false;
    }

    private static boolean isVariant(Capsule failure, Capsule nearest, int variants, CoverageSummary coverage) {
        long rare = usualCount(failure, coverage) / Math.min(MAX_RARITY, LongMath.pow(RARITY, variants));
        return variants < MAX_VARIANTS
                && failure.violation().facts().site().isEmpty()
                && (!haveSamePhase(failure, nearest) || likeness(failure, nearest, coverage.logKinds()) <= rare);
    }

    /** Returns false if two failures share less than half of their lines, such as one at a start and one during replication. */
    private static boolean haveSamePhase(Capsule one, Capsule other) {
        int shared = Sets.intersection(Set.copyOf(kindsOf(one)), Set.copyOf(kindsOf(other)))
                .size();
        return 2 * shared >= Math.min(kindsOf(one).size(), kindsOf(other).size());
    }

    /** Counts the reported exceptions that a run has tolerated, and returns its outcomes with those as failures. */
    List<CheckResult> countRepeated(List<CheckResult> outcomes) {
        RepeatedExceptions reported = RepeatedExceptions.NONE;
        for (Capsule failure : current) {
            reported = reported.with(failure.violation());
        }
        return reported.count(outcomes, this::countAt);
    }

    private void countAt(String site) {
        IntStream.range(0, current.size())
                .filter(index -> current.get(index).violation().facts().site().equals(site))
                .findFirst()
                .ifPresent(index -> findings.set(index, findings.get(index).withOccurrences(1)));
    }

    /** Returns the capsule of a finding, with the kinds of lines that distinguish it from the other variants of its shape. */
    public static Capsule distinguished(Capsule capsule, Hunt hunt) {
        if (capsule.log() == null) {
            return capsule;
        }
        List<String> kinds = kindsOf(capsule);
        List<String> differences = hunt.findings().stream()
                .map(Finding::capsule)
                .filter(other -> other.log() != null
                        && FailureShape.of(other.violation()).equals(FailureShape.of(capsule.violation())))
                .flatMap(other ->
                        rarestDifference(capsule, other, hunt.coverage().logKinds()).stream())
                .distinct()
                .toList();
        return capsule.withLog(new LogContext(
                kinds,
                differences.stream().filter(kinds::contains).toList(),
                differences.stream().filter(kind -> !kinds.contains(kind)).toList()));
    }

    /** Returns the number of lines of the rarest kind that precedes only one of two failures. */
    private static long likeness(Capsule one, Capsule other, Map<String, Long> counts) {
        return rarestDifference(one, other, counts).map(counts::get).orElse(Long.MAX_VALUE);
    }

    private static Optional<String> rarestDifference(Capsule one, Capsule other, Map<String, Long> counts) {
        return Sets.symmetricDifference(Set.copyOf(kindsOf(one)), Set.copyOf(kindsOf(other))).stream()
                .filter(counts::containsKey)
                .min(Comparator.<String, Long>comparing(counts::get).thenComparing(Comparator.naturalOrder()));
    }

    /** Returns the median count of the kinds before a failure, or the number of runs if that is larger. */
    private static long usualCount(Capsule failure, CoverageSummary coverage) {
        long[] counts = kindsOf(failure).stream()
                .mapToLong(kind -> coverage.logKinds().getOrDefault(kind, 0L))
                .sorted()
                .toArray();
        return Math.max(coverage.runs(), counts.length == 0 ? 0 : counts[counts.length / 2]);
    }

    private static List<String> kindsOf(Capsule failure) {
        LogContext log = failure.log();
        return log == null ? List.of() : log.kinds();
    }

    /** Runs a stored failure again if it needs a throw site: sites move between builds, and older capsules lack them. */
    private static Capsule inThisBuild(Capsule stored) {
        String check = stored.violation().invariant();
        boolean mayLackSite = stored.log() == null && check.equals(ExternalSystem.FORBIDDEN_LOG_LINES);
        if (stored.violation().facts().hasNamedRule() && !mayLackSite) {
            return stored;
        }
        LogKinds log = new LogKinds(stored.resolvedScenario().cluster());
        Run run = Runner.prepare(stored.resolvedScenario(), stored.seed(), List.of(log));
        return run.findViolation(ProgressListener.NONE)
                .filter(found -> found.invariant().equals(check))
                .map(found -> log.capsule(run, found))
                .map(now -> stored.log() == null ? now : now.withLog(stored.log()))
                .orElse(stored);
    }
}
