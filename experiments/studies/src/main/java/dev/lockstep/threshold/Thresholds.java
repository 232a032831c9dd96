package dev.lockstep.threshold;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The thresholds of a command. Every run in which all checks held must keep all of them. */
public final class Thresholds {

    private static final String OPTION = "--threshold";

    private final List<Threshold> thresholds;

    private Thresholds(List<Threshold> thresholds) {
        this.thresholds = List.copyOf(thresholds);
    }

    /** No thresholds: whatever a run gives is good. */
    public static Thresholds none() {
        return new Thresholds(List.of());
    }

    /**
     * Reads thresholds, such as {@code latency.p95<500ms}, {@code failed<1%}, {@code throughput>=1000} or {@code elections=1}.
     *
     * @param own the names of the measures that the protocols of the runs have of their own
     * @throws InvalidInputException naming the first one that cannot be used, and what is allowed
     */
    public static Thresholds parse(List<String> texts, Collection<String> own) {
        return parse(OPTION, texts, own);
    }

    /** The same for thresholds that were given with another option than {@code --threshold}, for messages. */
    public static Thresholds parse(String option, List<String> texts, Collection<String> own) {
        return parse(option, texts, MetricRegistry.ofNames(own));
    }

    /**
     * Reads thresholds on the metrics of a registry, such as {@code MetricRegistry.of(scenario)}.
     *
     * @throws InvalidInputException naming the first one that cannot be used, and what is allowed
     */
    public static Thresholds parse(List<String> texts, MetricRegistry metrics) {
        return parse(OPTION, texts, metrics);
    }

    /** The same, with the name of the option for error messages. */
    @Internal
    public static Thresholds parse(String option, List<String> texts, MetricRegistry metrics) {
        return new Thresholds(texts.stream()
                .map(text -> Threshold.parse(option, text, metrics))
                .toList());
    }

    /** What is wrong with these texts, in a sentence each. */
    public static List<String> problems(List<String> texts, Collection<String> own) {
        return problems(texts, MetricRegistry.ofNames(own));
    }

    /** The same for the metrics of a registry. */
    @Internal
    public static List<String> problems(List<String> texts, MetricRegistry metrics) {
        List<String> problems = new ArrayList<>();
        for (String text : texts) {
            try {
                Threshold.parse(OPTION, text, metrics);
            } catch (InvalidInputException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems;
    }

    /**
     * Holds a run against the thresholds, unless a check failed in it, which cut it short.
     *
     * @param run what tells the run from others, such as its seed
     */
    public void add(RunResult result, String run) {
        add(result, Map.of(), run);
    }

    /**
     * The same with figures that are known of a run beside its result, such as what it took of the machine.
     *
     * @param beside by name; the names must have been among those that {@link #parse} was told
     */
    public void add(RunResult result, Map<String, Double> beside, String run) {
        if (result.held()) {
            thresholds.forEach(threshold -> threshold.add(result, beside, run));
        }
    }

    /**
     * How far a run is beyond the thresholds in all, each as a part of its bound: 0 if it keeps all of them. A run that lacks
     * a figure is far beyond.
     */
    public double excess(RunResult result) {
        return thresholds.stream()
                .mapToDouble(threshold -> threshold.excess(result))
                .sum();
    }

    /** Whether all runs so far have kept all thresholds. */
    public boolean areKept() {
        return thresholds.stream().allMatch(Threshold::isKept);
    }

    /** The thresholds that some run so far has not kept, as they were given. */
    public List<String> crossed() {
        return thresholds.stream()
                .filter(threshold -> !threshold.isKept())
                .map(Threshold::text)
                .toList();
    }

    /** The same, each with the figure of the run that was farthest from keeping it. */
    public List<String> crossedWithFigures() {
        return thresholds.stream()
                .filter(threshold -> !threshold.isKept())
                .map(threshold -> threshold.text() + ": " + threshold.worst())
                .toList();
    }

    /** For each threshold the figure of the run that was farthest from keeping it, or nearest to crossing it. */
    public List<BoundedFigure> figures() {
        return thresholds.stream().map(Threshold::figure).toList();
    }

    /** How the runs so far have kept each threshold. */
    public List<ThresholdOutcome> outcomes() {
        return thresholds.stream()
                .map(one -> new ThresholdOutcome(one.text(), one.isEvaluated() && one.isKept(), one.outcome()))
                .toList();
    }

    /** Prints a line for each threshold. */
    public void print(PrintStream out) {
        int width =
                thresholds.stream().mapToInt(one -> one.text().length()).max().orElse(0);
        for (Threshold threshold : thresholds) {
            String padding = " ".repeat(width - threshold.text().length());
            out.println("threshold    " + threshold.text() + padding + "  " + threshold.outcome());
        }
    }
}
