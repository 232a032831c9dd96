package dev.lockstep.views;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Table;
import dev.lockstep.page.TextWriter;
import dev.lockstep.results.Summary;
import dev.lockstep.results.Summary.Layout;
import dev.lockstep.results.Wrapping;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lays out a {@link Summary} on a screen. Nothing is cut: what does not fit is counted, and follows in the full output. */
@Internal
public final class SummaryText {

    /** A screen has 30 lines, of which two are left for the names of reports. */
    private static final int MAX_LINES = 28;

    /** An answer with more lines does not fit a screen anyway, so it displaces no note. */
    private static final int MAX_ANSWER_LINES = 20;

    private static final int MAX_ITEMS = 3;

    private final Summary summary;
    private final Summary.Parts parts;
    private final Layout layout;

    public SummaryText(Summary summary, Layout layout) {
        this.summary = summary;
        this.parts = summary.parts();
        this.layout = layout;
    }

    /** Returns the lines that precede {@link #lines}. */
    public List<String> setUp() {
        return wrapped(parts.setUp());
    }

    /**
     * Returns the lines.
     *
     * @param more what shows the rest, such as {@code --verbose}; unused if the rest follows
     */
    public List<String> lines(String more) {
        return lines(more, Banner::text);
    }

    List<String> lines(String more, Function<Banner, String> colors) {
        int shownNotes = MAX_ITEMS;
        int shownItems = parts.excerpt().items();
        boolean isLimited = layout != Layout.LEADING && (shownItems > 0 || answer().size() <= MAX_ANSWER_LINES);
        int room = MAX_LINES - setUp().size();
        while (isLimited
                && (shownNotes > 1 || shownItems > 0)
                && lines(more, colors, shownNotes, shownItems).size() > room) {
            if (shownItems > MAX_ITEMS || shownNotes == 1) {
                shownItems--;
            } else {
                shownNotes--;
            }
        }
        return lines(more, colors, shownNotes, shownItems);
    }

    private List<String> lines(String more, Function<Banner, String> colors, int shownNotes, int shownItems) {
        String where = layout == Layout.LEADING ? " below" : ", shown by " + more;
        List<String> lines = new ArrayList<>();
        for (Banner verdict : summary.verdicts()) {
            wrapped(List.of(verdict.text())).forEach(line -> lines.add(colors.apply(new Banner(verdict.tone(), line))));
        }
        List<String> violations = first(parts.violations(), MAX_ITEMS, "and ", where);
        lines.addAll(layout == Layout.TERMINAL ? wrapped(violations) : violations);
        lines.addAll(wrapped(first(parts.undecided(), MAX_ITEMS, "and ", where)));
        lines.addAll(wrapped(parts.findings()));
        lines.addAll(parts.commands());
        lines.addAll(linesOf(parts.answer().subList(0, parts.excerpt().position())));
        lines.addAll(wrapped(parts.excerpt().lines().apply(shownItems)));
        lines.addAll(linesOf(parts.answer()
                .subList(parts.excerpt().position(), parts.answer().size())));
        List<String> listed = layout == Layout.LEADING ? summary.notes() : parts.notesAlone();
        lines.addAll(wrapped(first(listed, shownNotes, "notes        ", where)));
        lines.addAll(wrapped(TextWriter.lines(new Facts(parts.footer()))));
        if (layout != Layout.LEADING && listed.size() <= shownNotes) {
            lines.add(Wrapping.labelled("more", more + " adds the details and the outcome of each check"));
        }
        return withSingleGaps(lines);
    }

    List<String> answer() {
        return linesOf(parts.answer());
    }

    /** Returns what a summary before the details only counts. */
    List<String> rest() {
        return Stream.of(parts.violations(), parts.undecided(), summary.notes())
                .flatMap(items -> items.stream().skip(MAX_ITEMS))
                .toList();
    }

    private List<String> linesOf(List<Summary.Answer> answer) {
        List<String> lines = new ArrayList<>();
        for (Summary.Answer part : answer) {
            if (part.block() instanceof Table table) {
                lines.add("");
                lines.addAll(NarrowTable.lines(table, part.keyColumns(), Wrapping.WIDTH));
                lines.add("");
            } else {
                List<String> text = TextWriter.lines(part.block());
                lines.addAll(part.block() instanceof Preformatted ? text : wrapped(text));
            }
        }
        return lines;
    }

    private List<String> wrapped(List<String> lines) {
        return layout == Layout.LEADING
                ? lines
                : lines.stream().flatMap(line -> Wrapping.of(line).stream()).toList();
    }

    private static List<String> first(List<String> items, int count, String label, String where) {
        return items.size() <= count
                ? items
                : Stream.concat(
                                items.stream().limit(count),
                                Stream.of(label + (items.size() - count) + " more" + where))
                        .toList();
    }

    /** Removes each blank line that is the last, or is followed by another. */
    static List<String> withSingleGaps(List<String> lines) {
        List<String> kept = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isEmpty()
                    || (i + 1 < lines.size() && !lines.get(i + 1).isEmpty())) {
                kept.add(lines.get(i));
            }
        }
        return kept;
    }
}
