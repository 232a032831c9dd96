package dev.lockstep.study.scorecard;

import static dev.lockstep.scorecard.Criterion.LATENCY_P50;
import static dev.lockstep.scorecard.Criterion.LOST_WRITES;
import static dev.lockstep.scorecard.Criterion.THROUGHPUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scorecard.Absence;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.Disruption;
import dev.lockstep.scorecard.Score;
import dev.lockstep.study.scorecard.TradeOffs.Column;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The columns are named a, b and c. */
class TradeOffsTest {

    @Test
    void aHundredfoldLeadIsShownByTwoNoisySeeds() {
        assertThat(conclusions(score(THROUGHPUT, 62_000, 74_000), score(THROUGHPUT, 9_060_000, 9_060_000)))
                .isEqualTo("b has the highest peak throughput, 134 (43.5 to 412) times that of a.");
    }

    @Test
    void disjointIntervalsDecideEvenIfTheRatioIsUncertainOrUndefined() {
        assertThat(conclusions(score(THROUGHPUT, 10, 1_000), score(THROUGHPUT, 9_000_000, 9_000_000)))
                .isEqualTo("b has the highest peak throughput, above that of a.");
        assertThat(conclusions(score(LATENCY_P50, 0, 0), score(LATENCY_P50, 2, 2)))
                .isEqualTo("a has the lowest median latency; b takes longer.");
    }

    @Test
    void aLeadThatOnlyPairingShowsSaysSo() {
        assertThat(conclusions(score(LATENCY_P50, 1, 10), score(LATENCY_P50, 2, 20)))
                .isEqualTo("a has the lowest median latency; b takes 2.00 times as long, in runs paired by seed.");
    }

    @Test
    void equalAndNearlyEqualValuesWithoutVarianceAreNotBlamedOnTheSeeds() {
        assertThat(conclusions(score(THROUGHPUT, 100, 100), score(THROUGHPUT, 101, 101), score(THROUGHPUT, 50, 50)))
                .isEqualTo("b and a have the highest peak throughput, with means less than 2 % apart, ahead of c.");
        assertThat(conclusions(score(LATENCY_P50, 0, 0), score(LATENCY_P50, 0, 0)))
                .startsWith("a and b have the lowest");
    }

    @Test
    void aProtocolThatAnyOtherBeatsIsNoCandidate() {
        assertThat(conclusions(score(THROUGHPUT, 50, 250), score(THROUGHPUT, 120, 120), score(THROUGHPUT, 60, 60)))
                .isEqualTo("These seeds do not show which of a and b has the highest peak throughput. It is not c.");
    }

    @Test
    void aProtocolWithoutAValueIsNamed() {
        assertThat(conclusions(score(THROUGHPUT, 2, 2), score(THROUGHPUT, 1, 1), partial(THROUGHPUT, "stalled", 9)))
                .startsWith("Leaving out c (stalled with 1 of 2 seeds): a has the highest");
        Criterion recovery = Criterion.RECOVERY.under(Disruption.LEADER_CRASH);
        assertThat(conclusions(score(recovery, 1, 1), partial(recovery, "not in 20s")))
                .isEqualTo("After a leader crash, throughput is back in 1 s (a); b: not in 20s.");
    }

    @Test
    void anAnomalyWhoseIntervalIncludesZeroIsCountedInSeeds() {
        assertThat(conclusions(score(LOST_WRITES, 0, 0, 9), score(LOST_WRITES, 4, 4, 4)))
                .isEqualTo("a lost acknowledged writes under faults with 1 of 3 seeds; b loses 4 acknowledged"
                        + " writes under faults.");
        assertThat(conclusions(partial(LOST_WRITES, "check failed", 3), score(LOST_WRITES, 0, 0)))
                .isEqualTo("a lost acknowledged writes under faults with 1 of 2 seeds.");
    }

    @Test
    void oneLostWriteIsSingular() {
        assertThat(conclusions(score(LOST_WRITES, 1, 1, 1), score(LOST_WRITES, 2, 2, 2)))
                .isEqualTo("a loses 1 acknowledged write under faults; b loses 2 acknowledged writes under faults.");
    }

    @Tag("ci")
    @Test
    void aProtocolWhoseIntervalIsBelowAnotherIsNeverACandidate() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            int seeds = 2 + random.nextInt(4);
            Score[] scores = new Score[3];
            for (int column = 0; column < scores.length; column++) {
                double level = Math.pow(10, random.nextInt(3));
                double noise = random.nextInt(3) * random.nextDouble();
                scores[column] = score(
                        THROUGHPUT,
                        random.doubles(seeds)
                                .map(u -> level * Math.exp(noise * u))
                                .toArray());
            }
            String candidates = conclusions(scores).split(" ha(s|ve) the ")[0];
            for (int column = 0; column < scores.length; column++) {
                Estimate own = scores[column].estimate();
                if (Stream.of(scores).map(Score::estimate).anyMatch(other -> other.low() > 1.02 * own.high())) {
                    assertThat(candidates).doesNotContainPattern("\\b" + (char) ('a' + column) + "\\b");
                }
            }
        }
    }

    @Test
    void aLatencyThatDependsOnTheLeadersRegionIsNotRanked() {
        Score elected = twice(new Measured(150, false, 0, true));
        assertThat(ScoreText.meanOnly(elected)).isEqualTo("150*");
        assertThat(conclusions(score(LATENCY_P50, 140, 140), elected))
                .startsWith("These seeds do not show")
                .endsWith("use at least 20 seeds.");
    }

    @Test
    void aLeadMustExceedACliff() {
        Score nearCliff = twice(new Measured(2, false, 5, false));
        assertThat(conclusions(nearCliff, score(LATENCY_P50, 4, 4))).startsWith("These seeds do not show");
        assertThat(conclusions(nearCliff, score(LATENCY_P50, 40, 40)))
                .isEqualTo("a has the lowest median latency; b takes longer.");
    }

    private static Score twice(Measured median) {
        return new Score(LATENCY_P50, new TreeMap<>(Map.of(1L, median, 2L, median)), Absence.NONE, 2);
    }

    private static Score score(Criterion criterion, double... values) {
        return new Score(criterion, bySeed(values), Absence.NONE, values.length);
    }

    private static Score partial(Criterion criterion, String reason, double... values) {
        return new Score(criterion, bySeed(values), Absence.of(reason), 2);
    }

    private static SortedMap<Long, Measured> bySeed(double... values) {
        SortedMap<Long, Measured> bySeed = new TreeMap<>();
        for (double value : values) {
            bySeed.put(bySeed.size() + 1L, Measured.of(value));
        }
        return bySeed;
    }

    private static String conclusions(Score... row) {
        List<Column> columns = new ArrayList<>();
        for (Score score : row) {
            columns.add(new Column(
                    String.valueOf((char) ('a' + columns.size())),
                    false,
                    criterion -> criterion.equals(score.criterion()) ? score : partial(criterion, "not measured")));
        }
        return String.join("\n", TradeOffs.of(columns));
    }
}
