package dev.lockstep.results;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Facts;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Multiples;
import dev.lockstep.page.Page;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.TextWriter;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The content of a report, assembled once for text, Markdown and HTML.
 *
 * <p>Text has no headings and keeps the order in which content was added, because scripts read the last lines. A page groups
 * the same content by section: it opens with the summary and the highlights, and ends with how to reproduce
 * the result. Empty tables, paragraphs and sections are omitted.
 */
@Internal
public final class Report {

    public static final String RESULT = "Result";
    public static final String CHECKS = "Checks";
    public static final String REPRODUCTION = "Run it again";

    private final List<String> text = new ArrayList<>();
    private final List<Supplier<List<? extends Block>>> highlights = new ArrayList<>();
    private final List<Supplier<List<? extends Block>>> closing = new ArrayList<>();

    /** Suppliers, so that text output does not compute charts. */
    private final Map<String, List<Supplier<List<? extends Block>>>> sections = new LinkedHashMap<>();

    private String current;

    /** Creates a report whose page begins with these sections. Others follow in order of first use. */
    public Report(String first, String... next) {
        current = first;
        sections.put(first, new ArrayList<>());
        Stream.of(next).forEach(heading -> sections.put(heading, new ArrayList<>()));
    }

    /** Selects the section that receives subsequent content, creating it if necessary. */
    public Report section(String heading) {
        current = heading;
        return this;
    }

    public Report table(TextTable table) {
        return table(table, table::toTable);
    }

    /** Adds a table that has different rows or columns in text and on a page. */
    public Report table(TextTable inText, Supplier<Block> onPage) {
        return inText.isEmpty()
                ? this
                : gap().textOnly(List.of(inText.toString())).pageOnly(onPage);
    }

    public Report add(Block block) {
        return textOnly(block).pageOnly(() -> block);
    }

    public Report prose(String... lines) {
        return prose(List.of(lines));
    }

    public Report prose(List<String> lines) {
        return lines.isEmpty() ? this : add(new Prose(String.join("\n", lines)));
    }

    /** Adds a blank line to the text output. */
    public Report gap() {
        return textOnly(List.of(""));
    }

    public Report textOnly(List<String> lines) {
        text.addAll(lines);
        return this;
    }

    public Report textOnly(Block block) {
        return textOnly(TextWriter.lines(block));
    }

    public Report pageOnly(Supplier<Block> block) {
        return charts(() -> List.of(block.get()));
    }

    public Report charts(Supplier<List<? extends Block>> charts) {
        sections.computeIfAbsent(current, unseen -> new ArrayList<>()).add(charts);
        return this;
    }

    /** Puts charts and heat maps into one grid, so that several fit on a screen. Other blocks follow it. */
    public static List<Block> inGrid(List<? extends Block> blocks) {
        List<? extends Block> panels = blocks.stream()
                .filter(block -> block instanceof Chart || block instanceof HeatMap)
                .toList();
        if (panels.size() < 2) {
            return List.copyOf(blocks);
        }
        List<Block> all = new ArrayList<>(List.of(new Multiples("", panels)));
        blocks.stream().filter(block -> !panels.contains(block)).forEach(all::add);
        return all;
    }

    /** Adds headline metrics or charts, which a page shows after the summary and before any table. */
    public Report highlights(Supplier<List<? extends Block>> blocks) {
        highlights.add(blocks);
        return this;
    }

    /**
     * Adds wall-clock and CPU times. They go in the last section, so that the others are identical for identical runs.
     */
    public Report cost(Facts facts) {
        if (!facts.items().isEmpty()) {
            closing.add(() -> List.of(facts));
        }
        return textOnly(facts);
    }

    /** Ends the page with the scenario, after a sentence that introduces it. */
    public Report scenario(String introduction, Scenario scenario) {
        closing.add(() -> List.of(new Prose(introduction), ScenarioBlock.of(scenario)));
        return this;
    }

    public Report scenario(Scenario scenario) {
        return scenario("The complete scenario:", scenario);
    }

    public List<String> lines() {
        return text;
    }

    /** Returns the blocks of all sections, for use as one section of another report. */
    public List<Block> blocks() {
        List<Block> blocks = built(highlights);
        sections.values().forEach(content -> blocks.addAll(built(content)));
        return blocks;
    }

    private static List<Block> built(List<Supplier<List<? extends Block>>> parts) {
        List<Block> blocks = new ArrayList<>();
        parts.forEach(part -> blocks.addAll(part.get()));
        return blocks;
    }

    /** Returns the page, with blocks that precede all others and sections that follow its own; {@code command} reproduces it. */
    public Page page(String title, String subtitle, List<Block> summary, List<Section> appended, String command) {
        List<Section> all = new ArrayList<>();
        sections.forEach((heading, content) -> {
            List<Block> blocks = new ArrayList<>();
            if (all.isEmpty()) {
                blocks.addAll(summary);
                blocks.addAll(built(highlights));
            }
            blocks.addAll(built(content));
            if (all.isEmpty() || !blocks.isEmpty()) {
                all.add(new Section(heading, blocks));
            }
        });
        all.addAll(appended);
        List<Block> last = built(closing);
        last.add(0, new Preformatted("sh", command));
        all.add(new Section(REPRODUCTION, last));
        return new Page(title, subtitle.strip(), all);
    }
}
