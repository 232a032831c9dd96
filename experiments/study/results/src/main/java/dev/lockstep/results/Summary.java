package dev.lockstep.results;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Tone;
import dev.lockstep.threshold.Thresholds;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * What every output leads with, in five parts: the set-up, the verdict with its findings, the answer, at most three notes, and a
 * footer. Nothing is cut: what does not fit is counted, and follows in the full output.
 */
@Internal
public final class Summary {

    /** Where a summary is shown. */
    public enum Layout {
        /** Alone, on a terminal. */
        TERMINAL,
        /** Alone, where a script may read it, so each violation stays on one line. */
        ALONE,
        /** Before the details. Only tables are wrapped. */
        LEADING
    }

    /** A list of up to {@code items} that follows {@code position} blocks of the answer. */
    public record Excerpt(int position, int items, IntFunction<List<String>> lines) {}

    /**
     * A block of the answer.
     *
     * @param keyColumns how many columns of a table name its rows
     * @param isTextOnly whether a page has it in another form
     */
    public record Answer(Block block, int keyColumns, boolean isTextOnly) {}

    /**
     * What a view lays out, besides the verdicts and notes.
     *
     * @param findingBlocks the findings as a page shows them
     * @param notesAlone the notes of a summary that no details follow
     */
    public record Parts(
            List<String> setUp,
            List<String> violations,
            List<String> undecided,
            List<String> findings,
            List<Block> findingBlocks,
            List<String> commands,
            List<Answer> answer,
            Excerpt excerpt,
            List<String> notesAlone,
            List<Fact> footer) {}

    public static final Banner CROSSED = new Banner(Tone.BAD, "A THRESHOLD WAS CROSSED");

    private static final List<Tone> WORST_FIRST = List.of(Tone.BAD, Tone.WARNING, Tone.PLAIN, Tone.GOOD);

    private final List<String> setUp = new ArrayList<>();
    private final List<Banner> verdicts = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final List<String> undecided = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private final List<Answer> answer = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<Fact> footer = new ArrayList<>();

    private final List<String> notesAlone = new ArrayList<>();

    private ShownMetrics shown = ShownMetrics.ALL;
    private List<String> metrics = List.of();
    private final List<String> otherMetrics = new ArrayList<>();

    private final List<Block> findingBlocks = new ArrayList<>();

    private Excerpt excerpt = new Excerpt(0, 0, count -> List.of());

    /** Adds a line that says what was run. A command prints it before the runs instead. */
    public Summary setUp(String line) {
        setUp.add(Wrapping.oneLine(line));
        return this;
    }

    /** Adds a verdict. The worst is printed first. */
    public Summary verdict(Banner verdict) {
        verdicts.add(verdict);
        return this;
    }

    /** Marks the good verdicts as ones so far. */
    void markAsPartial() {
        verdicts.replaceAll(Verdicts::soFar);
    }

    /** Adds a line for each failed check. */
    public Summary violations(List<String> lines) {
        violations.addAll(lines);
        return this;
    }

    /** Adds a line for each reason why a check is undecided. */
    public Summary undecided(List<String> lines) {
        undecided.addAll(lines);
        return this;
    }

    /** Adds other lines that explain the verdict. All are shown. */
    public Summary findings(List<String> lines) {
        lines.forEach(text -> text.lines().forEach(findings::add));
        lines.forEach(text -> findingBlocks.add(new Prose(text)));
        return this;
    }

    /** Adds the outcome of each threshold to the findings, and a verdict if one was crossed. */
    public Summary thresholds(Thresholds thresholds) {
        if (!thresholds.crossed().isEmpty()) {
            verdicts.add(CROSSED);
        }
        findings.addAll(linesOf(thresholds::print));
        findingBlocks.addAll(Verdicts.tables(thresholds));
        return this;
    }

    /** Adds lines with a path or a command to copy, which are never wrapped. */
    public Summary commands(List<String> lines) {
        commands.addAll(lines);
        return this;
    }

    /** Adds the table, or text that belongs to it. {@link Preformatted} text must already fit a screen. */
    public Summary answer(Block block) {
        if (!block.equals(Facts.of())) {
            answer.add(new Answer(block, 1, false));
        }
        return this;
    }

    /** Adds a table, unless it has no rows. */
    public Summary answer(TextTable table) {
        if (!table.isEmpty()) {
            answer.add(new Answer(table.toTable(), table.keyColumns(), false));
        }
        return this;
    }

    /** Adds lines such as the legend of the table, if there are any. */
    public Summary answer(List<String> lines) {
        return lines.isEmpty() ? this : answer(new Prose(String.join("\n", lines)));
    }

    /** Adds a part of the answer that a page has in another form, such as a chart. */
    public Summary textOnly(Block block) {
        answer.add(new Answer(block, 1, true));
        return this;
    }

    /**
     * Adds a list to the text, of which a screen shows as many items as fit.
     *
     * @param lines returns the lines for a number of the most important items, and one that counts the others
     */
    public Summary excerpt(int items, IntFunction<List<String>> lines) {
        excerpt = new Excerpt(answer.size(), items, lines);
        return this;
    }

    /** Adds notes, the most important first. Each begins with its label, such as {@code note:}. */
    public Summary notes(List<String> lines) {
        return notes(lines, lines);
    }

    /** Adds the notes of the full output, and those of a summary alone, which remark only on the metrics that it shows. */
    public Summary notes(List<String> full, List<String> alone) {
        addNew(full, notes);
        addNew(alone, notesAlone);
        return this;
    }

    /** Adds the notes of runs. The table must have been added. */
    public Summary notesOf(Function<ShownMetrics, List<String>> wording) {
        return notes(wording.apply(ShownMetrics.ALL), wording.apply(shown));
    }

    private static void addNew(List<String> lines, List<String> to) {
        lines.stream().map(Wrapping::oneLine).filter(line -> !to.contains(line)).forEach(to::add);
    }

    /** Declares the metrics of the table. */
    public Summary showing(List<String> names) {
        metrics = names;
        shown = ShownMetrics.of(names);
        return this;
    }

    /** Declares metrics of a table that does not limit the remarks of the notes. */
    public Summary alsoShowing(Collection<String> names) {
        otherMetrics.addAll(names);
        return this;
    }

    /** Names the deadline, if the table has availability. */
    public Summary deadline(String text) {
        return answer(DeadlineText.legend(
                Stream.concat(metrics.stream(), otherMetrics.stream()).toList(), text));
    }

    /** Returns the metrics of the table, or none if it has not declared them. */
    public List<String> metrics() {
        return metrics;
    }

    /** Adds a line such as the fingerprint. */
    public Summary footer(String label, String text) {
        footer.add(new Fact(label, text));
        return this;
    }

    public Parts parts() {
        return new Parts(
                setUp, violations, undecided, findings, findingBlocks, commands, answer, excerpt, notesAlone, footer);
    }

    /** Returns all notes. */
    public List<String> notes() {
        return notes;
    }

    /** Returns the verdicts, the worst first. */
    public List<Banner> verdicts() {
        return verdicts.stream()
                .sorted(Comparator.comparing(verdict -> WORST_FIRST.indexOf(verdict.tone())))
                .toList();
    }

    /** Returns what explains the verdicts. */
    public List<String> reasons() {
        return Stream.of(violations, undecided, findings, commands)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the lines that a printer prints. */
    public static List<String> linesOf(Consumer<PrintStream> printer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        printer.accept(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
