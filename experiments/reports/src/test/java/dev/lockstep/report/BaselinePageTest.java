package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.cost.CostComparison;
import dev.lockstep.cost.CostDifference;
import dev.lockstep.page.Block;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.statistics.MedianRatio;
import java.util.List;
import org.junit.jupiter.api.Test;

class BaselinePageTest {

    @Test
    void eventsThatCostMoreMakeAPageBadThoughNoCaseIsWorse() {
        assertThat(opening(true)).isEqualTo(new Verdict(Tone.BAD, "REGRESSION: EVENTS COST MORE real CPU time"));
        assertThat(opening(false)).isEqualTo(new Verdict(Tone.GOOD, "no case is worse"));
    }

    @Test
    void interferenceIsAWarningWithItsReason() {
        MetricNote note = new MetricNote("latencyP50Millis", MetricNote.Kind.INTERFERENCE, 2, 2);
        CaseComparison busy = new CaseComparison("case", 2, 0, 0, List.of(), List.of(note), 0, false);

        assertThat(opening(new BaselineReport(List.of(busy), "0.1", null)))
                .isEqualTo(new Verdict(
                        Tone.WARNING,
                        "timings are INCONCLUSIVE, because other processes interfered: latencyP50Millis"));
    }

    private static Block opening(boolean isSlower) {
        CostDifference cost = new CostDifference("raft", 10, 12, new MedianRatio(1.2, 1.1, 1.3), 0.01, isSlower);
        return opening(new BaselineReport(List.of(), "0.1", new CostComparison(null, List.of(cost), 1)));
    }

    private static Block opening(BaselineReport report) {
        return BaselinePage.of(report, "lockstep baseline compare before", List.of())
                .sections()
                .get(0)
                .blocks()
                .get(0);
    }
}
