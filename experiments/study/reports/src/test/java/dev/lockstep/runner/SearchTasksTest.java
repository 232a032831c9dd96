package dev.lockstep.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.tuning.Goal;
import dev.lockstep.tuning.Parameter;
import dev.lockstep.tuning.Setting;
import dev.lockstep.tuning.Tuner;
import dev.lockstep.tuning.TuningPlan;
import dev.lockstep.views.OutcomeJson;
import dev.lockstep.views.OutcomePage;
import dev.lockstep.views.OutcomeText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Which runs of a search count towards its result. */
class SearchTasksTest {

    private static final String OUTSTANDING = "workload.closedLoop.outstanding";
    private static final ScenarioTree SOUND = ScenarioTree.parse("""
        {protocol: faulty, nodes: 3, clients: 1, duration: 2s, options: {bug: NONE, at: 1},
         network: {topology: {mesh: {delay: 10ms}}}, workload: {closedLoop: {outstanding: 1, start: 0s}}}
        """);
    private static final ScenarioTree UNDECIDED = SOUND.with(List.of("options.bug=UNDECIDED"));

    @Test
    void anUndecidedCheckOfARejectedSettingFailsNothingButIsCounted() {
        Outcome outcome = tune(SOUND, "options.bug=NONE,UNDECIDED", List.of(), tuner -> {});

        assertThat(outcome.status()).isEqualTo(Conclusion.PASSED);
        assertThat(text(outcome)).contains("all checks held in all runs that count", "2 runs that the search rejected");
    }

    @Test
    void anUndecidedCheckOfTheUnchangedScenarioLeavesEitherSearchUndecided() {
        Outcome diagnosed = StudyRunner.run(
                new DiagnosisTask(UNDECIDED.bind(), Seeds.range(1, 2), null, 1), new JavaEntryPoint("diagnose"));
        Outcome tuned = tune(UNDECIDED, "options.bug=NONE,UNDECIDED", List.of(), tuner -> {});

        assertThat(List.of(diagnosed, tuned)).allMatch(outcome -> outcome.status() == Conclusion.UNDECIDED);
        assertThat(diagnosed.log().undecidedProbes())
                .as("remedies that did not help")
                .isPositive();
        assertThat(diagnosed.log().undecided())
                .anyMatch(run -> run.cell().index() == 0)
                .anyMatch(run -> run.cell().parameters().containsValue("half the network delay"));
    }

    @Test
    void anUndecidedCheckOfTheRecommendedSettingLeavesTheResultUndecided() {
        Setting faster = new Setting(Map.of(OUTSTANDING, "4", "options.bug", "UNDECIDED"));
        Outcome outcome = tune(SOUND, OUTSTANDING + "=1,4", List.of(), tuner -> tuner.tryingFirst(faster));

        assertThat(json(outcome).get("setting").toString()).contains("options.bug=UNDECIDED");
        assertThat(outcome.status()).isEqualTo(Conclusion.UNDECIDED);
    }

    @Test
    void theSummaryNamesTheThresholdThatForcedAWorseValue() {
        ScenarioTree busy = SOUND.with(List.of(OUTSTANDING + "=4"));

        assertThat(text(tune(busy, OUTSTANDING + "=1,4", List.of("throughput<100"), tuner -> {})))
                .contains("decided by   throughput<100: crossed by the unchanged scenario")
                .containsPattern("\n best .* -7\\d");
    }

    @Test
    void theSummaryNamesTheThresholdThatRuledOutABetterSetting() {
        assertThat(text(tune(SOUND, OUTSTANDING + "=1,4", List.of("throughput<100", "failed<1%"), tuner -> {})))
                .contains("limited by   throughput<100: crossed by settings with a better result");
    }

    @Test
    void aThresholdThatNothingMeetsFailsAndSaysHowToRepeatItsWorstRun() {
        Outcome outcome = tune(SOUND, OUTSTANDING + "=1,4", List.of("latency.p50<1ms"), tuner -> {});

        assertThat(outcome.status()).isEqualTo(Conclusion.FAILED);
        assertThat(text(outcome)).contains("no setting was found that meets latency.p50<1ms", "\nrepeat ");
    }

    @Test
    void aStoppedSearchStillHasItsJsonAndPage() {
        Outcome outcome = tune(SOUND, OUTSTANDING + "=1,4", List.of(), Tuner::stop);

        assertThat(outcome.status()).isEqualTo(Conclusion.INTERRUPTED);
        assertThat(json(outcome).get("status").stringValue(null)).isEqualTo("INTERRUPTED");
        assertThat(OutcomePage.of(outcome, "").toString()).contains("the search was interrupted");
    }

    private static Outcome tune(ScenarioTree source, String over, List<String> bounds, Consumer<Tuner> options) {
        Scenario scenario = source.bind();
        TuningPlan plan = new TuningPlan(
                scenario,
                Goal.parse("throughput", true, MetricRegistry.of(scenario)),
                bounds,
                List.of(Parameter.parse(over, source)),
                Seeds.range(1, 2),
                0.05,
                Duration.ofHours(1));
        return StudyRunner.run(new TuningTask(plan, source, 1, options), new JavaEntryPoint("tune"));
    }

    private static String text(Outcome outcome) {
        return String.join("\n", Summary.linesOf(stream -> OutcomeText.print(outcome, stream)));
    }

    private static JsonNode json(Outcome outcome) {
        return LockstepMapper.json().toTree(OutcomeJson.of(outcome));
    }
}
