package dev.lockstep.study;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.Summary.Layout;
import dev.lockstep.views.OutcomePage;
import dev.lockstep.views.SummaryText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** One outcome from those of several results: the conclusions, the main content of each, and then their checks. */
@Internal
public final class StudyReport {

    private final Report report = new Report("Conclusions");
    private final Outcome outcome;
    private final List<Block> checks = new ArrayList<>();

    public StudyReport(String title) {
        outcome = new Outcome(title, report);
        outcome.summary().setUp("study: " + title);
        outcome.tabulated(names -> {
            throw new InvalidInputException("a study has no table, because its results have different columns:"
                    + " call table or report on the result of a section");
        });
    }

    /** Adds a section with the summary of a result, and on a page with its first {@code mainSections} sections. */
    public void add(String heading, String conclusion, Outcome part, int mainSections) {
        List<Banner> verdicts = part.summary().verdicts().stream()
                .filter(verdict -> verdict.tone() != Tone.GOOD)
                .toList();
        verdicts.forEach(
                verdict -> outcome.summary().verdict(new Banner(verdict.tone(), heading + ": " + verdict.text())));
        outcome.summary().answer(conclusion.isEmpty() ? List.of() : List.of(heading + ": " + conclusion));
        part.verdict().causes().forEach(outcome::because);
        outcome.revisions(part.revisions());
        report.section(heading)
                .textOnly(List.of("== " + heading + " =="))
                .textOnly(new SummaryText(part.summary(), Layout.ALONE).setUp())
                .textOnly(new SummaryText(part.summary(), Layout.ALONE).lines("its own print()"))
                .gap()
                .charts(() -> content(heading, conclusion, verdicts, OutcomePage.of(part, ""), mainSections));
    }

    /** Adds a section that has only the author's conclusion, until {@link #addExhibit} adds to it. */
    public void add(String heading, String conclusion) {
        outcome.summary().answer(conclusion.isEmpty() ? List.of() : List.of(heading + ": " + conclusion));
        report.section(heading).textOnly(List.of("== " + heading + " =="));
        if (!conclusion.isEmpty()) {
            report.pageOnly(() -> new Prose(conclusion));
        }
    }

    /** Adds a table or figure to the latest section. */
    public void addExhibit(String text, Supplier<List<? extends Block>> blocks) {
        report.textOnly(text.lines().toList()).gap().charts(blocks);
    }

    /** Returns the outcome of the sections so far. */
    public Outcome outcome() {
        report.section(Report.CHECKS).charts(() -> checks);
        return outcome;
    }

    private List<Block> content(String heading, String conclusion, List<Banner> verdicts, Page page, int mainSections) {
        List<Block> blocks = new ArrayList<>(verdicts);
        if (!conclusion.isEmpty()) {
            blocks.add(new Prose(conclusion));
        }
        blocks.add(Facts.of(new Fact(
                "experiment",
                String.join(
                        "; ", (page.title() + "\n" + page.subtitle()).lines().toList()))));
        for (int i = 0; i < page.sections().size(); i++) {
            Section section = page.sections().get(i);
            if (section.heading().equals(Report.CHECKS)) {
                checks.add(new Prose(heading));
                checks.addAll(section.blocks());
            } else if (i < mainSections && !section.heading().equals(Report.REPRODUCTION)) {
                section.blocks().stream()
                        .filter(block -> !(block instanceof Banner))
                        .forEach(blocks::add);
            }
        }
        return blocks;
    }
}
