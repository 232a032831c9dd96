package dev.lockstep.study.real;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.Degradation;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Tone;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.Summary;
import dev.lockstep.results.UndecidedText;
import dev.lockstep.scenario.CryptographyUse;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.sweep.JitSettling;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a summary says about real runs in addition to the verdict of their checks: interference, leaks, violations and notes. */
final class RealFindings {

    static final String INVALID = "INVALID TIMINGS";

    /** Above this CPU utilization, nodes compete for cores and no longer behave as they would on separate machines. */
    private static final double BUSY_UTILIZATION = 0.8;

    /** The smallest relative drop in throughput that is reported. */
    private static final double MIN_THROUGHPUT_DROP = 0.1;

    /** A run with its simulation, which a stored run lacks. */
    record Run(String name, RealResult real, @Nullable RunResult virtual) {}

    private final List<Run> runs;

    RealFindings(List<Run> runs) {
        this.runs = runs;
    }

    List<String> undecided() {
        return byRun(RealFindings::undecidedOf);
    }

    /** Adds all but the {@link #undecided} checks. Invalid timings leave the result undecided only if something reads them. */
    void addTo(Outcome outcome, boolean areTimingsRead) {
        addInterference(areTimingsRead ? outcome::undecided : outcome::reservation);
        Summary summary = outcome.summary();
        byRun(run -> new LeakText(run.real).leak().stream())
                .forEach(leak -> summary.verdict(new Banner(Tone.WARNING, leak)));
        summary.violations(byRun(RealFindings::violations))
                .notes(byRun(run -> notes(run.real).stream()).stream()
                        .map(note -> NoteText.PREFIX + note)
                        .toList());
        addCompiler(summary);
    }

    private void addCompiler(Summary summary) {
        DoubleSummaryStatistics fractions = runs.stream()
                .flatMapToDouble(run -> JitSettling.compilerFraction(run.real).stream())
                .summaryStatistics();
        if (fractions.getCount() > 0) {
            summary.notes(List.of(String.format(
                    Locale.ROOT,
                    "note: JIT compilation took %s%.0f %% of the CPU time%s; use a longer run or warm-up",
                    fractions.getCount() > 1 ? "up to " : "",
                    100 * fractions.getMax(),
                    ReportNumbers.coverage(fractions.getCount(), runs.size()))));
        }
    }

    private void addInterference(Consumer<String> verdict) {
        List<String> reasons =
                runs.stream().flatMap(run -> run.real.whyInvalid().stream()).toList();
        if (!reasons.isEmpty() && runs.size() == 1) {
            verdict.accept(INVALID + ": " + reasons.get(0));
        } else if (!reasons.isEmpty()) {
            verdict.accept(INVALID + " in " + NumberFormats.countedOf(reasons.size(), runs.size(), "run")
                    + ": other processes were busy. Repeat on an idle machine.");
        }
    }

    private static Stream<String> violations(Run run) {
        return Stream.concat(
                run.real.violations().stream().map(run.real::textOf),
                Stream.ofNullable(run.virtual)
                        .flatMap(virtual -> virtual.violations().stream())
                        .map(violation -> violation.text()));
    }

    private static Stream<String> undecidedOf(Run run) {
        return Stream.concat(
                UndecidedText.lines(run.real.undecided()).stream().map(line -> line + " (" + run.real.hostName() + ")"),
                Stream.ofNullable(run.virtual)
                        .flatMap(virtual -> UndecidedText.lines(virtual.undecided()).stream())
                        .map(line -> line + " (virtual time)"));
    }

    /** Returns the notes that only a real run can have. Interference also explains a busy machine and a falling throughput. */
    private static List<String> notes(RealResult real) {
        List<String> notes = new ArrayList<>(RealWindow.faultInWarmUp(real));
        if (real.cryptography() == CryptographyUse.OMITTED) {
            notes.add("signatures, MACs and digests are omitted, also in virtual time");
        }
        if (real.whyInvalid().isEmpty() && isSaturated(real)) {
            notes.add("the replicas, their clients and the network competed for this machine's cores"
                    + (real.ranOnProcesses() ? "" : "; 'lockstep predict' takes that into account"));
        }
        Degradation drop = real.degradation();
        if (real.whyInvalid().isEmpty() && drop != null && drop.throughputShare() > MIN_THROUGHPUT_DROP) {
            notes.add(String.format(
                    Locale.ROOT,
                    "throughput was %.0f %% lower in the last tenth of the run than in the first",
                    100 * drop.throughputShare()));
        }
        return notes;
    }

    static boolean isSaturated(RealResult real) {
        ResourceUse use = real.resources();
        Long cpuNanos = use == null ? null : use.processCpuNanos();
        return use != null
                && cpuNanos != null
                && cpuNanos > BUSY_UTILIZATION * Runtime.getRuntime().availableProcessors() * use.measuredNanos();
    }

    /** Returns each distinct line once. Unless all runs have it, it begins with the first that does. */
    private List<String> byRun(Function<Run, Stream<String>> lines) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        runs.forEach(run -> lines.apply(run)
                .distinct()
                .forEach(line ->
                        names.computeIfAbsent(line, unseen -> new ArrayList<>()).add(run.name)));
        return names.entrySet().stream()
                .map(line -> prefix(line.getValue()) + line.getKey())
                .toList();
    }

    private String prefix(List<String> names) {
        if (names.size() == runs.size()) {
            return "";
        }
        return names.get(0) + (names.size() == 1 ? "" : " and " + ReportNumbers.counted(names.size() - 1, "more run"))
                + ": ";
    }
}
