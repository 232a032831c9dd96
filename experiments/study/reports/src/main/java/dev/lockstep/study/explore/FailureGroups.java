package dev.lockstep.study.explore;

import dev.lockstep.node.Internal;
import dev.lockstep.shrink.FailureShape;
import dev.lockstep.store.LogContext;
import dev.lockstep.study.explore.HuntReport.Prey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The failures of an exploration, grouped for its summary. Variants of one symptom share a group, and so do two symptoms if
 * the shrunk run of one goes on to show the other.
 *
 * @param groups in the order in which they were found
 */
@Internal
public record FailureGroups(List<List<Prey>> groups) {

    /** Groups failures, given the shapes that follow each in its shrunk run. */
    public static FailureGroups of(List<Prey> failures, Function<Prey, Set<FailureShape>> consequences) {
        List<List<Prey>> groups = new ArrayList<>();
        failures.forEach(failure -> groups.add(new ArrayList<>(List.of(failure))));
        boolean hasOneShape = hasOneShape(failures);
        for (Prey failure : failures) {
            Set<FailureShape> later = hasOneShape ? Set.of() : consequences.apply(failure);
            List<List<Prey>> related = groups.stream()
                    .filter(group -> group.stream()
                            .map(FailureGroups::shape)
                            .anyMatch(shape -> shape.equals(shape(failure)) || later.contains(shape)))
                    .toList();
            for (List<Prey> group : related.subList(1, related.size())) {
                related.get(0).addAll(group);
                groups.remove(group);
            }
            related.get(0).sort(Comparator.comparingLong(Prey::runs));
        }
        return new FailureGroups(groups);
    }

    /** Describes each group that has several failures. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (List<Prey> group : groups) {
            if (group.size() > 1) {
                lines.add(
                        hasOneShape(group)
                                ? "one symptom in " + group.size()
                                        + " variants, which differ in the log before the failure and may have different causes:"
                                : "probably one cause: the shrunk run of one of these failures, if continued, shows another:");
                group.forEach(one -> lines.add("  seed " + one.seed() + ": "
                        + one.capsule().violation().invariant() + distinction(one)));
            }
        }
        return lines;
    }

    private static String distinction(Prey failure) {
        LogContext log = failure.capsule().log();
        if (log == null || !log.isDistinguished()) {
            return "";
        }
        return log.present().isEmpty() ? quoted(", without ", log.absent()) : quoted(", after ", log.present());
    }

    private static String quoted(String prefix, List<String> kinds) {
        return kinds.stream().collect(Collectors.joining("\" and \"", prefix + "\"", "\""));
    }

    private static boolean hasOneShape(List<Prey> failures) {
        return failures.stream().map(FailureGroups::shape).distinct().count() == 1;
    }

    private static FailureShape shape(Prey failure) {
        return FailureShape.of(failure.capsule().violation());
    }
}
