package dev.lockstep.study.real;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.page.Headlines;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.LeakSuspects;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.real.HeapGrowth;
import dev.lockstep.scenario.real.ProcessMetric;
import dev.lockstep.scenario.real.UnstoredPayloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes the heap trend of a run on real threads or processes, or why it has none. */
final class LeakText {
    static final String TOO_SHORT = "needs " + HeapGrowth.MIN_SECONDS + " s of measurement";

    private static final String NO_VERDICT = "No verdict on memory leaks: ";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final RealResult real;

    /** The trend of each server process, or that of the one JVM. */
    private final List<Optional<HeapGrowth>> heaps;

    private final Optional<HeapGrowth> worst;

    LeakText(RealResult real) {
        this.real = real;
        heaps = real.ranOnProcesses() ? ProcessMetric.heapGrowths(real) : List.of(HeapGrowth.of(real));
        worst = HeapGrowth.worst(heaps.stream().flatMap(Optional::stream));
    }

    /** Returns what the verdict line says about a certain leak. */
    Optional<String> leak() {
        return worst.filter(HeapGrowth::isCertain)
                .map(growth -> String.format(
                        Locale.ROOT,
                        "MEMORY LEAKS: the live heap%s grows by %,.1f MiB per minute%s",
                        owner(),
                        growth.mebibytesPerMinute(),
                        LeakSuspects.of(real)
                                .fastest()
                                .map(name -> ", most in " + name)
                                .orElse("")));
    }

    /** Returns the trend as a headline. */
    Headlines.Item headline() {
        String label = real.ranOnProcesses() ? "heap trend" : "leak rate";
        if (worst.isEmpty() || (leak().isEmpty() && !isComplete())) {
            return new Headlines.Item(label, ReportNumbers.NONE, isShort() ? TOO_SHORT : "not measured");
        }
        Optional<HeapGrowth> withPayloads = UnstoredPayloads.withHeap(real).filter(HeapGrowth::isCertain);
        if (leak().isEmpty() && withPayloads.isPresent()) {
            return new Headlines.Item(
                    label,
                    ReportNumbers.NONE,
                    String.format(
                            Locale.ROOT,
                            "undecided: values grow %,.1f MiB/min",
                            withPayloads.get().mebibytesPerMinute()));
        }
        return new Headlines.Item(
                label,
                String.format(Locale.ROOT, "%+,.1f MiB", worst.get().mebibytesPerMinute()),
                leak().isPresent()
                        ? String.format(
                                Locale.ROOT,
                                "± %,.1f per minute: a LEAK%s",
                                worst.get().margin(),
                                owner())
                        : String.format(
                                Locale.ROOT,
                                isSuspect() ? "± %,.1f per minute: undecided" : "per minute; no leak above %,.1f",
                                smallestLeak()));
    }

    List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        worst.ifPresent(growth -> sentences.add(trend(growth)));
        String suspects = LeakSuspects.of(real).text();
        if (!suspects.isEmpty()) {
            sentences.add("Growing " + suspects + ".");
        }
        if (!isComplete()) {
            sentences.add(NO_VERDICT + whyAbsent());
        } else if (leak().isEmpty() && UnstoredPayloads.doubt(real).isPresent()) {
            sentences.add(NO_VERDICT + UnstoredPayloads.doubt(real).orElseThrow() + ".");
        } else if (leak().isEmpty()) {
            sentences.add(String.format(
                            Locale.ROOT,
                            "This run could have seen a leak of %,.1f MiB per minute or more. ",
                            smallestLeak())
                    + advice(smallestLeak()));
        }
        IntStream.range(0, heaps.size())
                .mapToObj(this::growingClasses)
                .flatMap(Optional::stream)
                .forEach(sentences::add);
        probeCost().ifPresent(sentences::add);
        return sentences;
    }

    private String trend(HeapGrowth growth) {
        return String.format(
                        Locale.ROOT,
                        "The live heap%s changed by %+.2f ± %.2f MiB per minute: %s. ",
                        owner(),
                        growth.mebibytesPerMinute(),
                        growth.margin(),
                        assessment(growth))
                + (real.ranOnProcesses()
                        ? "The error includes what the workload's new keys and appends could take."
                        : String.format(
                                Locale.ROOT,
                                "That excludes checks, metrics, payloads and stored data, which changed by %+.2f.",
                                HeapGrowth.ofRetained(real)));
    }

    private String assessment(HeapGrowth growth) {
        if (growth.isCertain()) {
            return "it is growing";
        }
        if (UnstoredPayloads.doubt(real).isPresent()) {
            return "only its payloads grow";
        }
        return isSuspect() ? "it may be leaking, but does not grow steadily" : "no sign of a leak";
    }

    private boolean isSuspect() {
        return heaps.stream().flatMap(Optional::stream).anyMatch(heap -> heap.isSuspect(measuredSeconds()));
    }

    private String whyAbsent() {
        if (isShort()) {
            return String.format(
                            Locale.ROOT,
                            "%.1f s of measurement can show none, however large. %d s can show a leak of %.1f MiB per minute. ",
                            measuredSeconds(),
                            HeapGrowth.MIN_SECONDS,
                            bestCase(HeapGrowth.MIN_SECONDS))
                    + advice(bestCase(HeapGrowth.MIN_SECONDS));
        }
        if (real.ranOnProcesses()
                && real.measures().keySet().stream()
                        .anyMatch(name -> ProcessMetric.named(name)
                                .filter(ProcessMetric::isProbed)
                                .isPresent())) {
            return IntStream.range(0, heaps.size())
                    .filter(node -> heaps.get(node).isEmpty())
                    .mapToObj(node -> real.nameOf(node, "server"))
                    .collect(Collectors.joining(
                            ", ",
                            "",
                            " did not run for " + HeapGrowth.MIN_SECONDS + " s without a restart or a long pause."));
        }
        return real.samples().stream().anyMatch(sample -> sample.figures().containsKey(ResourceFigure.LIVE_HEAP))
                ? "the checks and stored data could not be measured, usually for lack of free heap."
                : "the heap was not probed, because sampling or the leak check is off.";
    }

    /** Says how many whole minutes show a leak of 1 MiB per minute, unless the given rate is smaller. */
    private String advice(double mebibytesPerMinute) {
        if (mebibytesPerMinute <= 1) {
            return "A longer run can show a smaller one.";
        }
        long minutes = 1;
        while (bestCase(minutes * MINUTE.toSeconds()) > 1) {
            minutes++;
        }
        minutes = Math.max(minutes, (long) Math.ceil(2 * measuredSeconds() / MINUTE.toSeconds()));
        return "To see 1 MiB per minute, measure for at least " + ReportNumbers.counted(minutes, "minute")
                + (real.ranOnProcesses() ? ", with few keys and no appends." : ".");
    }

    private static double bestCase(long seconds) {
        return HeapGrowth.smallestLeakIn((double) seconds).orElseThrow();
    }

    private Optional<String> growingClasses(int node) {
        String prefix = ProcessMetric.growthPrefix(node);
        String classes = real.measures().entrySet().stream()
                .filter(metric -> metric.getKey().startsWith(prefix))
                .sorted(Comparator.comparingDouble(metric -> -metric.getValue().doubleValue()))
                .map(metric -> metric.getKey().substring(prefix.length())
                        + String.format(
                                Locale.ROOT, " (%+,.2f MiB)", metric.getValue().doubleValue()))
                .collect(Collectors.joining(", "));
        return classes.isEmpty()
                ? Optional.empty()
                : Optional.of(real.nameOf(node, "Server") + " grew most in " + classes + ".");
    }

    private Optional<String> probeCost() {
        return IntStream.range(0, heaps.size())
                .mapToObj(node -> real.measures().get(ProcessMetric.LONGEST_PROBE.of(node)))
                .filter(Objects::nonNull)
                .map(Number::doubleValue)
                .max(Comparator.naturalOrder())
                .map(millis -> String.format(
                        Locale.ROOT,
                        "Each probe of the heap paused the servers for up to %,.0f ms, which is part of the latency; --no-leak-check avoids that.",
                        millis));
    }

    private String owner() {
        return real.ranOnProcesses() ? " of " + real.nameOf(heaps.indexOf(worst), "server") : "";
    }

    private boolean isComplete() {
        return !heaps.isEmpty() && heaps.stream().allMatch(Optional::isPresent);
    }

    /** Returns the largest margin of any heap. */
    private double smallestLeak() {
        return Stream.concat(heaps.stream(), Stream.of(UnstoredPayloads.withHeap(real)))
                .flatMap(Optional::stream)
                .mapToDouble(HeapGrowth::margin)
                .max()
                .orElseThrow();
    }

    boolean isShort() {
        return measuredSeconds() < HeapGrowth.MIN_SECONDS;
    }

    /** The time of a run on processes also includes its final reads. */
    private double measuredSeconds() {
        ResourceUse use = real.resources();
        return real.ranOnProcesses() && use != null
                ? use.measuredNanos() / NANOS_PER_SECOND
                : Math.max(0, real.seconds() - real.measuredFromSeconds());
    }
}
