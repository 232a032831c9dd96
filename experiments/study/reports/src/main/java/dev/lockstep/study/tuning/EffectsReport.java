package dev.lockstep.study.tuning;

import dev.lockstep.metric.MetricLabel;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.tuning.Goal;
import dev.lockstep.tuning.Hints;
import dev.lockstep.tuning.ParameterEffects;
import dev.lockstep.tuning.ParameterEffects.Accuracy;
import dev.lockstep.tuning.ParameterEffects.Effect;
import dev.lockstep.tuning.ParameterEffects.Prediction;
import dev.lockstep.tuning.ParameterEffects.Sample;
import java.util.ArrayList;
import java.util.List;

/** The tables of a tuning search that say which parameters matter, and how well the surrogate model predicts. */
final class EffectsReport {

    private static final String HEADING = "Which parameters matter";

    private final ParameterEffects effects;
    private final Goal goal;
    private final Hints hints;

    EffectsReport(ParameterEffects effects, Goal goal, Hints hints) {
        this.effects = effects;
        this.goal = goal;
        this.hints = hints;
    }

    void addTo(Outcome outcome) {
        Accuracy accuracy = effects.accuracy();
        List<String> lines = new ArrayList<>(List.of(conclusion()));
        if (accuracy != null) {
            lines.addAll(explanation(accuracy));
            outcome.detail("parameters", HEADING, parameters()).chart("alone").chart("total");
            outcome.detail("interactions", "Interactions", interactions());
            outcome.detail("predictions", HEADING, predictions(accuracy))
                    .unlisted()
                    .chartOver("measured", "predicted");
        }
        lines.addAll(omissions(effects.sample()));
        outcome.details().section("The model of the effects").gap().prose(lines);
    }

    private String conclusion() {
        Sample sample = effects.sample();
        String unranked = "no parameter is ranked: ";
        return switch (effects.outcome()) {
            case RANKED ->
                "fractions of the variance over the whole ranges, with all values that the search can try equally"
                        + " likely;\nnear the best setting, other parameters may matter";
            case POOR_FIT ->
                unranked + "the model predicts poorly, with R² below " + ParameterEffects.MIN_R_SQUARED + "; try more "
                        + hints.of("--samples", "samples") + ", longer runs or narrower ranges";
            case CONSTANT -> unranked + "all " + sample.measured() + " sampled settings have the same " + goal.name();
            case NEARLY_CONSTANT ->
                unranked + goal.name() + " barely varies: with the same seeds, settings differ by at most 1 %";
            case MOSTLY_MISSING -> unranked + "most sampled settings have no result; try narrower ranges";
            case TOO_FEW_RUNS ->
                unranked + "testing a model takes " + sample.required() + " sampled settings with a result, not "
                        + sample.measured() + "; raise " + hints.of("--", "the ")
                        + (sample.isCutOff() ? "budget" : "samples");
            case TOO_FEW_SETTINGS -> unranked + "there are too few settings to test a model; sweep can run them all";
            case ONE_PARAMETER -> unranked + "there is only one";
            case NOT_FITTED -> unranked + "the search did not finish";
        };
    }

    private List<String> explanation(Accuracy accuracy) {
        List<String> lines = new ArrayList<>();
        if (effects.outcome() == ParameterEffects.Outcome.RANKED) {
            lines.add("effects below " + inPercent(accuracy.resolution()) + " % are not resolved"
                    + (effects.interactions().isEmpty() ? "; no interaction of two parameters reaches that" : ""));
        }
        lines.add("model: a Gaussian process of " + modelled(accuracy) + ", fitted to " + accuracy.settings()
                + " settings;");
        lines.add("cross-validated on " + accuracy.predictions().size() + " sampled settings: R² "
                + ReportNumbers.thousandths(accuracy.rSquared()) + ", mean absolute error "
                + goal.text(accuracy.meanAbsoluteError()));
        return lines;
    }

    private String modelled(Accuracy accuracy) {
        return accuracy.isLogarithmic() ? "the logarithm of " + goal.name() : goal.name();
    }

    private List<String> omissions(Sample sample) {
        List<String> missing = new ArrayList<>();
        addCount(missing, sample.invalid(), "invalid");
        addCount(missing, sample.failed(), "with a failed check");
        addCount(missing, sample.withoutValue(), "without " + goal.name());
        List<String> lines = new ArrayList<>();
        if (!missing.isEmpty()) {
            lines.add("sampled settings left out: " + String.join(", ", missing)
                    + (effects.parameters().isEmpty() ? "" : "; the model extrapolates to them"));
        }
        if (sample.infeasible() > 0 && effects.accuracy() != null) {
            lines.add("the model includes " + ReportNumbers.counted(sample.infeasible(), "sampled setting")
                    + " outside the bounds");
        }
        return lines;
    }

    private static void addCount(List<String> parts, int count, String what) {
        if (count > 0) {
            parts.add(count + " " + what);
        }
    }

    private Frame parameters() {
        return Frame.rowsOf(effects.parameters())
                .label("parameter", Effect::path)
                .number("alone", "alone (%)", effect -> inPercent(effect.alone()))
                .number("total", "with interactions (%)", effect -> inPercent(effect.total()))
                .text("effect", "effect", effect -> effect.matters() ? "matters" : "not resolved")
                .build();
    }

    private Frame interactions() {
        return Frame.rowsOf(effects.interactions())
                .label("parameter", pair -> pair.first())
                .label("interacts with", pair -> pair.second())
                .number("together", "together (%)", pair -> inPercent(pair.fraction()))
                .build();
    }

    /** Returns the predictions for the settings that the model was not fitted to. */
    private Frame predictions(Accuracy accuracy) {
        String title = new MetricLabel(goal.name(), goal.unit()).title();
        return Frame.rowsOf(accuracy.predictions())
                .number("measured", "measured " + title, Prediction::measured)
                .number("predicted", "predicted " + title, Prediction::predicted)
                .build();
    }

    private static double inPercent(double fraction) {
        return Math.rint(1000 * fraction) / 10;
    }
}
