package dev.lockstep.study.tuning;

import static dev.lockstep.study.GoalText.PERCENT;
import static dev.lockstep.tuning.Verdict.REVERTED;

import com.google.common.collect.Lists;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Tone;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.study.GoalText;
import dev.lockstep.study.ProtocolDifferences;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.tuning.Goal;
import dev.lockstep.tuning.Hints;
import dev.lockstep.tuning.ParameterEffects;
import dev.lockstep.tuning.Setting;
import dev.lockstep.tuning.Step;
import dev.lockstep.tuning.Tuner;
import dev.lockstep.tuning.Tuning;
import dev.lockstep.tuning.TuningPlan;
import dev.lockstep.tuning.Verification;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The outcome of a tuning search: its verdicts, the best setting, and the {@link TuningTables}. */
@Internal
public final class TuningReport {

    private final Tuning tuning;
    private final Tuner tuner;
    private final Goal goal;
    private final Hints hints;

    /** Creates the report of a finished tuner. */
    public TuningReport(Tuning tuning, Tuner tuner, Hints hints) {
        this.tuning = tuning;
        this.tuner = tuner;
        this.hints = hints;
        this.goal = tuning.plan().goal();
    }

    /** Returns the line that announces a search. */
    public static String setUp(TuningPlan plan) {
        Function<Scenario, String> load =
                plan.goal().measure() == null ? scenario -> "a search for the highest load" : SetUpText::load;
        return SetUpText.of(plan.scenario().name(), List.of(plan.scenario()), load, plan.seeds())
                + "; " + GoalText.of(plan.goal())
                + (plan.bounds().isEmpty() ? "" : " subject to " + String.join(", ", plan.bounds()));
    }

    /**
     * Returns the outcome of a finished tuner. The rows of the log begin with the unchanged scenario and the result.
     *
     * @param isSafe whether no run violated safety, with any setting
     */
    public Outcome outcome(List<Cell> rows, RunLog log, boolean isSafe) {
        Scenario scenario = tuning.plan().scenario();
        Map<Setting, Cell> logged = new HashMap<>(Map.of(Setting.START, rows.get(0)));
        logged.computeIfAbsent(tuning.setting(), changed -> rows.get(1));
        TuningTables tables = new TuningTables(tuning, tuner, logged, log);
        Outcome outcome = new Outcome("Tuning of " + scenario.name()).tabulated(tables::bySeed);
        addVerdicts(outcome, isSafe);
        ParameterEffects effects = tuner.effects();
        if (tuning.start() != null) {
            outcome.summary()
                    .showing(GoalText.metrics(goal, goal.otherMetrics(scenario)))
                    .answer(new Facts(facts()));
            outcome.answer("result", tables.result());
            outcome.detail("steps", "Steps", tables.steps())
                    .chartOver(TuningTables.STEP, TuningTables.goal(tuning.plan()));
            if (effects != null) {
                new EffectsReport(effects, goal, hints).addTo(outcome);
            }
        }
        addDetails(outcome.details().section(Report.RESULT).gap(), log);
        DefaultRate.sharedIn(scenario)
                .ifPresent(rate -> outcome.summary().notes(List.of("note: " + rate.sharedNote())));
        return ProtocolDifferences.addTo(outcome, log).json(this::json).fields(tables.measured());
    }

    private void addVerdicts(Outcome outcome, boolean isSafe) {
        if (tuning.ending() == Tuning.Ending.INTERRUPTED) {
            outcome.interrupted(ending());
        } else if (tuning.start() == null && tuning.held()) {
            outcome.undecided("nothing was checked, because " + ending());
        }
        if (tuning.held() && !tuning.failures().isEmpty()) {
            outcome.toleratingFailures(isSafe)
                    .reservation("a check failed only with rejected settings, but the result may share the bug");
        }
        Verification heldOut = tuning.verification();
        if (!tuning.keepsBounds()) {
            outcome.failed(unmetBounds());
        } else if (tuning.held()
                && heldOut != null
                && !heldOut.isConfirmed()
                && tuning.startCrossed().isEmpty()) {
            outcome.summary()
                    .verdict(new Banner(Tone.WARNING, "a setting was found, but these seeds cannot confirm its gain"));
        }
    }

    private String unmetBounds() {
        Verification heldOut = tuning.verification();
        List<String> crossed = tuning.crossed().isEmpty() && heldOut != null ? heldOut.crossed() : tuning.crossed();
        return "no setting was found that meets " + String.join(", ", crossed) + " with all seeds";
    }

    /** Returns the best setting, what casts doubt on its gain, and the thresholds that decided. */
    private List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        boolean isUsable = tuning.held() && tuning.keepsBounds();
        if (tuning.hasFound()) {
            facts.add(new Fact(
                    isUsable ? "setting" : "best tried",
                    GoalText.change(tuning.standaloneSetting().assignments(), hints)));
            Optional.ofNullable(tuning.verification())
                    .flatMap(this::doubt)
                    .ifPresent(text -> facts.add(new Fact("result", text)));
        } else if (isUsable) {
            facts.add(new Fact("result", noGain()));
        }
        if (isUsable) {
            facts.addAll(thresholds(tuner.limitingBounds(tuning.setting())));
        }
        if (isUsable && tuning.hasFound()) {
            facts.add(new Fact(
                    "to apply",
                    hints.of(
                            "add these options to a command that runs the scenario", "use scenario() of this result")));
        }
        if (tuning.ending() == Tuning.Ending.BUDGET) {
            facts.add(new Fact("budget", ending()));
        }
        return facts;
    }

    private List<Fact> thresholds(List<String> limits) {
        List<Fact> facts = new ArrayList<>();
        List<String> repaired = tuning.startCrossed();
        if (!repaired.isEmpty()) {
            facts.add(new Fact(
                    "decided by",
                    String.join(", ", repaired) + ": crossed by the unchanged scenario, and met with this setting"));
        }
        List<String> others =
                limits.stream().filter(bound -> !repaired.contains(bound)).toList();
        if (!others.isEmpty()) {
            facts.add(new Fact(
                    "limited by",
                    String.join(", ", others) + ": crossed "
                            + (goal.measure() == null
                                    ? "at the next higher rate"
                                    : "by settings with a better result")));
        }
        return facts;
    }

    private void addDetails(Report details, RunLog log) {
        String yaml = tuning.standaloneSetting().yaml();
        if (!yaml.isEmpty()) {
            details.prose("The setting in a scenario file:")
                    .add(new Preformatted("yaml", yaml))
                    .gap();
        }
        if (tuning.ending() == Tuning.Ending.NOTHING_GAINS || tuning.ending() == Tuning.Ending.FAILED) {
            details.prose(ending());
        }
        List<Fact> facts = new ArrayList<>();
        log.saved().stream()
                .skip(1)
                .forEach(saved -> facts.add(new Fact(
                        "also saved",
                        saved.capsule() + ": "
                                + log.name(saved.run().cell(), saved.run().seed()))));
        facts.add(new Fact("runs", tuner.runs() + ", including any probes, sample and validation"));
        details.cost(new Facts(facts))
                .scenario("The scenario before tuning:", tuning.plan().scenario());
    }

    private Map<String, @Nullable Object> json() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("goal", GoalText.of(goal));
        json.put("over", Lists.transform(tuning.plan().parameters(), one -> one.path() + "=" + one.values()));
        json.put("setting", tuning.standaloneSetting().assignments());
        json.put("effects", tuner.effects());
        json.put("runs", tuner.runs());
        return json;
    }

    /** Explains why the search ended. */
    private String ending() {
        String steps = NumberFormats.counted(tuning.steps().size(), "step");
        return switch (tuning.ending()) {
            case NOTHING_GAINS -> "the search ended after " + steps + ": no parameter change improves the result";
            case BUDGET ->
                "the search ended after " + steps + ": its budget of "
                        + DurationText.format(tuning.plan().budget()) + " is exhausted, so a better setting may exist";
            case INTERRUPTED -> "the search was interrupted after " + steps;
            case FAILED -> "the search did not start, because a check fails in the unchanged scenario";
        };
    }

    /** Describes a search without a significant gain, including its best attempt. */
    private String noGain() {
        Optional<Step> best = tuning.steps().stream()
                .filter(step -> step.verdict() == REVERTED && step.level() != null && step.gain() != null)
                .max(Comparator.comparingDouble(TuningReport::meanGain));
        String tried = "no gain: tried " + NumberFormats.counted(tuning.steps().size(), "other setting")
                + ", and found no significant gain of " + percent(tuning.plan().leastGain())
                + " or more without a loss of availability or reach";
        return best.map(step -> tried + "; the best attempt, " + step.assignments() + ", "
                        + GoalText.gain(Objects.requireNonNull(step.gain())))
                .orElse(tried);
    }

    /** Returns why the held-out seeds do not confirm the gain. */
    private Optional<String> doubt(Verification heldOut) {
        Estimate found = heldOut.found();
        Estimate gain = heldOut.gain();
        Estimate.Unreliable risk = gain == null ? null : gain.unreliable();
        if (!heldOut.crossed().isEmpty()) {
            return Optional.of("BREAKS " + String.join(", ", heldOut.crossed()) + " with some held-out seeds");
        } else if (found != null && found.isLowerBound() && (goal.measure() != null || gain == null)) {
            return Optional.of("a lower bound shows no gain");
        } else if (risk != null) {
            return Optional.of("not tested, because " + risk.explanation());
        }
        return tuning.startCrossed().isEmpty() && !heldOut.isConfirmed()
                ? Optional.of("THE GAIN DOES NOT SHOW AGAIN")
                : Optional.empty();
    }

    private static double meanGain(Step step) {
        return step.gain() == null ? 0 : step.gain().mean();
    }

    private static String percent(double share) {
        return BigDecimal.valueOf(PERCENT * share).stripTrailingZeros().toPlainString() + " %";
    }
}
