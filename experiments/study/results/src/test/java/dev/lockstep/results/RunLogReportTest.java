package dev.lockstep.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunLogReportTest {

    @Test
    void aCheckIsNotRunAlsoWhereARunDoesNotListIt() {
        CheckSummary.Total liveness =
                new CheckSummary.Total("liveness", new CheckSummary.Counts(1, 0, 0, 5), 10L, "operations", "");
        CheckSummary summary = new CheckSummary(new CheckSummary.Counts(30, 0, 0, 0), List.of(liveness));

        assertThat(RunLogReport.checks(summary, CheckStatus.NOT_RUN).toString()).contains("liveness (29 of 30 runs)");
    }
}
