package dev.lockstep.study.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.GatedCase;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.bench.SuiteChanges;
import dev.lockstep.cost.CostComparison;
import dev.lockstep.cost.CostDifference;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Tone;
import dev.lockstep.statistics.MedianRatio;
import dev.lockstep.views.OutcomePage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BaselineReportTest {

    @Test
    void eventsThatCostMoreMakeAPageBadThoughNoCaseIsWorse() {
        assertThat(opening(true)).isEqualTo(new Banner(Tone.BAD, "REGRESSION: EVENTS COST MORE real CPU time"));
        assertThat(opening(false)).isEqualTo(new Banner(Tone.GOOD, "no case is worse"));
    }

    @Test
    void interferenceIsAWarningWithItsReason() {
        MetricNote note = new MetricNote("latencyP50Millis", MetricNote.Kind.INTERFERENCE, 2, 2);
        CaseComparison busy = new CaseComparison("case", 2, 0, 0, List.of(), List.of(note), 0, false);

        assertThat(opening(report(List.of(busy), null)))
                .isEqualTo(new Banner(
                        Tone.WARNING,
                        "timings are INCONCLUSIVE, because other processes interfered: latencyP50Millis"));
    }

    private static Block opening(boolean isSlower) {
        CostDifference cost = new CostDifference("raft", 10, 12, new MedianRatio(1.2, 1.1, 1.3), 0.01, isSlower);
        return opening(report(List.of(), new CostComparison(null, List.of(cost), 1)));
    }

    private static Block opening(BaselineReport report) {
        return OutcomePage.of(report.outcome(), "").sections().get(0).blocks().get(0);
    }

    private static BaselineReport report(List<CaseComparison> cases, @Nullable CostComparison costs) {
        return new BaselineReport(
                Lists.transform(
                        cases,
                        one -> new GatedCase(
                                null,
                                one,
                                new CaseComparison(one.name(), 2, 0, 0, List.of(), List.of(), 0, false),
                                Map.of(),
                                MetricRegistry.common(),
                                false)),
                List.of(),
                "0.1",
                new SuiteChanges(Map.of(), Map.of(), List.of(), List.of(), List.of()),
                false,
                costs);
    }
}
