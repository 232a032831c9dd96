package dev.lockstep.report;

import dev.lockstep.bottleneck.Diagnosis;
import dev.lockstep.bottleneck.Effect;
import dev.lockstep.bottleneck.Finding;
import dev.lockstep.bottleneck.Tried;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Series;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.store.ShellWords;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.tuning.Goal;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The report on a scenario's bottleneck. */
public final class DiagnosisReport {

    private static final double PERCENT = 100;

    private final Diagnosis diagnosis;
    private final Goal goal;
    private final boolean isCommandLine;

    public DiagnosisReport(Diagnosis diagnosis) {
        this(diagnosis, true);
    }

    DiagnosisReport(Diagnosis diagnosis, boolean isCommandLine) {
        this.isCommandLine = isCommandLine;
        this.diagnosis = diagnosis;
        this.goal = diagnosis.goal();
    }

    /** Returns the conclusion. */
    @Internal
    public Summary summary() {
        return new Summary().results(verdict());
    }

    /** Prints the evidence, the changes that were tried, and the conclusion. */
    public void print(PrintStream out) {
        content().print(out);
    }

    Report content() {
        Report report = new Report(Report.RESULT).section("Evidence").gap();
        for (Finding finding : diagnosis.findings()) {
            String text = finding.limit() + ": " + finding.evidence();
            report.textOnly(List.of((finding.isSuspect() ? "! " : "  ") + text));
            report.pageOnly(() -> finding.isSuspect() ? new Verdict(Tone.WARNING, text) : new Prose(text));
        }
        if (!diagnosis.tried().isEmpty()) {
            report.section("Changes tried")
                    .pageOnly(this::chart)
                    .table(table())
                    .gap()
                    .prose(legend());
        }
        return report.gap().findings(verdict()).gap();
    }

    /** Returns the report as the fields of a JSON object. */
    public Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("scenario", diagnosis.scenario().name());
        json.put("goal", (goal.isMaximized() ? "maximize " : "minimize ") + goal.name());
        json.put("seeds", diagnosis.seeds().text());
        json.put("value", diagnosis.value());
        json.put("lowerBound", diagnosis.lowerBound());
        json.put("limit", diagnosis.limit().map(Tried::limit).orElse(null));
        json.put("findings", diagnosis.findings());
        json.put("tried", diagnosis.tried());
        json.put("verdict", verdict());
        return json;
    }

    /** Returns a row for each change that was tried. */
    private TextTable table() {
        TextTable table = new TextTable()
                .text("limit", "tried")
                .figures(goal.name())
                .figures("gain")
                .text("effect");
        for (Tried tried : diagnosis.tried()) {
            Double value = tried.value();
            table.row(
                    tried.limit(),
                    (tried.proposal().isWhatIf() ? "what if: " : "")
                            + tried.proposal().text(),
                    value == null ? "" : (tried.lowerBound() ? "above " : "") + goal.text(value),
                    ReportNumbers.gain(tried.gain()),
                    effect(tried));
        }
        return table;
    }

    /** Returns the legend for the table's columns. */
    private String legend() {
        return "gain: in " + goal.name() + ", relative to the unchanged scenario" + baselineValue()
                + "; mean ± 95 % confidence interval,\npaired over seeds "
                + diagnosis.seeds().text()
                + "; an effect requires p < 0.05 (Holm-corrected) and a difference of at least 1 %";
    }

    private String baselineValue() {
        Double value = diagnosis.value();
        return value == null ? "" : (diagnosis.lowerBound() ? " (above " : " (") + goal.text(value) + ")";
    }

    private static String effect(Tried tried) {
        return switch (tried.effect()) {
            case HELPED -> "helped";
            case NOTHING -> "no effect";
            case WORSE -> tried.reason().isEmpty() ? "made it worse" : tried.reason();
            case REFUSED -> "rejected: " + tried.reason();
            case NOT_COMPARED -> "could not be compared";
        };
    }

    /** Returns the conclusion as sentences. */
    private List<String> verdict() {
        Stream<String> open = diagnosis.tried().stream()
                .filter(tried ->
                        tried.effect() == Effect.NOT_COMPARED && !tried.reason().isEmpty())
                .map(tried -> "some changes could not be compared: " + tried.reason());
        return Stream.concat(limits().stream(), open.distinct()).toList();
    }

    private List<String> limits() {
        List<String> verdict = new ArrayList<>();
        Optional<Tried> limit = diagnosis.limit();
        if (limit.isEmpty()) {
            verdict.add(
                    diagnosis.isConclusive()
                            ? "nothing that was tried limits " + goal.name() + " by 5 % or more"
                            : diagnosis.tried().isEmpty() ? "nothing could be tried" : "no limit was identified");
            return verdict;
        }
        Tried most = limit.get();
        verdict.add("limit: " + sentence(most));
        diagnosis
                .advice()
                .ifPresent(change -> verdict.add("best change: "
                        + ShellWords.join(change.proposal().assignments().stream()
                                .flatMap(assignment ->
                                        isCommandLine ? Stream.of("--set", assignment) : Stream.of(assignment))
                                .toList())
                        + " gains " + unsigned(change)));
        diagnosis
                .whatIf()
                .filter(whatIf -> !whatIf.equals(most))
                .ifPresent(whatIf -> verdict.add("best what-if: " + sentence(whatIf)));
        return verdict;
    }

    private static String sentence(Tried tried) {
        return tried.limit() + "; " + tried.proposal().text() + " gains " + unsigned(tried);
    }

    private static String unsigned(Tried tried) {
        return ReportNumbers.gain(tried.gain()).replaceFirst("^(above )?[+]", "$1");
    }

    private Chart chart() {
        List<String> names = new ArrayList<>();
        List<Point> gains = new ArrayList<>();
        for (Tried tried : diagnosis.tried()) {
            Estimate gain = tried.gain();
            if (gain != null && gain.low() != null && gain.high() != null) {
                gains.add(new Point(PERCENT * gain.mean(), names.size(), PERCENT * gain.low(), PERCENT * gain.high()));
                names.add(tried.proposal().text());
            }
        }
        return Chart.of(
                "Gain per change, with paired 95 % confidence intervals",
                ChartAxis.linear("gain in " + diagnosis.goal().name(), "%"),
                ChartAxis.categories("", names),
                List.of(new Series("gain", Form.POINTS, gains)));
    }
}
