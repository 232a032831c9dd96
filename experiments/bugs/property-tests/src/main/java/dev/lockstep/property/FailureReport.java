package dev.lockstep.property;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;
import dev.lockstep.cluster.TestDirectory;
import dev.lockstep.data.DurationText;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.property.TriedRuns.TriedRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.ConsoleText;
import dev.lockstep.workload.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.lifecycle.FalsifiedSample;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.state.ActionChain;

/** The report of a failed property: complete in a file, and abridged on the console, where it replaces jqwik's. */
final class FailureReport {

    /** The limit for everything that Maven prints about the property. */
    private static final int MAX_LINES = 40;

    /** Surefire's 11 lines from "Running" to the last "Tests run", and 5 that jqwik may log. */
    private static final int FRAMEWORK_LINES = 16;

    /** The lines that {@link RunningProperty#falsify} has printed about a failed run. */
    private static final int EARLY_LINES = 2;

    private static final String SAMPLE = "sample   ";
    private static final String FILE = "report.txt";

    private final TestDirectory property;
    private final PropertyExecutionResult result;
    private Throwable failure;
    private final Path directory;
    private final List<String> counterexample = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();
    private final List<String> links = new ArrayList<>();
    private int earlyLines;
    private String shrunkTitle = "Shrunk sample";

    FailureReport(TestDirectory property, PropertyExecutionResult result) {
        this.property = property;
        this.result = result;
        failure = result.throwable().orElseThrow();
        directory = property.claim();
        showSample(result.falsifiedParameters().orElse(List.of()));
    }

    private void showSample(List<Object> parameters) {
        List<String> values = parameters.stream()
                .filter(value -> !(value instanceof ActionChain))
                .map(FailureReport::summary)
                .toList();
        if (!values.isEmpty()) {
            counterexample.removeIf(line -> line.startsWith(SAMPLE));
            counterexample.add(0, SAMPLE + String.join("; ", values));
        }
    }

    private static String origin(String seed) {
        return "jqwik    seed " + seed + ", runtime revision " + RuntimeRevision.LATEST;
    }

    private static String summary(Object value) {
        return value instanceof Scenario scenario
                ? scenario.protocol() + " (nodes: " + scenario.nodes() + ", clients: " + scenario.clients()
                        + ", duration: " + DurationText.format(scenario.duration()) + ")"
                : Abridge.oneLine(ValueFormat.text(value));
    }

    /** Adds the last runs of the shrunk try, and saves them as capsules. */
    void addRuns(List<TriedRun> original, ShrunkRuns simplest) {
        List<TriedRun> shrunk = simplest.runs();
        earlyLines = EARLY_LINES;
        ShrunkRuns.Continued continued = simplest.continued();
        if (continued != null) {
            failure = continued.error();
            showSample(continued.parameters());
            shrunkTitle = "Shrunk sample of jqwik, from which the capsule was shrunk further";
        }
        int before = original.getLast().scenario().faults().size();
        Scenario last = shrunk.getLast().scenario();
        FaultPlan faults = last.faults();
        counterexample.add("faults   " + (faults.size() == 0 ? "none" : String.valueOf(faults.size()))
                + (faults.size() == before ? "" : " of " + before + " left after shrinking")
                + (simplest.isCutShort() ? "; shrinking did not finish" : ""));
        faults.faults().forEach(fault -> counterexample.addAll(Abridge.indented(fault.text(last.cluster()))));
        if (last.workload() instanceof Script script) {
            int count = script.operations().size();
            counterexample.add("load     " + count + (count == 1 ? " operation" : " operations"));
        }
        for (int run = 1; run <= shrunk.size(); run++) {
            String qualifier = shrunk.size() == 1 ? "" : "run-" + run;
            SavedRun saved = SavedRun.of(shrunk.get(run - 1), directory, qualifier, failure, simplest.isCutShort());
            if (shrunk.size() > 1) {
                trace.add("run " + run);
            }
            trace.addAll(saved.trace());
            links.addAll(
                    run == shrunk.size() ? saved.links() : List.of(saved.links().getLast()));
        }
    }

    /** Adds the steps and test clusters of the shrunk try, and saves their diagrams. */
    void addClusters(ClusterHook.FailedTry shrunk) {
        shrunk.steps().forEach(step -> step.lines().forEach(counterexample::add));
        List<String> lines = shrunk.scope().explain(property, failure);
        if (!lines.isEmpty()) {
            // the last line is the path of a diagram
            trace.addAll(lines.subList(0, lines.size() - 1));
            links.add(0, lines.getLast());
        }
    }

    /** Writes and prints the report, and returns the result for jqwik. Abridges nothing if the file cannot be written. */
    PropertyExecutionResult publish(Class<?> testClass) {
        Path file = directory.resolve(FILE);
        try {
            Files.createDirectories(directory);
            Files.write(file, fullText().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            print(Iterables.concat(List.of("no report: " + file + " cannot be written"), counterexample, trace, links));
            return result;
        }
        Throwable abridged = Abridge.failure(failure, testClass);
        List<String> heading = List.of(heading(), "report   " + file);
        // Surefire prints the message with the stack trace, and again in its summary
        int failureLines = 2 * Abridge.messageLines(abridged) + abridged.getStackTrace().length;
        int available = MAX_LINES - FRAMEWORK_LINES - failureLines - heading.size() - links.size() - earlyLines;
        List<String> shown = Abridge.head(counterexample, available - Math.min(available / 3, trace.size()), "report");
        print(Iterables.concat(heading, shown, Abridge.trace(trace, available - shown.size(), "report"), links));
        JqwikReportFilter.install();
        return result.mapToFailed(abridged);
    }

    private String heading() {
        return property.name() + " failed in try " + result.countTries()
                + result.seed()
                        .map(seed -> " of @Property(seed = \"" + seed + "\")")
                        .orElse("");
    }

    private String fullText() {
        List<String> lines = new ArrayList<>();
        Iterables.addAll(lines, Iterables.concat(List.of(heading()), counterexample, trace, links));
        result.seed().ifPresent(seed -> lines.add(origin(seed)));
        lines.add("\n" + Throwables.getStackTraceAsString(failure));
        result.shrunkSample().ifPresent(sample -> addSample(lines, shrunkTitle, sample));
        result.originalSample().ifPresent(sample -> addSample(lines, "Original sample", sample));
        return String.join("\n", lines);
    }

    private static void addSample(List<String> lines, String title, FalsifiedSample sample) {
        lines.add("# " + title);
        sample.falsifyingError().ifPresent(error -> lines.add(error.toString()));
        for (int i = 0; i < sample.parameters().size(); i++) {
            lines.add("\n## Parameter " + (i + 1));
            lines.add(ValueFormat.text(sample.parameters().get(i)));
        }
        lines.addAll(sample.footnotes());
        lines.add("");
    }

    private static void print(Iterable<String> lines) {
        lines.forEach(ConsoleText.standardOutput()::println);
        ConsoleText.standardOutput().flush();
    }
}
