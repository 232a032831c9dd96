package dev.lockstep.comparison;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.StoredRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Two sweeps that were kept in folders, beside each other: a run is paired with the one that has the same seed and the same
 * parameters, as far as these vary. A parameter that has one value in each of the sweeps may differ: it belongs to what is
 * compared.
 */
public final class StoredComparison {

    private final StoredSide first;
    private final StoredSide other;
    private final PairedRuns paired;
    private final Set<Long> seeds = new TreeSet<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<Map<String, String>> cells = new LinkedHashSet<>();
    private final Map<String, MetricRegistry> byProtocol = new TreeMap<>();
    private int pairs;
    private int same;
    private int failed;
    private int undecided;
    private boolean held = true;

    /**
     * Reads two folders.
     *
     * @throws InvalidInputException naming file and line if one cannot be read; or if no run of the one has a partner in the
     *     other
     */
    public StoredComparison(Path firstFolder, Path otherFolder) {
        first = StoredSide.read(firstFolder);
        other = StoredSide.read(otherFolder);
        List<Axis> axes = pairingAxes();
        paired = new PairedRuns(axes, List.of(firstFolder.toString(), otherFolder.toString()));
        Map<StoredSide.Key, StoredRun> ofFirst = first.runs(axes);
        Map<StoredSide.Key, StoredRun> ofOther = other.runs(axes);
        ofFirst.forEach((key, run) -> pair(key, run, ofOther.get(key)));
        if (pairs == 0) {
            throw unpaired("no runs have matching parameters and seeds: seeds "
                    + first.sweep().seeds() + " and " + other.sweep().seeds());
        }
        notes.add((same == pairs ? "all " + pairs : same + " of " + pairs) + " pairs have identical fingerprints");
        notes.addAll(StoredDifferences.of(first, other, axes));
        noteLeftOut(first, ofFirst.size());
        noteLeftOut(other, ofOther.size());
        if (failed > 0) {
            notes.add("excluded: " + failed + " pairs in which a check failed");
        }
        noteUndecided(first, ofFirst.values());
        noteUndecided(other, ofOther.values());
        noteFailed(first, ofFirst.values());
        noteFailed(other, ofOther.values());
    }

    /**
     * How the second sweep differs from the first.
     *
     * @param measures names or aliases; a metric that runs lack is named in {@link ArmComparison#caveats}
     * @throws dev.lockstep.data.InvalidInputException with the closest names, if one is unknown
     */
    public ArmComparison compare(Collection<String> measures) {
        MetricRegistry metrics = metrics();
        List<String> names = metrics.resolve(measures);
        boolean isSameVersion =
                first.sweep().lockstepVersion().equals(other.sweep().lockstepVersion());
        List<Caveat> revised = names.stream()
                .filter(name -> !isSameVersion && metrics.require(name).revision() > 0)
                .map(name -> new Caveat(
                        Caveat.Kind.REVISED_METRIC,
                        other.folder().toString(),
                        Map.of(),
                        "the definition of " + name + " may differ between the versions that ran these sweeps"))
                .toList();
        return paired.compare(names, seedsText()).with(revised);
    }

    /** The metrics that {@link #compare} accepts. */
    public MetricRegistry metrics() {
        return byProtocol.values().stream()
                .reduce(MetricRegistry.common(), MetricRegistry::and)
                .withReported(measures());
    }

    /** The names of all figures that some run has: those of every protocol first. */
    public Set<String> measures() {
        return paired.measures();
    }

    /** Number of pairs of runs. */
    public int pairs() {
        return pairs;
    }

    /** Number of runs in which no check failed and some came to no answer, in both sweeps. */
    public int undecided() {
        return undecided;
    }

    /** Whether no check failed in a run of either sweep. */
    @Internal
    public boolean held() {
        return held;
    }

    /** What else a reader should know: in what the sweeps differ beside the figures, and what was left out. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    private void pair(StoredSide.Key key, StoredRun run, @Nullable StoredRun partner) {
        if (partner == null) {
            return;
        }
        pairs++;
        if (cells.add(key.parameters())) {
            expect(key, first.scenario(run), other.scenario(partner));
        }
        same += run.fingerprint().equals(partner.fingerprint()) ? 1 : 0;
        if (run.held() && partner.held()) {
            seeds.add(key.seed());
            paired.add(key.parameters(), 0, key.seed(), values(run));
            paired.add(key.parameters(), 1, key.seed(), values(partner));
        } else {
            failed++;
        }
    }

    private void expect(StoredSide.Key key, JsonNode ofFirst, JsonNode ofOther) {
        paired.expect(key.parameters(), 1, ofFirst, ofOther);
        for (JsonNode scenario : List.of(ofFirst, ofOther)) {
            byProtocol.computeIfAbsent(scenario.path("protocol").asText(), name -> MetricRegistry.ofStored(scenario));
        }
    }

    /** Older sweeps stored the counts of outcomes, but not all of their shares. */
    private static Map<String, Double> values(StoredRun run) {
        Map<String, Double> values = new LinkedHashMap<>(run.figures());
        MetricValues.outcomeShares(run.figures()).forEach(values::putIfAbsent);
        return values;
    }

    private void noteFailed(StoredSide side, Collection<StoredRun> runs) {
        long failures = runs.stream().filter(run -> !run.held()).count();
        if (failures > 0) {
            held = false;
            notes.add("A CHECK FAILED in " + failures + " of " + runs.size() + " runs of " + side.folder());
        }
    }

    private void noteUndecided(StoredSide side, Collection<StoredRun> runs) {
        List<StoredRun> open =
                runs.stream().filter(run -> !run.undecided().isEmpty()).toList();
        if (!open.isEmpty()) {
            String checks = open.stream()
                    .flatMap(run -> run.undecided().stream())
                    .distinct()
                    .collect(Collectors.joining(", "));
            notes.add(
                    "UNDECIDED: " + checks + " in " + open.size() + " of " + runs.size() + " runs of " + side.folder());
        }
        undecided += open.size();
    }

    /** The axes that vary in one of the sweeps, with the values that both have. */
    private List<Axis> pairingAxes() {
        Set<String> paths = new LinkedHashSet<>();
        first.sweep().axes().forEach(axis -> paths.add(axis.path()));
        other.sweep().axes().forEach(axis -> paths.add(axis.path()));
        List<Axis> pairing = new ArrayList<>();
        for (String path : paths) {
            Axis ofFirst = first.axis(path);
            Axis ofOther = other.axis(path);
            if (ofFirst == null || ofOther == null) {
                requireFixed(path, ofFirst == null ? ofOther : ofFirst);
            } else if (ofFirst.values().size() > 1 || ofOther.values().size() > 1) {
                pairing.add(common(ofFirst, ofOther));
            }
        }
        return pairing;
    }

    private Axis common(Axis ofFirst, Axis ofOther) {
        List<String> common =
                ofFirst.values().stream().filter(ofOther.values()::contains).toList();
        if (common.isEmpty()) {
            throw unpaired(ofFirst.path() + " has no value in common: " + String.join(",", ofFirst.values()) + " and "
                    + String.join(",", ofOther.values()));
        }
        return new Axis(ofFirst.path(), common);
    }

    private void requireFixed(String path, @Nullable Axis axis) {
        if (axis != null && axis.values().size() > 1) {
            throw unpaired(path + " varies in one sweep and is not set in the other");
        }
    }

    private void noteLeftOut(StoredSide side, int runs) {
        if (runs > pairs) {
            notes.add("excluded: " + (runs - pairs) + " runs of " + side.folder()
                    + " with no counterpart that has the same parameters and seed");
        }
        if (!side.sweep().complete()) {
            notes.add(side.folder() + " is not complete: it has " + runs + " of "
                    + side.sweep().runs() + " runs");
        }
    }

    /** The seeds of all pairs, as {@code --seeds} takes them. */
    private String seedsText() {
        StringBuilder text = new StringBuilder();
        for (long seed : seeds) {
            if (!seeds.contains(seed - 1)) {
                text.append(text.isEmpty() ? "" : ",").append(seed);
            } else if (!seeds.contains(seed + 1)) {
                text.append("..").append(seed);
            }
        }
        return text.toString();
    }

    private InvalidInputException unpaired(String why) {
        return new InvalidInputException(
                "--stored " + first.folder() + " " + other.folder() + " must have runs that can be paired, but " + why);
    }

    /** In what two stored sweeps differ, beside their figures: a sentence each. */
    private static final class StoredDifferences {

        /** So many fields of scenarios are named one by one. */
        private static final int MOST_NAMED = 5;

        private final StoredSide first;
        private final StoredSide other;
        private final List<String> notes = new ArrayList<>();

        private StoredDifferences(StoredSide first, StoredSide other) {
            this.first = first;
            this.other = other;
        }

        /**
         * The differences.
         *
         * @param pairing the parameters by which runs are paired, which are no difference
         */
        static List<String> of(StoredSide first, StoredSide other, List<Axis> pairing) {
            StoredDifferences differences = new StoredDifferences(first, other);
            differences.note(
                    "lockstep", first.sweep().lockstepVersion(), other.sweep().lockstepVersion());
            differences.note("seeds", first.sweep().seeds(), other.sweep().seeds());
            differences.noteParameters(pairing);
            differences.noteScenarios();
            return differences.notes;
        }

        private void note(String what, String ofFirst, String ofOther) {
            if (!ofFirst.equals(ofOther)) {
                notes.add("the sweeps differ in " + what + ": " + ofFirst + " and " + ofOther);
            }
        }

        /** Parameters with one value in each. */
        private void noteParameters(List<Axis> pairing) {
            Set<String> paths = new LinkedHashSet<>();
            first.sweep().axes().forEach(axis -> paths.add(axis.path()));
            other.sweep().axes().forEach(axis -> paths.add(axis.path()));
            pairing.forEach(axis -> paths.remove(axis.path()));
            for (String path : paths) {
                note(path, value(first, path), value(other, path));
            }
        }

        private static String value(StoredSide side, String path) {
            Axis axis = side.axis(path);
            return axis == null ? "not set" : axis.values().get(0);
        }

        private void noteScenarios() {
            JsonNode ofFirst = first.sweep().scenario();
            JsonNode ofOther = other.sweep().scenario();
            String firstVersion = first.sweep().lockstepVersion();
            String otherVersion = other.sweep().lockstepVersion();
            // the defaults of two protocols would hide the differences that the user chose
            List<FieldDifference> differing = ofFirst.path("protocol").equals(ofOther.path("protocol"))
                    ? FieldDifference.between(
                            ScenarioIdentity.of(ofFirst, firstVersion, otherVersion),
                            ScenarioIdentity.of(ofOther, firstVersion, otherVersion))
                    : FieldDifference.between(ofFirst, ofOther);
            differing.stream().limit(MOST_NAMED).forEach(field -> note(field.path(), field.first(), field.other()));
            if (differing.size() > MOST_NAMED) {
                notes.add(
                        "the sweeps differ in " + (differing.size() - MOST_NAMED) + " more fields of their scenarios");
            }
        }
    }
}
