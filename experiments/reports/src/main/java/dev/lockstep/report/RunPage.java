package dev.lockstep.report;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.protocol.NodeKinds;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.util.stream.Collectors;

/** {@link RunReport} as a page, for Markdown and HTML. */
public final class RunPage {

    private RunPage() {}

    /** Returns the page of a run; {@code command} reproduces it. */
    public static Page of(Scenario scenario, RunResult result, Thresholds thresholds, String command) {
        return of(scenario, result, RunDetails.NONE, thresholds, command);
    }

    /** Returns the page of a run, with the details that its result does not contain. */
    @Internal
    public static Page of(
            Scenario scenario, RunResult result, RunDetails details, Thresholds thresholds, String command) {
        return RunReport.content(result, details, MetricRegistry.of(scenario))
                .thresholds(thresholds)
                .notes(scenario.notes())
                .scenario("This scenario and seed reproduce the run and its fingerprint:", scenario)
                .page(scenario.name(), scenario.description() + "\n" + setup(scenario, result), command);
    }

    private static String nodes(Scenario scenario) {
        NodeKinds kinds = scenario.cluster().kinds();
        String clients = " and " + ReportNumbers.counted(scenario.clients(), "client");
        return kinds.isEmpty()
                ? ReportNumbers.counted(scenario.nodes(), "node") + clients
                : kinds.all().stream()
                        .map(kind -> kind.nodes() * scenario.groups() + " × " + kind.name())
                        .collect(Collectors.joining(", ", "", scenario.clients() == 0 ? "" : clients));
    }

    private static String setup(Scenario scenario, RunResult result) {
        return String.join(
                ", ",
                "seed " + result.seed(),
                scenario.protocol(),
                nodes(scenario)
                        + (scenario.groups() > 1 ? " in " + ReportNumbers.counted(scenario.groups(), "group") : ""),
                ReportNumbers.of(result.virtualSeconds()) + " s of virtual time");
    }
}
