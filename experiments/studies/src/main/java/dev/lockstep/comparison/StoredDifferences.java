package dev.lockstep.comparison;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.sweep.Axis;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** In what two stored sweeps differ, beside their figures: a sentence each. */
final class StoredDifferences {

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
        // the defaults of two protocols would hide the differences that the user chose
        List<FieldDifference> differing = ofFirst.path("protocol").equals(ofOther.path("protocol"))
                ? FieldDifference.between(ScenarioIdentity.of(ofFirst), ScenarioIdentity.of(ofOther))
                : FieldDifference.between(ofFirst, ofOther);
        differing.stream().limit(MOST_NAMED).forEach(field -> note(field.path(), field.first(), field.other()));
        if (differing.size() > MOST_NAMED) {
            notes.add("the sweeps differ in " + (differing.size() - MOST_NAMED) + " more fields of their scenarios");
        }
    }
}
