package dev.lockstep.store.migration;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the {@link RuntimeRevision} to a file that does not state it. Such a file is never of the current one. */
@Internal
public final class StoredRevision {

    /** The last revision that capsules and run files stored only for the thread runtime. */
    private static final int LAST_UNSTORED = 4;

    /** The last revision that sweeps, explorations and baselines did not store. */
    static final int LAST_IMPLIED = 5;

    private StoredRevision() {}

    /** Returns the revision of the release that wrote a file which does not state it. */
    private static int impliedBy(String lockstepVersion) {
        if (lockstepVersion.matches(".*\\+(5e15499|8bb952b|dc2fe39).*")) {
            return RuntimeRevision.FIRST;
        }
        return lockstepVersion.contains("+df2b22c") ? LAST_UNSTORED : LAST_IMPLIED;
    }

    /** Returns the revision of a result in the run database, or the last one that results did not state. */
    public static int ofResult(JsonNode result) {
        return result.path(ScenarioTree.REVISION).asInt(LAST_IMPLIED);
    }

    /** The version names a JDK if the run used the thread runtime. All other runs are the same in revisions 1 to 4. */
    static void stateInRun(ObjectNode file) {
        state(
                file.path("scenario"),
                () -> versionOf(file).contains(" on JDK ") ? RuntimeRevision.FIRST : LAST_UNSTORED);
    }

    static void stateInBaseline(ObjectNode file) {
        state(file, () -> impliedBy(versionOf(file)));
    }

    static void stateInExploration(ObjectNode file) {
        state(file.at("/subject/scenario"), () -> impliedBy(versionOf(file)));
    }

    /** Merged shards have the version of the release that ran them, and the columns of the one that merged them. */
    static void stateInSweep(ObjectNode file, Supplier<List<String>> columns) {
        state(file, () -> Math.min(impliedBy(versionOf(file)), ofColumns(columns.get())));
    }

    /** The scenario or a parameter of such a sweep selected the behaviour of its rows. In later ones, it only records an origin. */
    static void stateSelected(ObjectNode sweep) {
        int ofRelease = sweep.path(ScenarioTree.REVISION).asInt(0);
        SortedSet<Integer> selected = new TreeSet<>();
        for (JsonNode axis : sweep.path("axes")) {
            if (JsonNodes.text(axis.path("path")).equals(ScenarioTree.REVISION)) {
                axis.path("values").forEach(value -> selected.add(value.asInt(ofRelease)));
            }
        }
        if (selected.isEmpty()) {
            selected.add(sweep.path("scenario").path(ScenarioTree.REVISION).asInt(ofRelease));
        }
        if (!selected.equals(Set.of(ofRelease))) {
            selected.forEach(sweep.putArray("selectedRevisions")::add);
        }
    }

    /** Recognizes a release by the first column that it added to those of the first release. */
    private static int ofColumns(List<String> columns) {
        if (columns.isEmpty()) {
            return LAST_IMPLIED;
        }
        int added = columns.indexOf("peakRecoverySeconds") + 1;
        return switch (added < columns.size() ? columns.get(added) : "") {
            case "retryAmplification" -> LAST_IMPLIED;
            case "controllerOptionChanges" -> LAST_UNSTORED;
            default -> RuntimeRevision.FIRST;
        };
    }

    private static void state(JsonNode parent, IntSupplier revision) {
        if (parent instanceof ObjectNode fields && !fields.hasNonNull(ScenarioTree.REVISION)) {
            fields.put(ScenarioTree.REVISION, revision.getAsInt());
        }
    }

    private static String versionOf(JsonNode file) {
        return JsonNodes.text(file.path("lockstepVersion"));
    }
}
