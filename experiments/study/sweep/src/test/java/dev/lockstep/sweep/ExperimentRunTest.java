package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ExperimentRunTest {

    @Test
    void aParameterOfTheExperimentVariesAndItsOwnFiguresAreKept() {
        List<SweepRun> runs = new ArrayList<>();
        SweepResult result = sweep("3", "5").seeds(1, 2).run(runs::add);
        assertThat(runs)
                .hasSize(4)
                .allSatisfy(run -> assertThat(run.result().measures().get("replicas"))
                        .isEqualTo(Double.valueOf(run.cell().parameters().get("experiment.replicas"))));
        assertThat(result.cells().get(1).measures().get("replicas").mean()).isEqualTo(5);
        assertThat(result.cells().get(0).cell().scenarioHash())
                .isNotEqualTo(result.cells().get(1).cell().scenarioHash());
    }

    @Test
    void whatTheExperimentRefusesIsToldBeforeAnythingRuns() {
        assertThat(problems("3", "0")).containsExactly("experiment.replicas=0 must be at least 1");
        assertThat(problems("3", "x")).containsExactly("experiment.replicas=x must be an integer");
    }

    @Test
    void anExperimentThatMakesSeveralRunsIsRefused() {
        assertThat(problems("3", "1000"))
                .singleElement()
                .asString()
                .startsWith("experiment=replicas starts 2 runs per seed, but must start exactly one in a sweep")
                .endsWith("(with experiment.replicas=1000)");
    }

    @Test
    void aSweepNamesAnUnregisteredExperimentByItsClass() {
        assertThat(sweep("3").plan().choice().experiment()).isEqualTo(Replicas.class.getName());
    }

    private static List<String> problems(String... values) {
        return catchThrowableOfType(
                        InvalidSweepException.class, () -> sweep(values).plan())
                .problems();
    }

    private static Sweep sweep(String... values) {
        CatalogEntry entry = new Replicas();
        return Sweep.of(ScenarioTree.of(entry.scenario())).experiment(entry).axis("experiment.replicas", values);
    }

    /**
     * The parameters of the experiment.
     *
     * @param replicas so many echo; with a thousand it takes two runs
     */
    record Setup(int replicas) {

        Setup {
            if (replicas < 1) {
                throw new IllegalArgumentException("replicas=" + replicas + " must be at least 1");
            }
        }
    }

    private static final class Replicas implements CatalogEntry {

        @Override
        public String name() {
            return "replicas";
        }

        @Override
        public String description() {
            return "echoes";
        }

        @Override
        public Record parameters() {
            return new Setup(1);
        }

        @Override
        public Scenario scenario() {
            return Scenario.builder("echo")
                    .name(name())
                    .duration(Duration.ofSeconds(2))
                    .build();
        }

        @Override
        public void run(ExperimentSession session) {
            int replicas = session.parameters(Setup.class).replicas();
            Scenario scenario = session.scenario().toBuilder().nodes(replicas).build();
            List<RunResult> results = session.runTrials(replicas == 1_000 ? 2 : 1, trial -> Trial.of(scenario));
            session.printTrials(results, new TreeMap<>(Map.of("replicas", new double[] {replicas})));
        }
    }
}
