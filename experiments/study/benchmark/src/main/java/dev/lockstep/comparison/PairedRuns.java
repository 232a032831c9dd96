package dev.lockstep.comparison;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.NumericAxis;
import dev.lockstep.sweep.RunFigures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Stores run metrics by cell, arm and seed, and computes the paired differences between arms. */
final class PairedRuns {

    private final List<Axis> axes;
    private final List<String> arms;
    /** Indexed by cell (in insertion order), then arm, then seed. */
    private final Map<Map<String, String>, List<Map<Long, Map<String, Measured>>>> cells = new LinkedHashMap<>();

    private final List<Caveat> workloads = new ArrayList<>();

    /**
     * Creates an empty collection.
     *
     * @param axes the grid parameters, excluding the arm axis
     */
    PairedRuns(List<Axis> axes, List<String> arms) {
        this.axes = List.copyOf(axes);
        this.arms = List.copyOf(arms);
    }

    /**
     * Adds a run. One in which a check failed has no metrics.
     *
     * @param parameters the parameters of the run's cell
     */
    void add(Map<String, String> parameters, int arm, long seed, Map<String, Measured> metrics) {
        cell(parameters).get(arm).put(seed, new LinkedHashMap<>(metrics));
    }

    /** Declares a cell, so that it is reported even if none of its runs can be used. */
    void expect(Map<String, String> parameters) {
        cell(parameters);
    }

    /** Declares a cell and records a caveat if the workloads of the baseline and the given arm differ. */
    void expect(Map<String, String> parameters, int arm, JsonNode first, JsonNode other) {
        expect(parameters);
        List<FieldDifference> fields = FieldDifference.inWorkload(first, other);
        if (!fields.isEmpty()) {
            workloads.add(Caveat.ofWorkload(arms.get(0), arms.get(arm), parameters, fields));
        }
    }

    /** Returns the names of the metrics reported by any run, with the protocol-independent metrics first. */
    Set<String> measures() {
        Set<String> found = new LinkedHashSet<>();
        cells.values().forEach(arm -> arm.forEach(runs -> runs.values().forEach(run -> found.addAll(run.keySet()))));
        Set<String> names = new LinkedHashSet<>();
        RunFigures.COMMON.stream().filter(found::contains).forEach(names::add);
        names.addAll(found);
        return names;
    }

    /** Compares the arms on the given metrics. A metric that some run lacks has a caveat instead of a difference. */
    ArmComparison compare(Collection<String> measures, String seeds) {
        List<Difference> differences = new ArrayList<>();
        List<Trend> trends = new ArrayList<>();
        for (String measure : measures) {
            for (int arm = 1; arm < arms.size(); arm++) {
                for (Map<String, String> cell : cells.keySet()) {
                    PairedSample sample = sample(measure, cell, arm);
                    if (sample.pairs() > 1) {
                        differences.add(sample.difference(measure, arms.get(arm), cell));
                    }
                }
                trends.addAll(trends(measure, arm));
            }
        }
        return Holm.adjusted(new ArmComparison(axes, arms, seeds, differences, trends))
                .with(caveats(measures))
                .with(Caveat.ofUntested(differences));
    }

    private List<Caveat> caveats(Collection<String> measures) {
        List<Caveat> caveats = new ArrayList<>(workloads);
        cells.forEach((cell, runs) -> {
            String where = cell.isEmpty() ? "" : " (" + ArmComparison.text(cell) + ")";
            for (int arm = 1; arm < arms.size(); arm++) {
                String name = arms.get(arm);
                boolean isFirstIdle = isIdle(runs.get(0));
                if (hasValues(runs.get(0)) && hasValues(runs.get(arm)) && isFirstIdle != isIdle(runs.get(arm))) {
                    String text = arms.get(isFirstIdle ? 0 : arm)
                            + " has no clients or no operations, so its differences from "
                            + arms.get(isFirstIdle ? arm : 0) + " are not findings";
                    caveats.add(new Caveat(Caveat.Kind.NO_OPERATIONS, name, cell, text + where));
                }
                missing(measures, cell, arm)
                        .forEach((reason, names) -> caveats.add(new Caveat(
                                Caveat.Kind.MISSING_VALUES, name, cell, String.join(", ", names) + reason + where)));
            }
        });
        return caveats;
    }

    private static boolean hasValues(Map<Long, Map<String, Measured>> runs) {
        return runs.values().stream().anyMatch(run -> !run.isEmpty());
    }

    private static boolean isIdle(Map<Long, Map<String, Measured>> runs) {
        return runs.values().stream().noneMatch(run -> run.containsKey(RunFigures.OPERATIONS_PER_SECOND));
    }

    /** Returns the metrics that some runs of an arm or the baseline lack, grouped by explanation. */
    private Map<String, List<String>> missing(Collection<String> measures, Map<String, String> cell, int arm) {
        Map<String, List<String>> missing = new LinkedHashMap<>();
        List<Map<Long, Map<String, Measured>>> runs = cell(cell);
        for (String measure : measures) {
            long pairs = sample(measure, cell, arm).pairs();
            if (pairs < 2 || pairs < Math.max(runs.get(0).size(), runs.get(arm).size())) {
                String reason = (pairs < 2
                                ? " not compared (needs two pairs of runs, and a value in every run): "
                                : " compared over " + NumberFormats.counted(pairs, "pair") + " only: ")
                        + coverage(measure, cell, 0) + ", " + coverage(measure, cell, arm);
                missing.computeIfAbsent(reason, unseen -> new ArrayList<>()).add(measure);
            }
        }
        return missing;
    }

    private String coverage(String measure, Map<String, String> cell, int arm) {
        Collection<Map<String, Measured>> runs = cell(cell).get(arm).values();
        long present = runs.stream().filter(run -> run.containsKey(measure)).count();
        return arms.get(arm)
                + (runs.isEmpty()
                        ? " has no run"
                        : " has a value in " + present + " of " + NumberFormats.counted(runs.size(), "run"));
    }

    private List<Map<Long, Map<String, Measured>>> cell(Map<String, String> parameters) {
        return cells.computeIfAbsent(parameters, key -> {
            List<Map<Long, Map<String, Measured>>> runs = new ArrayList<>();
            arms.forEach(arm -> runs.add(new TreeMap<>()));
            return runs;
        });
    }

    private PairedSample sample(String measure, Map<String, String> cell, int arm) {
        PairedSample sample = new PairedSample();
        List<Map<Long, Map<String, Measured>>> runs = cells.get(cell);
        if (runs == null || !isComplete(runs.get(0), measure) || !isComplete(runs.get(arm), measure)) {
            return sample;
        }
        runs.get(0).forEach((seed, first) -> {
            Measured inFirst = first.get(measure);
            Measured inOther = metric(runs.get(arm), seed, measure);
            if (inFirst != null && inOther != null) {
                sample.add(seed, inFirst, inOther);
            }
        });
        return sample;
    }

    /** A difference is one of two means, so it is absent if either is. */
    private static boolean isComplete(Map<Long, Map<String, Measured>> runs, String measure) {
        return runs.values().stream().allMatch(run -> run.containsKey(measure));
    }

    private static @Nullable Measured metric(Map<Long, Map<String, Measured>> runs, long seed, String measure) {
        return runs.getOrDefault(seed, Map.of()).get(measure);
    }

    /** Returns the trends of an arm along each numeric axis, for each setting of the other parameters. */
    private List<Trend> trends(String measure, int arm) {
        List<Trend> trends = new ArrayList<>();
        for (Axis axis : axes) {
            List<String> values = NumericAxis.of(axis).map(NumericAxis::values).orElse(List.of());
            if (values.size() > 1) {
                for (Map<String, String> slice : slices(axis.path())) {
                    List<PairedSample> samples = new ArrayList<>();
                    values.forEach(value -> samples.add(sample(measure, at(slice, axis.path(), value), arm)));
                    Trend.of(measure, arms.get(arm), axis.path(), slice, values, samples)
                            .ifPresent(trends::add);
                }
            }
        }
        return trends;
    }

    /** Returns the distinct settings of all parameters except {@code path}. */
    private Set<Map<String, String>> slices(String path) {
        Set<Map<String, String>> slices = new LinkedHashSet<>();
        for (Map<String, String> cell : cells.keySet()) {
            Map<String, String> slice = new LinkedHashMap<>(cell);
            slice.remove(path);
            slices.add(slice);
        }
        return slices;
    }

    /** Returns the cell of a slice at the given value, with its parameters in axis order. */
    private Map<String, String> at(Map<String, String> slice, String path, String value) {
        Map<String, String> cell = new LinkedHashMap<>();
        for (Axis axis : axes) {
            String own = axis.path().equals(path) ? value : slice.get(axis.path());
            if (own != null) {
                cell.put(axis.path(), own);
            }
        }
        return cell;
    }
}
