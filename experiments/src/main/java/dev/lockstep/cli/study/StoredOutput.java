package dev.lockstep.cli.study;

import dev.lockstep.comparison.StoredComparison;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.page.Page;
import dev.lockstep.report.ComparisonPage;
import dev.lockstep.report.ComparisonReport;
import dev.lockstep.report.FaultNotes;
import dev.lockstep.scenario.IneffectiveFaults;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How a stored sweep differs from another one.
 *
 * @param measures the figures that are looked at
 * @param smallest the smallest relative difference that is a finding
 * @param faults those that had no effect, by directory
 */
record StoredOutput(StoredComparison comparison, List<String> measures, double smallest, IneffectiveFaults faults) {

    void print(PrintStream out, boolean json) {
        ComparisonReport report = report();
        if (json) {
            Map<String, Object> object = new LinkedHashMap<>(report.toJson());
            object.put("pairs", comparison.pairs());
            object.put("notes", comparison.notes());
            object.put("undecided", comparison.undecided());
            out.println(LockstepMapper.json().write(FaultNotes.inJson(object, faults)));
        } else {
            out.println("compare   " + String.join(" | ", report.comparison().arms()) + "   " + comparison.pairs()
                    + " pairs of stored runs");
            FaultNotes.of(faults).forEach(out::println);
            report.print(out);
            comparison.notes().forEach(out::println);
        }
        out.flush();
    }

    /**
     * The same as a page.
     *
     * @param command what a reader types to have it again
     */
    Page page(String command) {
        return FaultNotes.on(ComparisonPage.ofStored(report(), command, comparison.notes()), faults);
    }

    private ComparisonReport report() {
        return new ComparisonReport(comparison.compare(measures), smallest);
    }
}
