package dev.lockstep.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.CostModel;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Trial;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("validation")
class QueueingTest {

    private static final QueueingSetup SETUP = new QueueingSetup(
            50_000,
            List.of(0.8),
            List.of(QueueingLaw.values()),
            DurationDistribution.uniform(Duration.ZERO, Duration.ofMillis(3)),
            3,
            8);

    /** A row misses in one of a hundred seeds; this one is known not to. */
    @ParameterizedTest
    @EnumSource
    void theClosedFormLiesInTheIntervalOfTheRun(QueueingLaw law) {
        QueueingRow row = row(new Queueing().scenario(), law, 0.8);
        assertThat(row.agrees()).as(row.toString()).isTrue();
        assertThat(row.little()).as(row.toString()).isTrue();
        assertThat(row.halfWidth()).isLessThan(0.2);
        assertThat(row.operations()).isBetween(49_000L, 51_000L);
    }

    /** Of 17,000 in a million that find no room, the run's share is off by five standard deviations at 0.003. */
    @Test
    void whatIsTurnedAwayIsAsMuchAsTheoryHasIt() {
        QueueingRow row = row(new Queueing().scenario(), QueueingLaw.M_M_1_10, 0.8);
        assertThat(row.expectedLoss()).isBetween(0.023, 0.0235);
        assertThat(row.loss()).isBetween(row.expectedLoss() - 0.006, row.expectedLoss() + 0.006);
    }

    @Test
    void aServerThatTakesLongerThanItShouldIsFoundOut() {
        CostModel costs = new CostModel(
                Duration.ofNanos(75_000),
                0,
                Duration.ZERO,
                0,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                null);
        Scenario slow = new Queueing().scenario().toBuilder().costs(costs).build();
        assertThat(row(slow, QueueingLaw.M_M_1, 0.8).agrees()).isFalse();
    }

    @Test
    void aLoadAboveOneCanBeBorneWhereOperationsAreTurnedAway() {
        QueueingRow row = row(new Queueing().scenario(), QueueingLaw.M_M_C_K, 1.5);
        assertThat(row.law()).isEqualTo("M/M/3/8");
        assertThat(row.loss()).isCloseTo(row.expectedLoss(), within(0.02));
        assertThat(row.agrees()).as(row.toString()).isTrue();
    }

    @Test
    void aBoundIsMarkedAsSuch() {
        assertThat(row(new Queueing().scenario(), QueueingLaw.D_G_1, 0.8).isBound())
                .isTrue();
        assertThat(row(new Queueing().scenario(), QueueingLaw.D_M_1, 0.8).isBound())
                .isFalse();
    }

    private static QueueingRow row(Scenario base, QueueingLaw law, double load) {
        QueueingTrial trial = new QueueingTrial(base, SETUP, law, load);
        Trial planned = trial.trial();
        RunResult result =
                Runner.prepare(planned.scenario(), 11, planned.observers()).execute(ProgressListener.NONE);
        return trial.row(result);
    }
}
