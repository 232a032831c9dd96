package dev.lockstep.report;

import static dev.lockstep.tuning.Verdict.KEPT;
import static dev.lockstep.tuning.Verdict.REVERTED;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Series;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.DefaultRate;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.tuning.Goal;
import dev.lockstep.tuning.ParameterEffects;
import dev.lockstep.tuning.Step;
import dev.lockstep.tuning.Tuning;
import dev.lockstep.tuning.Verification;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The report on a parameter tuning search. */
public final class TuningReport {

    /** The legend for the table of steps. */
    private static final String LEGEND = """
            gain: relative to the best setting so far, mean ± 95 % confidence interval, paired by seed;
            attempt i after the last accepted step requires p < 0.05 / (i (i + 1)), so the overall level is 5 %""";

    private static final double PERCENT = 100;
    private static final int CHANGE_WIDTH = 72;

    private final Tuning tuning;
    private final Goal goal;
    private final @Nullable ParameterEffects effects;
    private final boolean isCommandLine;

    /** Creates a report on the search alone. */
    public TuningReport(Tuning tuning) {
        this(tuning, null);
    }

    /** Creates a report that also says which parameters matter, unless {@code effects} is null. */
    public TuningReport(Tuning tuning, @Nullable ParameterEffects effects) {
        this(tuning, effects, true);
    }

    TuningReport(Tuning tuning, @Nullable ParameterEffects effects, boolean isCommandLine) {
        this.isCommandLine = isCommandLine;
        this.tuning = tuning;
        this.effects = effects;
        this.goal = tuning.plan().goal();
    }

    /** Returns the verdict, the best setting and its gain, and why the search ended if it was cut short. */
    @Internal
    public Summary summary() {
        Summary summary = new Summary();
        rejectedFailures().ifPresent(summary::verdict);
        summary.verdict(banner());
        if (tuning.ending() == Tuning.Ending.INTERRUPTED) {
            summary.verdict(new Verdict(Tone.WARNING, ending()));
        }
        return summary.results(tuning.hasFound() ? List.of(setting()) : List.of())
                .results(verdict())
                .results(loadNote())
                .results(tuning.ending() == Tuning.Ending.BUDGET ? List.of(ending()) : List.of());
    }

    /** Prints the steps of the search, the best setting and its gain. */
    public void print(PrintStream out) {
        content().print(out);
    }

    Report content() {
        Report report = new Report(Report.RESULT, EffectsReport.HEADING)
                .banner(banner())
                .section("Search");
        rejectedFailures().ifPresent(report::banner);
        Estimate start = tuning.start();
        if (start != null) {
            report.pageOnly(() -> chart(start));
        }
        report.table(journal()).gap().prose(LEGEND, ending());
        if (effects != null && start != null) {
            new EffectsReport(effects, goal).addTo(report);
        }
        report.section(Report.RESULT);
        loadNote().forEach(note -> report.gap().prose(note));
        String yaml = tuning.standaloneSetting().yaml();
        if (tuning.hasFound()) {
            report.gap().prose(setting());
            report.textOnly(yaml.indent(2).lines().toList());
        }
        if (!yaml.isEmpty()) {
            report.pageOnly(() -> new Preformatted("yaml", yaml));
        }
        return report.gap().findings(verdict());
    }

    private List<String> loadNote() {
        return DefaultRate.sharedIn(tuning.plan().scenario()).map(rate -> "note: " + rate.sharedNote()).stream()
                .toList();
    }

    private String setting() {
        String separator = isCommandLine ? " --set " : " ";
        return "setting" + separator
                + String.join(separator, tuning.standaloneSetting().assignments());
    }

    /** Returns the report as the fields of a JSON object. */
    public Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("scenario", tuning.plan().scenario().name());
        json.put("goal", (goal.isMaximized() ? "maximize " : "minimize ") + goal.name());
        json.put("bounds", tuning.plan().bounds());
        json.put(
                "over",
                tuning.plan().parameters().stream()
                        .map(parameter -> parameter.path() + "=" + parameter.values())
                        .toList());
        json.put("seeds", tuning.plan().seeds().text());
        json.put("leastGain", tuning.plan().leastGain());
        json.put("start", tuning.start());
        json.put("startCrossed", tuning.startCrossed());
        json.put("steps", tuning.steps());
        json.put("ending", tuning.ending());
        json.put("setting", tuning.standaloneSetting().assignments());
        json.put("found", tuning.found());
        json.put("gain", tuning.gain());
        json.put("crossed", tuning.crossed());
        json.put("verification", tuning.verification());
        json.put("effects", effects);
        json.put("failed", tuning.failures().size());
        json.put("held", tuning.held());
        json.put("verdict", verdict());
        return json;
    }

    /** Returns a row for each step of the search. */
    private TextTable journal() {
        TextTable table = new TextTable()
                .figures("step")
                .text("change", CHANGE_WIDTH)
                .figures(goal.name())
                .figures("gain")
                .text("verdict", "reason");
        table.row("0", "unchanged scenario", value(tuning.start()), "", "", startNote());
        for (Step step : tuning.steps()) {
            table.row(
                    Integer.toString(step.number()),
                    step.path() + " " + step.from() + " -> " + step.to(),
                    value(step.value()),
                    ReportNumbers.gain(step.gain()),
                    step.verdict().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    step.reason());
        }
        return table;
    }

    private String startNote() {
        return tuning.startCrossed().isEmpty() ? "" : "violates " + String.join(", ", tuning.startCrossed());
    }

    /** Explains why the search ended. */
    private String ending() {
        return switch (tuning.ending()) {
            case NOTHING_GAINS ->
                "the search ended after " + tuning.steps().size() + " steps: no parameter change improves the result";
            case BUDGET ->
                "the search ended after " + tuning.steps().size() + " steps: its budget of "
                        + DurationText.format(tuning.plan().budget()) + " is exhausted, so a better setting may exist";
            case INTERRUPTED ->
                "the search was interrupted after " + tuning.steps().size() + " steps";
            case FAILED -> "the search did not start, because a check fails in the unchanged scenario";
        };
    }

    /** Returns the conclusion as sentences. */
    private List<String> verdict() {
        if (!tuning.crossed().isEmpty()) {
            return List.of(
                    "no setting was found that meets " + String.join(", ", tuning.crossed()) + " with all seeds");
        } else if (tuning.start() == null) {
            return List.of();
        } else if (!tuning.hasFound()) {
            Estimate.Unreliable doubt = tuning.start().unreliable();
            return doubt == null ? List.of(noGain()) : List.of(noGain(), "unreliable: " + doubt.explanation());
        }
        String search = "on the search seeds, " + tuning.plan().seeds().text() + ": "
                + sentence(tuning.start(), tuning.found(), tuning.gain());
        Verification verification = tuning.verification();
        return verification == null ? List.of(search) : List.of(search, verified(verification));
    }

    /** Describes a search without a significant gain, including its best attempt. */
    private String noGain() {
        Optional<Step> best = tuning.steps().stream()
                .filter(step -> step.verdict() == REVERTED && step.level() != null && step.gain() != null)
                .max(Comparator.comparingDouble(TuningReport::meanGain));
        String tried = "no gain: of " + tuning.steps().size() + " other settings none gains "
                + percent(tuning.plan().leastGain())
                + " or more with statistical significance and no loss of availability";
        return best.map(step -> tried + "; the best of them, " + step.assignments() + ", gives "
                        + ReportNumbers.gain(step.gain()))
                .orElse(tried);
    }

    private String verified(Verification verification) {
        String text = "on held-out seeds, " + verification.seeds() + ": "
                + sentence(verification.start(), verification.found(), verification.gain());
        if (!verification.crossed().isEmpty()) {
            return text + "; BREAKS " + String.join(", ", verification.crossed()) + " with some of them";
        }
        Estimate found = verification.found();
        if (found != null && found.isLowerBound()) {
            return text + "; a lower bound shows no gain";
        }
        Estimate.Unreliable doubt = doubt();
        if (doubt != null) {
            return text + "; not tested, because " + doubt.explanation();
        }
        return tuning.startCrossed().isEmpty() && !verification.isConfirmed()
                ? text + "; THE GAIN DOES NOT SHOW AGAIN"
                : text;
    }

    /** Returns why the interval of the final gain is unreliable, or null. */
    private Estimate.@Nullable Unreliable doubt() {
        Verification verification = tuning.verification();
        Estimate gain = verification == null ? tuning.gain() : verification.gain();
        return gain == null ? null : gain.unreliable();
    }

    private String sentence(@Nullable Estimate start, @Nullable Estimate found, @Nullable Estimate gain) {
        String values = goal.name() + " " + value(start) + " -> " + value(found);
        if (gain == null || (gain.isLowerBound() && gain.mean() < 0)) {
            return values;
        }
        String verb = gain.mean() >= 0 ? "gains " : "loses ";
        return values + ", " + verb + ReportNumbers.gain(gain).replaceFirst("^(above )?[+-]", "$1");
    }

    private String value(@Nullable Estimate estimate) {
        return estimate == null ? "" : goal.text(estimate);
    }

    private static double meanGain(Step step) {
        return step.gain() == null ? 0 : step.gain().mean();
    }

    private static String percent(double share) {
        return BigDecimal.valueOf(PERCENT * share).stripTrailingZeros().toPlainString() + " %";
    }

    private Verdict banner() {
        if (!tuning.held()) {
            return Verdicts.failed(
                    "in " + NumberFormats.counted(tuning.failures().size(), "run"));
        } else if (!tuning.keepsBounds()) {
            return new Verdict(Tone.BAD, "the bounds are not met");
        }
        String outcome = tuning.hasFound() ? "a better setting was found" : "nothing better was found";
        Tone tone = tuning.hasFound() ? Tone.GOOD : Tone.PLAIN;
        if (doubt() != null && tuning.startCrossed().isEmpty()) {
            outcome = "a setting was found, but these seeds cannot confirm its gain";
            tone = Tone.WARNING;
        }
        return new Verdict(tone, outcome);
    }

    /** Returns the verdict on failures that only rejected settings had. They may reveal a bug that the result shares. */
    Optional<Verdict> rejectedFailures() {
        return tuning.held() && !tuning.failures().isEmpty()
                ? Optional.of(Verdicts.failed(
                        "in " + ReportNumbers.counted(tuning.failures().size(), "run") + " of rejected settings"))
                : Optional.empty();
    }

    private Chart chart(Estimate start) {
        List<Point> best = new ArrayList<>(List.of(Point.of(0, start.mean())));
        List<Point> accepted = new ArrayList<>(List.of(point(0, start)));
        List<Point> reverted = new ArrayList<>(List.of(point(0, null)));
        double height = start.mean();
        for (Step step : tuning.steps()) {
            boolean isAccepted = step.verdict() == KEPT;
            Estimate value = step.value();
            height = isAccepted && value != null ? value.mean() : height;
            best.add(Point.of(step.number(), height));
            accepted.add(point(step.number(), isAccepted ? value : null));
            reverted.add(point(step.number(), isAccepted ? null : value));
        }
        return Chart.of(
                "Result of each step, with 95 % confidence intervals over the seeds",
                ChartAxis.linear("step", ""),
                ChartAxis.linear(
                        tuning.plan().goal().name(), tuning.plan().goal().unit()),
                List.of(
                        new Series("best so far", Form.STEP, best),
                        new Series("accepted", Form.POINTS, accepted),
                        new Series("not accepted", Form.POINTS, reverted)));
    }

    /** Returns a point with its confidence interval, or a gap if the value is null. */
    private static Point point(int step, @Nullable Estimate value) {
        if (value == null) {
            return Point.of(step, Double.NaN);
        }
        return new Point(step, value.mean(), value.low(), value.high());
    }
}
