package dev.lockstep.report;

import dev.lockstep.analysis.Sensitivity;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.List;

/** What the report of a sweep says behind its table: a part for each question that was asked. */
final class SweepParts {

    /** Of a large sweep nobody reads more sentences. */
    private static final int MOST_FINDINGS = 20;

    private SweepParts() {}

    static List<SweepPart> of(SweepResult result, SweepAnalysis analysis) {
        List<SweepPart> parts = new ArrayList<>();
        if (!analysis.estimates().isEmpty()) {
            parts.add(CellEstimatesPart.of(result, analysis));
        }
        analysis.differences().map(SweepParts::control).ifPresent(parts::add);
        List<Sensitivity> sensitivities = analysis.sensitivities();
        if (!sensitivities.isEmpty()) {
            parts.add(SensitivityPart.of(sensitivities));
        }
        analysis.front().map(front -> ParetoPart.of(result.plan(), front)).ifPresent(parts::add);
        return parts;
    }

    private static SweepPart control(ArmComparison comparison) {
        ComparisonReport report = new ComparisonReport(comparison, "cell");
        List<String> lines = new ArrayList<>(report.meaning());
        lines.add(report.barMeaning());
        lines.add("");
        lines.addAll(report.warnings());
        List<String> findings = report.findings();
        lines.addAll(findings.subList(0, Math.min(MOST_FINDINGS, findings.size())));
        if (findings.size() > MOST_FINDINGS) {
            lines.add("and " + Figures.whole(findings.size() - MOST_FINDINGS) + " more: see the table");
        }
        return new SweepPart(
                "control", "Differences from the control cell", report.table(), lines, List.of(), report.toJson());
    }
}
