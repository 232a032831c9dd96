package dev.lockstep.cli.history;

import com.google.common.collect.Lists;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.history.HistoryFilter;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.Period;
import dev.lockstep.history.Trend;
import dev.lockstep.history.report.TrendGate;
import dev.lockstep.history.report.TrendGate.FailOn;
import dev.lockstep.history.report.TrendReport;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Outcome;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code lockstep history trends}. */
@Command(
        name = "trends",
        description = "Show each scenario's metrics over time and flag regressions.%n",
        footer = {
            "",
            "Runs are grouped by scenario, parameters and clock (virtual or real). Alerts:",
            "  OUTLIERS  p95 latency is more than twice the mean",
            "  ERRORS    more than 1%% of operations failed",
            "  WORSE     a metric is more than 20%% worse than in the previous period",
            "  CHANGED   a metric without a better direction changed by more than 20%%",
            "  MISSING   20%% fewer runs report a metric; counts as WORSE",
            "  REVISION  WORSE or CHANGED, but the simulator's behaviour has changed too",
            "",
            "Alerts affect the exit code only with --fail-on, which exits with 2 if it has nothing to examine,",
            "and with 4 if one of the last two periods has no mean, or they differ in their runtime revision."
        })
public final class HistoryTrendsCommand extends Subcommand {

    @Option(
            names = {"--since", "--days"},
            paramLabel = "TIME",
            defaultValue = "30d",
            description = "The past days to include, such as 7d or 7. Default: ${DEFAULT-VALUE}.")
    private String past = "";

    @Option(
            names = "--by",
            paramLabel = "PERIOD",
            defaultValue = "day",
            description = "Period per row: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private Period period = Period.DAY;

    @Option(names = "--scenario", paramLabel = "NAME", description = "Only this scenario.")
    private @Nullable String scenario;

    @Option(names = "--protocol", paramLabel = "NAME", description = "Only this protocol, such as raft.")
    private @Nullable String protocol;

    @Option(
            names = "--measure",
            paramLabel = "NAME",
            description = "A metric to show. Repeatable. Default: throughput, latency, CPU time and errors.")
    private List<String> measures = new ArrayList<>();

    @Option(
            names = "--fail-on",
            paramLabel = "RULE",
            description = "Exit with code 1 if this alert applies to a scenario's latest period:"
                    + " ${COMPLETION-CANDIDATES}. 'alert' matches any. Repeatable.")
    private List<FailOn> failOn = new ArrayList<>();

    public HistoryTrendsCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    private int days() {
        Duration time = OptionValues.duration("--since", HistorySelection.withUnit(past));
        if (time.toDays() < 1 || !time.equals(Duration.ofDays(time.toDays()))) {
            throw new InvalidInputException("--since " + past + " must be one or more whole days, such as 7d");
        }
        return Math.toIntExact(time.toDays());
    }

    @Override
    protected int execute() {
        int days = days();
        LocalDateTime since = LocalDateTime.now(ZoneOffset.UTC).minusDays(days);
        HistoryFilter filter = new HistoryFilter(scenario, protocol, null, since, false);
        Outcome outcome;
        try (HistoryStore store = session.openHistory()) {
            MetricRegistry known = store.metrics();
            List<String> named = MetricConstants.select(measures, () -> known).names();
            List<Metric> metrics = (named.isEmpty() ? Trend.USUAL_MEASURES : named)
                    .stream()
                            .map(name -> known.require("--measure", name))
                            .distinct()
                            .toList();
            List<String> names = Lists.transform(metrics, Metric::name);
            List<Trend> trends = store.trends(filter, period, names);
            outcome = TrendReport.of(trends, metrics, period, days);
            new TrendGate(failOn, names, !named.isEmpty()).judge(trends, store.isComplete(), outcome);
        }
        session.print(outcome);
        return ExitCode.of(outcome, session);
    }
}
