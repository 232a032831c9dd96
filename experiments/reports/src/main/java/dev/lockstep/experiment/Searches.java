package dev.lockstep.experiment;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.ContentHash;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.SweepLines;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.CommandForm;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.tuning.Goal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** What diagnosis and tuning have in common: each tries changes to one scenario. */
final class Searches {

    private Searches() {}

    /** Returns the only scenario of an experiment, with its fixed fields applied. */
    static Scenario scenario(Setup setup) {
        return setup.grid.prepare(Seeds.range(1, 1), 1).plan().cells().get(0).scenario();
    }

    static Goal goal(Metric metric, boolean isMaximized, Scenario scenario) {
        MetricRegistry metrics = MetricRegistry.of(scenario);
        return Goal.parse(metrics.require(metric.name()).name(), isMaximized, metrics);
    }

    /** Named after the search, so that different searches do not overwrite each other's capsules. */
    static Path capsules(String task, Scenario scenario, String search) {
        long hash = ContentHash.of(task).add(scenario.toYaml()).add(search).value();
        return Capsule.defaultDirectory().resolve(String.format(Locale.ROOT, "%s-%08x", task, (int) hash));
    }

    static List<String> replay(Scenario scenario, Path capsule) {
        Class<?> protocol = Protocols.named(scenario.protocol()).getClass();
        return SweepLines.replay(capsule, arguments -> CommandForm.forProtocol(protocol, arguments));
    }

    static String explanation(StudyResult<?> result) {
        return StudyResult.text(result.summary()::print).strip();
    }

    /** Reports a result that did not pass, for a caller that neither prints nor asserts. */
    static <R extends StudyResult<R>> R reported(R result) {
        result.whyNotPassed().ifPresent(why -> System.err.println("lockstep: " + why));
        return result;
    }
}
