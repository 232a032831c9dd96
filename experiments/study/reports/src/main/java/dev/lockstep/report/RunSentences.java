package dev.lockstep.report;

import com.google.common.collect.Lists;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.measure.availability.LeaseMeasure;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.report.setup.Origin;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.CheckVerdict;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.notes.RunNote;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The prose parts of a run's report, for both terminals and pages. */
public final class RunSentences {

    private static final int MANY_OUTAGES = 10;

    private RunSentences() {}

    public static String counts(OperationCounts counts) {
        return String.format(
                Locale.ROOT,
                "%s invoked: %,d ok, %,d failed, %,d abandoned, %,d pending at the end",
                NumberFormats.counted(counts.invoked(), "operation"),
                counts.succeeded(),
                counts.failed(),
                counts.abandoned(),
                counts.pending());
    }

    /** Describes the fraction of requests served in time, and the outages; empty if the result has no such metrics. */
    public static Optional<String> availability(RunResult result) {
        Number fraction = result.measures().get(Availability.FRACTION);
        Number deadline = result.measures().get(Availability.DEADLINE);
        if (fraction == null || deadline == null) {
            return Optional.empty();
        }
        return Optional.of(percent(fraction, 3) + " " + servedWithin(deadline)
                + outages(result).map(text -> "; " + text).orElse(""));
    }

    static String servedWithin(Number deadlineSeconds) {
        return "served within "
                + DurationText.format(Duration.ofNanos(Math.round(deadlineSeconds.doubleValue() * 1e9)));
    }

    /** Describes the window, the start-up, who was served in time, and the longest wait, where they were measured. */
    public static Facts service(RunResult result) {
        List<Fact> facts = new ArrayList<>();
        new MeasuredRun(result).windowText().ifPresent(text -> facts.add(new Fact("window", text)));
        Number startup = result.measures().get(Availability.STARTUP);
        Number ordinary = result.measures().get(Availability.THRESHOLD);
        if (startup != null && ordinary != null && startup.doubleValue() > ordinary.doubleValue()) {
            boolean counts = result.window() == null || result.window().includesStartup();
            facts.add(new Fact(
                    "start-up",
                    "took " + seconds(result, Availability.STARTUP)
                            + (counts ? " and counts in latency" : ", before the window opened")));
        }
        List<String> parts = new ArrayList<>();
        addPercent(parts, "reads", result.measures().get(Availability.READS));
        addPercent(parts, "writes", result.measures().get(Availability.WRITES));
        addPercent(parts, "worst client", result.measures().get(Availability.WORST_CLIENT));
        if (!parts.isEmpty()) {
            facts.add(new Fact("in time", String.join(", ", parts)));
        }
        // results of older versions have only the outages
        if (result.measures().containsKey(Availability.LONGEST_UNSERVED)) {
            facts.add(new Fact(
                    "unserved",
                    "a client for " + (result.lowerBounds().contains(Availability.LONGEST_UNSERVED) ? "" : "up to ")
                            + seconds(result, Availability.LONGEST_UNSERVED)));
        }
        return new Facts(facts);
    }

    /** Describes the outages; empty if the result has no such metrics. */
    static Optional<String> outages(RunResult result) {
        Number outages = result.measures().get(Availability.OUTAGES);
        if (outages == null || result.operations().invoked() == 0) {
            return Optional.empty();
        }
        Optional<String> writes = result.caveats().stream()
                .filter(NoteText::isWriteOutage)
                .findFirst()
                .map(note -> "writes were down for "
                        + (note.kind() == RunNote.Kind.WRITES_STILL_DOWN ? ReportNumbers.ABOVE : "up to ")
                        + ReportNumbers.thousandths(note.value()) + " s");
        if (outages.longValue() == 0) {
            return Optional.of(
                    writes.map(text -> text + " while reads were served").orElse("no outage"));
        }
        return Optional.of("down " + seconds(result, Availability.DOWNTIME)
                + (result.clusterOverTime() == null ? " in " : " in the worst group; all groups had ")
                + interruptions(result, outages.longValue()) + ", longest " + seconds(result, Availability.LONGEST)
                + (outages.longValue() < MANY_OUTAGES
                        ? ""
                        : ", median " + seconds(result, Availability.DOWNTIME + "P50"))
                + writes.map(text -> "; " + text).orElse(""));
    }

    /** Counts the intervals that the downtime consists of. Results of older versions have only the number of outages. */
    private static String interruptions(RunResult result, long outages) {
        String counted = ReportNumbers.counted(outages, "outage");
        Number interruptions = result.measures().get(Availability.INTERRUPTIONS);
        if (interruptions == null) {
            return counted + " of one or more interruptions";
        }
        return interruptions.longValue() == outages
                ? counted
                : ReportNumbers.counted(interruptions.longValue(), "interruption") + " (" + counted + ")";
    }

    /** Lists how far and how fast gossip spreads, because its latency shows only the response of the first replica. */
    public static Optional<String> spread(RunResult result) {
        MetricRegistry metrics = SpreadReport.metricsOf(result);
        if (!metrics.spreadsItems()) {
            return Optional.empty();
        }
        return Optional.of(SpreadReport.items(result, metrics, null).stream()
                        .map(item -> item.label() + " " + item.value())
                        .collect(Collectors.joining(", ")))
                .filter(text -> !text.isEmpty());
    }

    /** Describes the expiries and the closest call, if the workload renews leases. */
    static Optional<String> leases(RunResult result) {
        return Optional.ofNullable(result.measures().get(LeaseMeasure.EXPIRIES))
                .map(expiries -> ReportNumbers.integer(expiries.longValue()) + " expired; longest renewal "
                        + seconds(result, LeaseMeasure.LONGEST));
    }

    private static void addPercent(List<String> parts, String label, @Nullable Number fraction) {
        if (fraction != null) {
            parts.add(label + " " + percent(fraction, 1));
        }
    }

    /** Rounds down, so that a run with an unserved request never shows 100 %. */
    static String percent(Number fraction, int decimals) {
        return BigDecimal.valueOf(fraction.doubleValue()).movePointRight(2).setScale(decimals, RoundingMode.DOWN)
                + " %";
    }

    private static String seconds(RunResult result, String metric) {
        Number value = result.measures().get(metric);
        return value == null
                ? ReportNumbers.NONE
                : (value instanceof LowerBound ? ReportNumbers.ABOVE : "")
                        + ReportNumbers.thousandths(value.doubleValue()) + " s";
    }

    /**
     * Describes what the checks establish about lost or inconsistent data. A failed check ends the run, so a passing
     * run has found none.
     */
    static Fact safety(RunResult result) {
        List<String> checked = new ArrayList<>(result.checked());
        boolean isLinearizable = checked.remove(LinearizableClients.NAME);
        String properties = checked.isEmpty()
                ? "not established by any invariant"
                : (RunReport.isApplication(result) ? "no violation found" : "0 operations found lost or inconsistent")
                        + ", by " + String.join(", ", checked) + " after each event";
        boolean isOpen = result.verdicts().get(LinearizableClients.NAME) == CheckVerdict.UNDECIDED;
        String responses = isLinearizable
                ? "are linearizable"
                : isOpen ? "have undecided linearizability" : "not checked for linearizability";
        return new Fact("safety", properties + (result.operations().invoked() == 0 ? "" : "; responses " + responses));
    }

    /** Describes the cost of the run: virtual time, events, wall-clock time and CPU time. */
    static Facts cost(RunResult result) {
        double wallSeconds = Math.max(result.wallSeconds(), 1e-9);
        double pace = result.virtualSeconds() / wallSeconds;
        List<Fact> facts = Lists.newArrayList(
                new Fact(
                        "time",
                        String.format(
                                Locale.ROOT,
                                "%.1f s virtual in %.2f s wall-clock (%sx real time); %.2f s of CPU",
                                result.virtualSeconds(),
                                result.wallSeconds(),
                                String.format(Locale.ROOT, pace < 1 ? "%.2g" : "%,.0f", pace),
                                result.cpuSeconds())),
                new Fact(
                        "events",
                        String.format(
                                Locale.ROOT, "%,d; %,.0f per second", result.events(), result.events() / wallSeconds)));
        if (result.runtimeRevision() != null) {
            facts.add(Origin.revision(List.of(result.runtimeRevision())));
        }
        return new Facts(facts);
    }
}
