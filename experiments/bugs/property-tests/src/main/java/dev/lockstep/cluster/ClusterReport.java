package dev.lockstep.cluster;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.ApplicationChecks;
import dev.lockstep.scenario.results.EndedRun;
import dev.lockstep.store.Capsule;
import dev.lockstep.story.Recording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats the failure reports and warnings of finished clusters. */
final class ClusterReport {

    private static final int SENTENCES = 12;

    private ClusterReport() {}

    /** Writes a space-time diagram for each cluster, and returns the causal traces and the diagram paths. */
    static List<String> failure(TestDirectory test, List<TestCluster> clusters, Throwable failure) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < clusters.size(); i++) {
            TestCluster cluster = clusters.get(i);
            Recording recording = cluster.recording(violation(cluster, failure));
            if (clusters.size() > 1) {
                lines.add("cluster " + (i + 1) + ", seed " + cluster.seed());
            }
            lines.addAll(recording.story(SENTENCES).text().lines().toList());
            Path file = test.claim()
                    .resolve("seed-" + cluster.seed() + (clusters.size() == 1 ? "" : "-cluster-" + (i + 1)) + ".html");
            try {
                recording.write(file, Recording.USUAL_EVENTS);
                lines.add("diagram  " + file);
            } catch (InvalidInputException e) {
                lines.add("no diagram: " + e.getMessage());
            }
        }
        return lines;
    }

    private static Violation violation(TestCluster cluster, Throwable failure) {
        RunResult result = cluster.result();
        if (!result.held()) {
            return result.violations().get(0);
        }
        String message = failure.getMessage() == null ? failure.toString() : failure.getMessage();
        String summary = message.replace(cluster.describe(), "").strip().replaceAll("\\s+", " ");
        return new Violation(
                Capsule.ASSERTION, summary, result.events(), cluster.now().toNanos(), -1);
    }

    /** Describes why a test fails although no check has. */
    static Optional<String> whyOpen(Scenario scenario, EndedRun ended) {
        Verdict verdict = Judge.ofSteps(
                Expectations.of(scenario.checks()),
                ended.verdict(),
                ended.checks(),
                ApplicationChecks.names(scenario),
                ended.operations());
        return verdict.causes().stream()
                .filter(cause -> verdict.isOpen() && !(cause instanceof Cause.Waived))
                .findFirst()
                .map(cause -> cause instanceof Cause.NothingSucceeded
                        ? cause.text() + ". Heal the cluster and await one, or set checks.undecided to REPORT"
                        : cause.text());
    }

    /** Returns the caveats of a passing run: undecided checks, and faults and rules that had no effect. */
    static List<String> warnings(TestCluster cluster) {
        EndedRun ended = cluster.end();
        List<String> lines = new ArrayList<>();
        for (CheckResult check : ended.checks()) {
            boolean hasNoHistory = check.name().equals(LinearizableClients.NAME)
                    && ended.operations().invoked() == 0;
            if (check.status() == CheckStatus.UNDECIDED && !hasNoHistory) {
                lines.add(check.name() + " is undecided: " + check.reason());
            }
        }
        if (ended.verdict().status() == CheckStatus.NOT_RUN) {
            lines.add("no check of the protocol examined anything");
        }
        for (FaultWindow fault : ended.faults()) {
            FaultWindow.NoEffect noEffect = fault.noEffect();
            if (noEffect != null) {
                lines.add("no effect: " + noEffect.planned().replaceFirst(" at \\d[^ ,]*", "") + ": "
                        + noEffect.reason());
            }
        }
        cluster.rules().unused().forEach(rule -> lines.add("no effect: " + rule + ": no message matched"));
        return lines;
    }
}
