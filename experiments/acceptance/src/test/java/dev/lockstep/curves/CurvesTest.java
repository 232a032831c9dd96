package dev.lockstep.curves;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.lockstep.random.Mix;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.stranger.ProtocolCopies;
import dev.lockstep.stranger.ProtocolCopies.Copy;
import dev.lockstep.stranger.ProtocolCopies.Edit;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Requires that a worse resource never gives a better result, and that no curve jumps, except for a listed {@link Cause}.
 * {@code -Dcurves=REGEX} selects curves by name instead of the sample, and prints them. {@code -Dcurves.slice=K/N} selects every Nth
 * curve, from the Kth.
 */
@Tag("slow")
@Tag("curves")
class CurvesTest {
    private static final int SAMPLED_CURVES = 6;

    private final AcceptedFlags accepted = AcceptedFlags.load();

    @Test
    void everyFlagHasACauseAndEveryAcceptedFlagOccurs() {
        String names = System.getProperty("curves");
        List<Curve> curves = names == null
                ? sample()
                : Curve.all().stream()
                        .filter(curve -> curve.name().matches(names))
                        .toList();
        assertThat(curves).as("the curves that match %s", names).isNotEmpty();

        List<Scan> scans = curves.parallelStream().map(Scan::of).toList();

        if (names != null) {
            scans.forEach(System.out::println);
        }
        System.out.println(counts(scans));
        String problems = scans.stream()
                .map(this::describeProblems)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("\n\n"));
        assertThat(problems).withFailMessage(() -> problems).isEmpty();
    }

    @Test
    void postponingForEveryOpenExchangeIsFlagged() {
        Copy stepping = ProtocolCopies.variant(
                "anti-entropy",
                "stepping-gossip",
                new Edit(
                        "OpenExchanges.java",
                        "stalledBeforeNanos = context.monotonicNanos() - Math.min(periodNanos, slowNanos);",
                        "stalledBeforeNanos = Long.MAX_VALUE;"));

        assertOnlyTheCopyIsFlagged(
                stepping, Curve.named("gossip/light/periodMs").between(74, 218), Gauge.DELIVERY);
    }

    private void assertOnlyTheCopyIsFlagged(Copy copy, Curve curve, Gauge gauge) {
        assertThat(copy.call(() -> accepted.problems(Scan.of(curve.ofProtocol(copy.name())))))
                .anyMatch(problem -> problem.startsWith("unexplained: " + curve.name() + " " + gauge.metric));
        assertThat(Scan.of(curve).flags()).isEmpty();
    }

    @Test
    void chanceDoesNotCoverARealStep() {
        Curve curve = Curve.named("rumor/push/periodMs");

        assertThat(Cause.CHANCE.appliesTo(new Flag(curve, Gauge.REACH, Flag.Kind.FALL, 99, 0.94, 101, 0.82, 5)))
                .isFalse();
    }

    private static List<Curve> slice(String fraction) {
        List<Integer> numbers =
                Splitter.on('/').splitToStream(fraction).map(Integer::valueOf).toList();
        List<Curve> all = Curve.all();
        return IntStream.iterate(
                        numbers.getFirst() - 1, index -> index < all.size(), index -> index + numbers.getLast())
                .mapToObj(all::get)
                .toList();
    }

    private static List<Curve> sample() {
        String slice = System.getProperty("curves.slice");
        if (slice != null) {
            return slice(slice);
        }
        long salt = Mix.mix64(SampleSize.firstSeed());
        return Curve.all().stream()
                .sorted(Comparator.comparingLong(
                        curve -> Mix.mix64(salt + curve.name().hashCode())))
                .limit(SampleSize.either(SAMPLED_CURVES, Integer.MAX_VALUE))
                .toList();
    }

    private String describeProblems(Scan scan) {
        List<String> problems = accepted.problems(scan);
        return problems.isEmpty() ? "" : scan + "\n" + String.join("\n", problems);
    }

    private String counts(List<Scan> scans) {
        List<Flag> flags = scans.stream().flatMap(scan -> scan.flags().stream()).toList();
        return scans.size() + " curves, "
                + scans.stream().mapToInt(Scan::runs).sum() + " runs, "
                + scans.stream().mapToInt(Scan::suspects).sum() + " suspects, "
                + flags.size() + " flags on "
                + scans.stream().filter(scan -> !scan.flags().isEmpty()).count() + " curves: "
                + flags.stream()
                        .collect(Collectors.groupingBy(
                                flag -> accepted.causeOf(flag).map(Cause::name).orElse("unexplained"),
                                TreeMap::new,
                                Collectors.counting()));
    }
}
