package dev.lockstep.scorecard;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.cluster.Quorum;
import dev.lockstep.scenario.Capabilities;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.defaults.ClusterSizes;
import dev.lockstep.scenario.results.UnavailableAttacks;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column of the scorecard.
 *
 * @param scenario the environment with this protocol, its options and its number of nodes, and without faults
 */
public record Contender(Scenario scenario) {

    private static final int MAX_NODES_PER_FAULT = 10;

    public String name() {
        return scenario.name();
    }

    /**
     * Returns the number of crashed replicas with which the protocol still serves clients, or empty if it declares no
     * quorum.
     */
    public OptionalInt toleratedCrashes() {
        Quorum quorum = scenario.deployment().newQuorum();
        return quorum.size() == 0 ? OptionalInt.empty() : OptionalInt.of(quorum.toleratedCrashes());
    }

    public int toleratedByzantine() {
        return scenario.deployment().survivedByzantine();
    }

    /** Returns the role that faults target, or null if they hit an arbitrary replica. */
    public @Nullable String leaderRole() {
        return scenario.deployment().roles().leaderRole();
    }

    Capabilities capabilities() {
        return scenario.deployment().capabilities();
    }

    public boolean isLinearizable() {
        return scenario.checksLinearizability();
    }

    /** Returns whether a replica may answer by itself, and pass a write on later. */
    boolean replicatesInBackground() {
        return !isLinearizable()
                && scenario.deployment().newQuorum().size() <= 1
                && !capabilities().poolsConnections();
    }

    Contender withoutLinearizability() {
        return new Contender(scenario.toBuilder()
                .checks(scenario.checks().withoutLinearizability())
                .build());
    }

    /** Returns the checks to run, including linearizability if it is claimed or presumed. */
    Checks checks() {
        return isLinearizable() ? Checks.defaults().withLinearizability() : scenario.checks();
    }

    /** Returns what weakens the comparison of a Byzantine fault-tolerant protocol at its own size and at these. */
    List<String> notes(List<Integer> scalingSizes) {
        ClusterSizes sizes = ClusterSizes.of(scenario);
        List<String> notes = new ArrayList<>();
        Stream.concat(Stream.of(scenario.nodes()), scalingSizes.stream())
                .filter(sizes::isTooSmallForByzantine)
                .forEach(size -> notes.add(name() + " tolerates no Byzantine replica with "
                        + NumberFormats.counted(size, "node") + "; it needs " + sizes.atLeast(size)));
        if (new UnavailableAttacks(scenario).lacksSchema()) {
            notes.add(
                    name() + " has no MessageSchema, so its Byzantine leader forges at most the results in its replies"
                            + UnavailableAttacks.MANUAL);
        }
        return notes;
    }

    /**
     * Returns the smallest cluster of a protocol that tolerates the given number of faults. These are Byzantine faults
     * if the protocol tolerates any, and crashes otherwise.
     */
    static Contender tolerating(int faults, ScenarioEditor protocol) {
        String name = protocol.toScenario().name();
        String obstacle = "its quorum is too large";
        int min = ClusterSizes.of(protocol.toScenario()).atLeast(faults + 1);
        for (int nodes = min; nodes < min + MAX_NODES_PER_FAULT * (faults + 1); nodes++) {
            try {
                Contender contender = new Contender(protocol.nodes(nodes).build());
                OptionalInt tolerated = contender.toleratedCrashes();
                if (tolerated.isEmpty()) {
                    obstacle = "it does not declare Protocol.quorum";
                    break;
                }
                int byzantine = contender.toleratedByzantine();
                if (tolerated.getAsInt() >= faults && (byzantine == 0 || byzantine >= faults)) {
                    return contender;
                }
            } catch (IllegalArgumentException rejectedSize) {
                obstacle = rejectedSize.getMessage();
            }
        }
        throw new InvalidInputException(
                "no cluster of " + name + " is known to tolerate " + NumberFormats.counted(faults, "fault") + ": "
                        + obstacle + "; compare at an equal number of nodes instead");
    }
}
