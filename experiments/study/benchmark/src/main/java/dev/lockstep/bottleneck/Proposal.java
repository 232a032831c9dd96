package dev.lockstep.bottleneck;

import java.util.List;

/**
 * A change that would relieve a bottleneck.
 *
 * @param text a short description
 * @param assignments the change in {@code --set} syntax
 * @param isWhatIf whether it changes the environment instead of the protocol's configuration; a what-if shows how much
 *     a resource limits the system, but not how to use it better
 */
public record Proposal(String text, List<String> assignments, boolean isWhatIf) {

    public Proposal {
        assignments = List.copyOf(assignments);
    }

    /** Creates a configuration change that the user can apply. */
    static Proposal change(String... assignments) {
        return new Proposal(String.join(" ", assignments), List.of(assignments), false);
    }

    /** Creates a hypothetical change to the environment. */
    static Proposal whatIf(String text, String... assignments) {
        return new Proposal(text, List.of(assignments), true);
    }
}
