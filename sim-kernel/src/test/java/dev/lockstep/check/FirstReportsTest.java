package dev.lockstep.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.FirstReports.Report;
import org.junit.jupiter.api.Test;

class FirstReportsTest {

    private final FirstReports<String> reports = new FirstReports<>();

    @Test
    void eachHashAtAnIndexHasItsFirstNode() {
        reports.add(1, 10, 0, "a");
        reports.add(1, 10, 1, "a");
        reports.add(1, 20, 2, "b");
        reports.add(1, 20, 3, "b");
        reports.add(100, 10, 4, "c");

        assertThat(reports.at(1)).containsExactly(new Report<>(1, 10, 0, "a"), new Report<>(1, 20, 2, "b"));
        assertThat(reports.at(0)).isEmpty();
        assertThat(reports.find(100, 20)).isEmpty();
    }

    @Test
    void anEvictedIndexIsUnknownEvenAfterALateReport() {
        reports.add(1, 10, 0, "a");
        reports.add(1 + FirstReports.CAPACITY, 10, 1, "b");
        reports.add(1, 10, 2, "a");

        assertThat(reports.at(1)).isEmpty();
        assertThat(reports.at(1 + FirstReports.CAPACITY))
                .extracting(Report::value)
                .containsExactly("b");
    }
}
