package dev.lockstep.report;

import com.google.common.base.Strings;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.NotEnabled;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.results.CheckText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lays out a run or a series of trials on one screen. Every part has a one-line form that at least counts what it
 * omits; the remaining lines go to the most important parts first.
 */
final class RunSummary {

    private static final int WIDTH = 100;
    private static final int LABEL_WIDTH = 13;
    private static final int MAX_METRIC_LINES = 12;

    /** The verdict and the blank line above it. */
    private static final int VERDICT_LINES = 2;

    private static final String ELLIPSIS = "...";
    private static final String NOTE = "note: ";

    /** The line limit of a summary that precedes the tables: it has no tables itself, and nothing in it is cut. */
    static final int UNABRIDGED = Integer.MAX_VALUE;

    /** The line limit of a summary that is printed alone. */
    static final int SCREEN_LINES = 35;

    private final int maxLines;

    /** Whether violations are wrapped for a terminal. Otherwise each stays one line, which scripts extract. */
    private final boolean wrapsFindings;

    /** Whether to name the options of the command line that show more. */
    private boolean hasHints = true;

    private final List<Part> parts = new ArrayList<>();

    /** The parts that are single lines of text, which are wrapped if there is room. */
    private final List<Part> sentences = new ArrayList<>();

    /** A block of consecutive lines, laid out as a function of its line budget. */
    private static final class Part {
        final IntFunction<List<String>> layout;
        List<String> lines;

        Part(IntFunction<List<String>> layout) {
            this.layout = layout;
            this.lines = layout.apply(1);
        }
    }

    private RunSummary(int maxLines, boolean wrapsFindings) {
        this.maxLines = maxLines;
        this.wrapsFindings = wrapsFindings;
    }

    static Summary of(RunResult result, int maxLines, boolean wrapsFindings) {
        return new RunSummary(maxLines, wrapsFindings).layOut(result);
    }

    /** Returns one screen for a Java program, which has no command-line options. */
    static Summary withoutHints(RunResult result) {
        RunSummary summary = new RunSummary(SCREEN_LINES, false);
        summary.hasHints = false;
        return summary.layOut(result);
    }

    static Summary of(TrialsReport trials, @Nullable String seeds, int maxLines, boolean wrapsFindings) {
        return new RunSummary(maxLines, wrapsFindings).layOut(trials, seeds);
    }

    /** Returns the lines of the enabled checks that failed, are undecided or did not run. */
    static List<String> notPassed(CheckSummary summary) {
        return Stream.of(CheckStatus.FAILED, CheckStatus.UNDECIDED, CheckStatus.NOT_RUN)
                .flatMap(status -> checks(summary, status, status == CheckStatus.NOT_RUN ? 2 : SCREEN_LINES).stream())
                .toList();
    }

    /** Returns the lines of the enabled checks that did not run. */
    static List<String> notRun(CheckSummary summary) {
        return checks(summary, CheckStatus.NOT_RUN, 2);
    }

    /** Returns the lines on latency, throughput and availability. */
    static List<String> operations(RunResult result) {
        RunSummary summary = new RunSummary(UNABRIDGED, false);
        summary.addOperations(result);
        return summary.parts.stream().flatMap(part -> part.lines.stream()).toList();
    }

    private boolean isAlone() {
        return maxLines != UNABRIDGED;
    }

    private Summary layOut(RunResult result) {
        Part violations =
                addFindings(result.violations().stream().map(Violation::text).toList());
        List<Part> checks = addChecks(CheckSummary.of(result.checks()));
        NoteText.lines(result).forEach(note -> add(note, 2));
        Part notes = add(room -> isAlone() ? ineffectiveFaults(result, room) : FaultNotes.of(result.faults()));
        Part firstGap = gap();
        addOperations(result);
        addAdministration(result);
        MachineReport machines = new MachineReport(result);
        machines.unavailable().ifPresent(text -> add(labelled("groups", text)));
        machines.imbalance().ifPresent(text -> add(labelled("imbalance", text)));
        Part machineTable = add(room -> isAlone() ? machines.tableWithin(room) : List.of());
        Part details = add(
                room -> hasOperations(result) ? timeline(result, room) : isAlone() ? metrics(result, room) : List.of());
        Part secondGap = gap();
        addFooter(result.fingerprint());

        grow(violations, 3);
        grow(machineTable, 6);
        grow(details, 5);
        checks.forEach(part -> grow(part, 2));
        Stream.of(firstGap, secondGap, notes).forEach(part -> grow(part, 3));
        sentences.forEach(part -> grow(part, 2));
        grow(violations, 8);
        grow(details, 10);
        checks.forEach(part -> grow(part, maxLines));
        Stream.of(notes, details, violations, machineTable).forEach(part -> grow(part, maxLines));
        return summary(Verdicts.of(result));
    }

    private Summary layOut(TrialsReport trials, @Nullable String seeds) {
        Part findings = addFindings(
                Stream.concat(trials.failureLines().stream(), UndecidedText.first(trials.undecidedLines()).stream())
                        .toList());
        List<Part> checks = addChecks(trials.checks());
        Part table = add(room -> isAlone() ? spreads(trials, room) : List.of());
        add("");
        if (isAlone()) {
            add(labelled("trials", trials.extent(seeds)));
        }
        addFooter(trials.fingerprint());

        grow(findings, 3);
        grow(table, 9);
        sentences.forEach(part -> grow(part, 2));
        checks.forEach(part -> grow(part, maxLines));
        Stream.of(findings, table).forEach(part -> grow(part, maxLines));
        return summary(trials.verdict());
    }

    /** Adds the first part. */
    private Part addFindings(List<String> findings) {
        return add(room -> wrapsFindings ? fit(String.join("; ", findings), room) : findings);
    }

    private Summary summary(Verdict verdict) {
        Summary summary = new Summary()
                .verdict(isAlone() ? new Verdict(verdict.tone(), truncated(verdict.text(), WIDTH)) : verdict)
                .findings(parts.get(0).lines);
        parts.stream().skip(1).forEach(part -> summary.results(part.lines));
        return summary;
    }

    /** Returns as many of the trials' most important metrics as fit. */
    private static List<String> spreads(TrialsReport trials, int room) {
        List<Map.Entry<String, Spread>> metrics = trials.byImportance();
        // a blank line, the header, its rule and the count of omitted rows
        int shown = Math.min(metrics.size(), room - 4);
        List<String> lines = new ArrayList<>();
        if (shown > 0) {
            lines.add("");
            trials.table(metrics.subList(0, shown))
                    .toString()
                    .lines()
                    .forEach(line -> lines.add(truncated(line, WIDTH)));
            if (shown < metrics.size()) {
                lines.add(" and " + ReportNumbers.counted(metrics.size() - shown, "more metric"));
            }
        }
        return lines.size() <= room ? lines : spreads(trials, room - 1);
    }

    private List<Part> addChecks(CheckSummary summary) {
        List<Part> checks = Stream.of(CheckStatus.values())
                .map(status -> add(room -> checks(summary, status, Math.min(room, SCREEN_LINES))))
                .toList();
        CheckText.notEnabled(summary).ifPresent(row -> add(labelled(row.outcome(), row.check())));
        return checks;
    }

    private void addFooter(String fingerprint) {
        add(labelled("fingerprint", fingerprint));
        if (isAlone() && hasHints) {
            add(labelled("more", "--verbose prints all tables; --report run.html writes a report with charts"));
        }
    }

    private Part add(IntFunction<List<String>> layout) {
        Part part = new Part(layout);
        parts.add(part);
        return part;
    }

    private void add(String line) {
        sentences.add(add(room -> wrapped(line, room)));
    }

    private void add(String line, int maxWrapped) {
        add(room -> wrapped(line, maxWrapped));
    }

    private List<String> wrapped(String line, int room) {
        return line.isEmpty() || !isAlone() ? List.of(line) : fit(line, room);
    }

    /** Adds a blank line if there is room for one. */
    private Part gap() {
        return add(room -> room > 1 ? List.of("") : List.of());
    }

    private void grow(Part part, int limit) {
        int free = maxLines
                - VERDICT_LINES
                - parts.stream().mapToInt(one -> one.lines.size()).sum();
        if (free > 0) {
            part.lines = part.layout.apply(Math.min(limit, part.lines.size() + free));
        }
    }

    /** Lists the checks with a given status: grouped by reason if that fits, otherwise their number and names. */
    private static List<String> checks(CheckSummary summary, CheckStatus status, int room) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (CheckSummary.Total check : summary.checks()) {
            long runs = check.runs().with(status);
            if (runs > 0 && !(status == CheckStatus.NOT_RUN && NotEnabled.includes(check.reason()))) {
                // the reason for a failure is the violation, which has its own lines
                boolean hasReason = status != CheckStatus.FAILED
                        && status == check.runs().status()
                        && (status != CheckStatus.PASSED || check.runs().notRun() == 0);
                String reason = hasReason && !check.reason().isEmpty() ? ": " + check.reason() : "";
                byReason.computeIfAbsent(reason, unseen -> new ArrayList<>())
                        .add(check.name()
                                + extent(check.runs(), status, summary.runs().total()));
            }
        }
        List<String> lines = new ArrayList<>();
        byReason.forEach((reason, names) ->
                lines.addAll(fit(labelled(status.text(), String.join(", ", names) + reason), room + 1)));
        if (lines.size() <= room) {
            return lines;
        }
        List<String> names = byReason.values().stream().flatMap(List::stream).toList();
        return fit(
                labelled(status.text(), ReportNumbers.counted(names.size(), "check") + ": " + String.join(", ", names)),
                room);
    }

    /** A check may apply to some runs only. If it never failed, a fraction of all runs would read as if it had. */
    private static String extent(CheckSummary.Counts runs, CheckStatus status, long allRuns) {
        boolean isClean = status == runs.status() && (status == CheckStatus.PASSED || status == CheckStatus.NOT_RUN);
        return isClean ? "" : ReportNumbers.coverage(runs.with(status), allRuns);
    }

    private List<String> ineffectiveFaults(RunResult result, int room) {
        List<String> lines = FaultNotes.of(result.faults()).stream()
                .flatMap(note -> fit(note, 3).stream())
                .toList();
        List<FaultWindow> ineffective =
                result.faults().stream().filter(fault -> !fault.hadEffect()).toList();
        long overrides = ineffective.stream()
                .filter(fault -> FaultNotes.isOverride(fault.fault()))
                .count();
        String counts = ReportNumbers.counted(ineffective.size() - overrides, "fault")
                + (overrides == 0 ? "" : " and " + ReportNumbers.counted(overrides, "override"));
        String brief = ineffective.isEmpty() ? "a node exited" : counts + " had no effect";
        return lines.size() <= room ? lines : List.of("note: " + brief + (hasHints ? "; see --verbose" : ""));
    }

    private static boolean hasOperations(RunResult result) {
        return result.operations().invoked() > 0;
    }

    private void addOperations(RunResult result) {
        if (RunReport.isApplication(result)) {
            return;
        } else if (!hasOperations(result)) {
            add("no client operations, so latency, throughput and availability were not measured");
            return;
        }
        MeasuredRun measured = new MeasuredRun(result);
        measured.windowText().ifPresent(text -> add(labelled("window", text)));
        measured.leaderText().ifPresent(text -> add(labelled("leader", text)));
        add(labelled("latency", measured.latencyText()), 2);
        add(labelled(
                "throughput",
                ReportNumbers.throughput(measured.requests().operationsPerSecond()) + " successful operations/s"));
        add(labelled("availability", RunSentences.availability(result).orElse("not measured")), 2);
        RunSentences.unserved(result).ifPresent(text -> add(labelled("unserved", text)));
        RunSentences.spread(result).ifPresent(text -> add(labelled("spreading", text)));
        RunSentences.leases(result).ifPresent(text -> add(labelled("leases", text)));
        if (isAlone()) {
            add(RunSentences.counts(result.operations()), 2);
        } else {
            RunSentences.outcomes(result).forEach(this::add);
        }
    }

    private void addAdministration(RunResult result) {
        if (!result.administration().isEmpty()) {
            add(labelled("actions", RunReport.actionCounts(result.administration())));
            result.administration().stream()
                    .filter(action -> action.reason() != null)
                    .findFirst()
                    .ifPresent(action -> add(labelled("rejected", String.valueOf(action.reason()))));
        }
        if (!result.decisions().isEmpty()) {
            add(labelled("controllers", new DecisionReport(result.decisions()).summary()), 2);
        }
    }

    private List<String> timeline(RunResult result, int room) {
        List<String> lines = new ArrayList<>(List.of(""));
        Timeline timeline = new Timeline(result);
        lines.addAll(isAlone() ? timeline.within(result.faults(), room - 1, WIDTH) : timeline.lines(result.faults()));
        return lines.size() <= room ? lines : List.of();
    }

    /** Lists the protocol's metrics, which are the main result of a run without clients. */
    private static List<String> metrics(RunResult result, int room) {
        List<String> lines = new ArrayList<>(faults(result, RunReport.isApplication(result) ? room : 1));
        List<String> metrics = new ArrayList<>();
        result.measures().forEach((name, value) -> metrics.add(name + "=" + ReportNumbers.of(value)));
        if (!metrics.isEmpty() && room > lines.size()) {
            lines.addAll(fit(
                    labelled("metrics", String.join("  ", metrics)), Math.min(MAX_METRIC_LINES, room - lines.size())));
        }
        return lines;
    }

    /** Lists the faults that had an effect, if there are any. */
    static List<String> faults(RunResult result, int room) {
        List<String> faults =
                FaultRows.of(result.faults()).stream().map(FaultWindow::fault).toList();
        return faults.isEmpty()
                ? List.of()
                : fit(
                        labelled("faults", ReportNumbers.integer(faults.size()) + ": " + String.join("; ", faults)),
                        room);
    }

    static String labelled(String label, String text) {
        return Strings.padEnd(label, LABEL_WIDTH, ' ') + text;
    }

    /** Wraps text between words, with a hanging indent, and truncates it after {@code maxLines}. Blank text has no lines. */
    static List<String> fit(String text, int maxLines) {
        return fit(text, maxLines, text.startsWith(NOTE) ? NOTE.length() : LABEL_WIDTH);
    }

    static List<String> fit(String text, int maxLines, int indent) {
        List<String> lines = new ArrayList<>();
        String rest = text.replaceAll("\\R\\s*|\\t", " ").stripTrailing();
        while (rest.length() > WIDTH && lines.size() + 1 < maxLines) {
            int end = lineEnd(rest, WIDTH);
            lines.add(rest.substring(0, end).stripTrailing());
            rest = " ".repeat(indent) + rest.substring(end).stripLeading();
        }
        if (!rest.isEmpty()) {
            lines.add(truncated(rest, WIDTH));
        }
        return lines;
    }

    /** Truncates between words where possible, because half a number would be misread. */
    static String truncated(String line, int width) {
        return line.length() <= width
                ? line
                : line.substring(0, lineEnd(line, width - ELLIPSIS.length() - 1)) + " " + ELLIPSIS;
    }

    private static int lineEnd(String text, int width) {
        int space = text.lastIndexOf(' ', width);
        return space > LABEL_WIDTH ? space : width;
    }
}
