package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Column;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Multiples;
import dev.lockstep.page.Page;
import dev.lockstep.page.ParallelPlot;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.Table;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.CheckSummary;
import java.util.ArrayList;
import java.util.List;

/** One page from the pages of several results: the conclusions, the main content of each, and then their tables of checks. */
@Internal
public final class StudyPage {

    private static final List<Column> CHECK_COLUMNS =
            Verdicts.table(CheckSummary.EMPTY).columns();

    private final List<Section> sections = new ArrayList<>();
    private final List<Block> checks = new ArrayList<>();

    /** Adds a section with the first {@code mainSections} sections of a result's page, and its undecided checks. */
    public void add(String heading, String conclusion, List<Verdict> verdicts, Page page, int mainSections) {
        List<Block> blocks = new ArrayList<>();
        verdicts.stream().filter(verdict -> verdict.tone() != Tone.GOOD).forEach(blocks::add);
        if (!conclusion.isBlank()) {
            blocks.add(new Prose(conclusion));
        }
        blocks.add(Facts.of(new Fact(
                "experiment",
                String.join(
                        "; ", (page.title() + "\n" + page.subtitle()).lines().toList()))));
        for (Block block : content(page, mainSections)) {
            if (block instanceof Table table && table.columns().equals(CHECK_COLUMNS)) {
                checks.addAll(List.of(new Prose(heading), table));
            } else if (!(block instanceof Verdict) && !isSecondView(block)) {
                blocks.add(block);
            }
        }
        sections.add(new Section(heading, blocks));
    }

    /** Returns the page; {@code command} reproduces it. */
    public Page page(String title, List<Verdict> verdicts, Facts conclusions, String command) {
        List<Block> opening = new ArrayList<>(verdicts);
        opening.add(conclusions);
        List<Section> all = new ArrayList<>(List.of(new Section("Conclusions", opening)));
        all.addAll(sections);
        if (!checks.isEmpty()) {
            all.add(new Section(Report.CHECKS, checks));
        }
        all.add(Section.of(Report.REPRODUCTION, new Preformatted("sh", command)));
        return new Page(title, "", all);
    }

    private static List<Block> content(Page page, int mainSections) {
        List<Block> blocks = new ArrayList<>();
        int taken = 0;
        for (Section section : page.sections()) {
            String heading = section.heading();
            boolean isMain = taken < mainSections && !heading.equals(Report.REPRODUCTION);
            if (isMain || heading.equals(Report.UNDECIDED) || heading.equals(Report.CHECKS)) {
                blocks.addAll(section.blocks());
            }
            taken += heading.equals(Report.UNDECIDED) ? 0 : 1;
        }
        return blocks;
    }

    /** Heat maps and parallel coordinates repeat the values of other charts. */
    private static boolean isSecondView(Block block) {
        return block instanceof HeatMap
                || block instanceof ParallelPlot
                || (block instanceof Multiples multiples
                        && multiples.panels().stream().allMatch(StudyPage::isSecondView));
    }
}
