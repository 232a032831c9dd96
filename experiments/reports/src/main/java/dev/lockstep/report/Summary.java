package dev.lockstep.report;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.threshold.Thresholds;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What text output leads with: the verdict, then the findings, then the main results.
 *
 * <p>Scripts count and extract lines. A line of the summary is therefore moved out of the details that follow it. Only
 * the verdict is repeated, because scripts also read it from the last line.
 */
@Internal
public final class Summary {

    static final Verdict CROSSED = new Verdict(Tone.BAD, "A THRESHOLD WAS CROSSED");
    private static final List<Tone> WORST_FIRST = List.of(Tone.BAD, Tone.WARNING, Tone.PLAIN, Tone.GOOD);

    private final List<Verdict> verdicts = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();
    private final List<String> results = new ArrayList<>();

    /** Returns a summary with the verdict of several runs, and the enabled checks that did not pass in all of them. */
    public static Summary of(CheckSummary checks) {
        return new Summary().verdict(Verdicts.of(checks, "runs")).checks(checks);
    }

    /** Adds a verdict. The worst is printed first. */
    public Summary verdict(Verdict verdict) {
        verdicts.add(verdict);
        return this;
    }

    /** Adds violations, undecided checks, or the commands that replay a failure. */
    public Summary findings(List<String> lines) {
        lines.forEach(text -> text.lines().forEach(findings::add));
        return this;
    }

    /** Adds the outcome of each threshold to the findings. */
    public Summary thresholds(Thresholds thresholds) {
        if (!thresholds.areKept()) {
            verdicts.add(0, CROSSED);
        }
        return findings(linesOf(thresholds::print));
    }

    /** Adds the enabled checks that failed, are undecided or did not run. */
    Summary checks(CheckSummary checks) {
        return results(RunSummary.notPassed(checks));
    }

    /** Adds main results. An empty string is a blank line. */
    public Summary results(List<String> lines) {
        lines.forEach(text -> (text + "\n").lines().forEach(results::add));
        return this;
    }

    /** Adds a table to the main results, between blank lines. */
    Summary results(TextTable table) {
        return table.isEmpty() ? this : results(List.of("", table.toString(), ""));
    }

    /** Adds the results of a command. Its own verdict precedes those that are no worse. */
    public Summary with(Summary command) {
        verdicts.addAll(0, command.verdicts);
        findings.addAll(command.findings);
        results.addAll(command.results);
        return this;
    }

    /** Returns the verdicts, the worst first. */
    public List<Verdict> verdicts() {
        return verdicts.stream()
                .sorted(Comparator.comparing(verdict -> WORST_FIRST.indexOf(verdict.tone())))
                .toList();
    }

    /** Returns the lines. */
    public List<String> lines() {
        List<String> opening = verdicts().stream().map(Verdict::text).toList();
        return withSingleGaps(Stream.of(List.of(""), opening, findings, results)
                .flatMap(List::stream)
                .toList());
    }

    /** Prints the summary alone. */
    public void print(PrintStream out) {
        lines().forEach(out::println);
    }

    /** Prints the summary, and then the lines of the details that it does not contain. */
    public void printBefore(Consumer<PrintStream> details, PrintStream out) {
        Multiset<String> moved = HashMultiset.create(findings);
        moved.addAll(results);
        List<String> all = new ArrayList<>(lines());
        all.add("");
        for (String line : linesOf(details)) {
            if (line.isEmpty() || !moved.remove(line)) {
                all.add(line);
            }
        }
        if (verdicts.contains(CROSSED)) {
            all.add(CROSSED.text());
        }
        withSingleGaps(all).forEach(out::println);
    }

    /** Returns the lines that a printer prints. */
    public static List<String> linesOf(Consumer<PrintStream> printer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        printer.accept(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    /** Removes each blank line that is the last, or is followed by another. */
    private static List<String> withSingleGaps(List<String> lines) {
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
