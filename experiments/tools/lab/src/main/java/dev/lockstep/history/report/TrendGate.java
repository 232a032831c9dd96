package dev.lockstep.history.report;

import dev.lockstep.history.Trend;
import dev.lockstep.history.TrendAlert;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.ReportNumbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The verdict of {@code history trends}. The absence of an alert is a pass only for the runs and metrics that were examined.
 *
 * @param rules the alerts that fail the gate if the latest period of a trend has one; without any, alerts are only counted
 * @param metrics the metrics that are compared with the previous period
 * @param areRequired whether the user named these metrics, so that each must have a value
 */
public record TrendGate(List<FailOn> rules, List<String> metrics, boolean areRequired) {

    /** A specific alert, or any that is about the system. */
    public enum FailOn {
        ALERT,
        OUTLIERS,
        ERRORS,
        WORSE,
        CHANGED,
        MISSING;

        boolean covers(TrendAlert.Rule rule) {
            return (this == ALERT && rule != TrendAlert.Rule.REVISION)
                    || name().equals(rule.name())
                    || (this == WORSE && rule == TrendAlert.Rule.MISSING);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Adds the verdict to an outcome; {@code isComplete} says whether all recorded runs were imported. */
    public void judge(List<Trend> trends, boolean isComplete, Outcome outcome) {
        Optional<String> unmeasured = metrics.stream()
                .filter(name -> areRequired && comparesPeriods())
                .filter(name -> trends.stream().noneMatch(trend -> trend.hasLatestValue(name)))
                .findFirst();
        if (rules.isEmpty()) {
            outcome.summary().verdict(count(trends));
        } else if (trends.stream()
                .flatMap(trend -> trend.latestRules().stream())
                .anyMatch(this::covers)) {
            outcome.failed("FAILED: an alert of the latest period matches --fail-on");
        } else if (!isComplete) {
            outcome.withoutVerdict("some runs could not be imported");
        } else if (trends.isEmpty()) {
            outcome.withoutVerdict("--fail-on has no run to examine");
        } else if (unmeasured.isPresent()) {
            outcome.withoutVerdict("--measure " + unmeasured.get() + " has no mean in any latest period");
        } else {
            List<String> doubts =
                    trends.stream().flatMap(trend -> doubts(trend).stream()).toList();
            doubts.forEach(outcome::undecided);
            if (doubts.isEmpty()) {
                outcome.passed("passed: no alert of the latest period matches --fail-on");
            }
        }
    }

    private static Banner count(List<Trend> trends) {
        long alerting = trends.stream()
                .filter(trend -> trend.latestRules().stream().anyMatch(rule -> rule != TrendAlert.Rule.REVISION))
                .count();
        long across = trends.stream().filter(Trend::endsAcrossRevisions).count();
        return new Banner(
                alerting + across > 0 ? Tone.WARNING : Tone.PLAIN,
                "alerts in the latest period: " + alerting + " of " + ReportNumbers.counted(trends.size(), "trend")
                        + (across > 0 ? "; not compared across a change of the runtime revision: " + across : ""));
    }

    private List<String> doubts(Trend trend) {
        List<String> doubts = new ArrayList<>();
        String prefix = "undecided: " + TrendReport.title(trend);
        List<String> incomplete = trend.incomplete(this::covers, metrics);
        if (!incomplete.isEmpty()) {
            doubts.add(prefix + " has no mean in the latest period for " + String.join(", ", incomplete));
        }
        List<String> uncompared = trend.uncompared(metrics);
        if (comparesPeriods() && !uncompared.isEmpty()) {
            doubts.add(prefix + " has no comparable value in the previous period for " + String.join(", ", uncompared));
        }
        if (comparesPeriods() && trend.endsAcrossRevisions()) {
            doubts.add(prefix + " has runs that differ from the previous ones, which are of another runtime revision");
        }
        return doubts;
    }

    private boolean comparesPeriods() {
        return rules.stream().anyMatch(rule -> rule != FailOn.OUTLIERS && rule != FailOn.ERRORS);
    }

    private boolean covers(TrendAlert.Rule alert) {
        return rules.stream().anyMatch(rule -> rule.covers(alert));
    }
}
