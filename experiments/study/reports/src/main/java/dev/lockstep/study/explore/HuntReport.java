package dev.lockstep.study.explore;

import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.Scope;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Preformatted;
import dev.lockstep.results.Frame;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.Summary;
import dev.lockstep.results.Verdicts;
import dev.lockstep.results.Wrapping;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FailureRate;
import dev.lockstep.story.Story;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.commons.math3.distribution.BetaDistribution;
import org.jspecify.annotations.Nullable;

/**
 * The report on an exploration.
 *
 * @param hunt the result of the exploration
 * @param prey the distinct failures, in the order in which they were found
 */
public record HuntReport(Hunt hunt, List<Prey> prey) {

    private static final int MAX_LISTED_STEPS = 5;

    private static final int MAX_DETAIL_LENGTH = 170;
    private static final double CONFIDENCE = 0.95;

    /**
     * A distinct failure.
     *
     * @param seed the seed of the run that found it
     * @param runs the number of runs until it was found
     * @param cpuSeconds the CPU time until then
     * @param times the number of runs in which it occurred
     * @param steps the number of faults and administrative actions in the simplest run that fails this way
     * @param capsule the capsule that replays that run
     * @param file the path of the capsule
     * @param beside the other files written for that run; null if there are none
     */
    public record Prey(
            long seed,
            long runs,
            double cpuSeconds,
            long times,
            int steps,
            Capsule capsule,
            Path file,
            @Nullable Beside beside) {

        private Violation violation() {
            return capsule.violation();
        }
    }

    /**
     * The artifacts that accompany the capsule of a failure.
     *
     * @param scenario a short scenario file for the run
     * @param test the source of a JUnit test that fails in the same way
     * @param picture the space-time diagram; null if the exploration was stopped before writing it
     * @param story the end of the causal trace; null if the exploration was stopped before computing it
     */
    public record Beside(
            Path scenario,
            Path test,
            @Nullable Path picture,
            @Nullable Story story) {}

    /**
     * What follows from the failures.
     *
     * @param continuations the command that continues each unfinished shrinking, by capsule
     * @param groups the failures that belong together
     * @param explore returns the command that explores anew with a number of runs; null if it is unknown
     */
    @Internal
    public record Sequel(
            Map<Path, String> continuations,
            FailureGroups groups,
            @Nullable LongFunction<String> explore) {}

    public HuntReport {
        prey = List.copyOf(prey);
    }

    /** Returns the outcome, with what only the command knows. Its summary has the command that replays each failure. */
    @Internal
    public Outcome outcome(Function<Path, String> replay, Sequel sequel, List<String> notes) {
        Report details = new Report(Report.RESULT);
        Outcome outcome = new Outcome("", details).json(() -> json(replay, sequel));
        outcome.answer("failures", table());
        for (Prey one : prey) {
            outcome.summary().answer(new Preformatted("", commands(one, replay, sequel)));
            details.textOnly(Summary.linesOf(out -> print(one, out, sequel)));
        }
        details.textOnly(sequel.groups.lines());
        if (prey.isEmpty() && hunt.coverage().runs() > 0) {
            outcome.detail("coverage", "Coverage", CoverageTable.of(hunt.coverage(), hunt.runs()));
        }
        outcome.summary()
                .notes(CoverageTable.warnings(hunt.coverage()))
                .notes(notes.stream().map(note -> NoteText.PREFIX + note).toList())
                .notes(List.of("note: latency and throughput are not checked; use thresholds or a baseline for them"));
        Banner verdict = new Banner(Verdicts.of(hunt.checks(), "runs").tone(), summary(sequel.groups));
        return outcome.with(RunLog.of(hunt.checks()), verdict, List.of());
    }

    private static String commands(Prey one, Function<Path, String> replay, Sequel sequel) {
        Path picture = one.beside() == null ? null : one.beside().picture();
        String continuation = sequel.continuations.get(one.file());
        return steps(one.capsule()) + (picture == null ? "" : "picture  " + picture + "\n")
                + (continuation == null ? "" : "continue " + continuation + "\n")
                + "replay   " + replay.apply(one.file());
    }

    /** Returns the lines that list the faults and administrative actions of a capsule. */
    private static String steps(Capsule capsule) {
        Scenario scenario = capsule.resolvedScenario();
        return listed("faults   ", Lists.transform(capsule.faults().faults(), fault -> fault.text(scenario.cluster())))
                + listed("actions  ", Lists.transform(scenario.administration(), ScheduledAction::text));
    }

    private static String listed(String label, List<String> steps) {
        String text =
                steps.size() > MAX_LISTED_STEPS ? steps.size() + " left after shrinking" : String.join("; ", steps);
        return steps.isEmpty() ? "" : String.join("\n", Wrapping.of(label + text, label.length())) + "\n";
    }

    private Frame table() {
        return Frame.rowsOf(prey)
                .label("check", one -> one.violation().invariant())
                .label(Frame.SEED, Prey::seed)
                .number("runsUntilFound", "runs until found", Prey::runs)
                .number("cpuSecondsUntilFound", "CPU s", one -> Math.rint(10 * one.cpuSeconds()) / 10)
                .number("times", "occurrences", Prey::times)
                .number("steps", "steps", Prey::steps)
                .text("violation", "violation", one -> shortened(one.violation().summary()))
                .build();
    }

    private void print(Prey one, PrintStream out, Sequel sequel) {
        String continuation = sequel.continuations.get(one.file());
        out.println("seed " + one.seed() + ": " + one.violation().invariant()
                + (one.capsule().seed() == one.seed()
                        ? ""
                        : ", shrunk to a run with seed " + one.capsule().seed())
                + (continuation == null ? "" : "; shrinking did not finish"));
        Beside beside = one.beside();
        if (beside != null) {
            if (beside.story() != null) {
                out.print(beside.story().text().indent(2));
            }
            out.println("scenario " + beside.scenario());
            out.println("test     " + beside.test());
        }
        out.println("capsule  " + one.file());
        if (hunt.scope() == null) {
            out.println("verify   " + verification(new FailureRate(one.times(), hunt.runs()))
                    + (sequel.explore == null
                            ? ""
                            : ": " + sequel.explore.apply(cleanRunsNeeded(one.times(), hunt.runs()))));
        }
        out.println(KnownFailure.advice(one.violation()));
        out.println();
    }

    /** Says how many explored runs make the fix of a failure credible. */
    @Internal
    public static String verification(FailureRate rate) {
        return String.format(
                Locale.ROOT,
                "it occurred in %s, so a fix is credible after %,d runs without it",
                NumberFormats.countedOf(rate.failed(), rate.runs(), "run"),
                cleanRunsNeeded(rate.failed(), rate.runs()));
    }

    /** Returns the number of runs that show a failure with {@link #CONFIDENCE}, if its rate is at the Clopper-Pearson lower bound. */
    static long cleanRunsNeeded(long failed, long runs) {
        double rate = new BetaDistribution(null, (double) failed, (double) Math.max(0, runs - failed) + 1)
                .inverseCumulativeProbability(1 - CONFIDENCE);
        return (long) Math.ceil(Math.log(1 - CONFIDENCE) / StrictMath.log1p(-rate));
    }

    /** Truncates a violation's detail. The capsule has the full text. */
    private static String shortened(String detail) {
        return detail.length() <= MAX_DETAIL_LENGTH ? detail : detail.substring(0, MAX_DETAIL_LENGTH) + " ...";
    }

    /** Summarizes an exploration whose failures have not been shrunk yet. */
    @Internal
    public static String summaryOf(Hunt hunt) {
        int failures = hunt.findings().size();
        return new HuntReport(hunt, List.of()).extent() + ", " + failures + (failures == 1 ? " failure" : " failures")
                + " to shrink";
    }

    private String summary(FailureGroups groups) {
        int ways = groups.groups().size();
        return extent() + ", " + outcome(ways) + (ways < prey.size() ? ", with " + prey.size() + " capsules" : "");
    }

    private String extent() {
        Scope scope = hunt.scope();
        return scope == null ? ofRuns() : ofScope(scope);
    }

    private String ofScope(Scope scope) {
        return String.format(
                Locale.ROOT,
                "%s: %,d orderings of the first %d messages and timers, %,d states",
                scope.isExhausted()
                        ? "exhausted"
                        : "not exhausted, but complete for up to " + scope.overtaken() + " out-of-order events",
                scope.orders(),
                scope.depth(),
                hunt.states());
    }

    private String outcome(int failures) {
        if (failures > 0) {
            return "CHECKS FAILED in " + failures + (failures == 1 ? " way" : " ways");
        }
        return hunt.checks().allPassed() ? "no check failed" : CheckText.verdict(hunt.checks(), "runs");
    }

    private String ofRuns() {
        double rate = hunt.runs() / Math.max(hunt.wallSeconds(), 1e-3);
        return String.format(
                Locale.ROOT,
                "%s, %s runs/s, %,d protocol states",
                NumberFormats.counted(hunt.runs(), "run"),
                String.format(Locale.ROOT, rate > 0 && rate < 0.1 ? "%.3f" : rate < 10 ? "%.1f" : "%.0f", rate),
                hunt.states());
    }

    private Map<String, Object> json(Function<Path, String> replay, Sequel sequel) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("runs", hunt.runs());
        json.put("events", hunt.events());
        json.put("states", hunt.states());
        if (hunt.scope() != null) {
            json.put("scope", hunt.scope());
        }
        json.put("wallSeconds", hunt.wallSeconds());
        json.put("cpuSeconds", hunt.cpuSeconds());
        json.put("interrupted", hunt.isInterrupted());
        if (hunt.coverage().runs() > 0) {
            json.put("coverage", CoverageTable.toJson(hunt.coverage()));
        }
        json.put(
                "failures",
                prey.stream()
                        .map(one -> toJson(one, replay, sequel.continuations.get(one.file())))
                        .toList());
        json.put(
                "groups",
                sequel.groups.groups().stream()
                        .map(group ->
                                group.stream().map(one -> one.file().toString()).toList())
                        .toList());
        return json;
    }

    private static Map<String, Object> toJson(Prey one, Function<Path, String> replay, @Nullable String continuation) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("check", one.violation().invariant());
        json.put("detail", one.violation().detail());
        json.put("facts", one.violation().facts());
        json.put("seed", one.seed());
        json.put("runsUntilFound", one.runs());
        json.put("cpuSecondsUntilFound", one.cpuSeconds());
        json.put("times", one.times());
        json.put("steps", one.steps());
        json.put("capsule", one.file().toString());
        Beside beside = one.beside();
        if (beside != null) {
            json.put("scenarioFile", beside.scenario().toString());
            json.put("testFile", beside.test().toString());
            if (beside.picture() != null) {
                json.put("picture", beside.picture().toString());
            }
            if (beside.story() != null) {
                json.put("story", beside.story().text().lines().toList());
            }
        }
        json.put("isCutShort", continuation != null);
        if (continuation != null) {
            json.put("continue", continuation);
        }
        json.put("replay", replay.apply(one.file()));
        return json;
    }
}
