package dev.lockstep.results;

import com.google.common.collect.ImmutableSet;
import dev.lockstep.scenario.CheckSummary;

/**
 * The built-in checks of events that a run need not have, such as repeated view changes. A summary only counts those that had nothing to
 * examine. It names any other check, whose idleness may be a mistake in the scenario or the user's code.
 */
final class IdleChecks {

    private static final ImmutableSet<String> NAMES = ImmutableSet.of(
            // Raft
            "actions-end",
            "quiescence-is-watched",
            "steady-leadership",
            // PBFT
            "participants-keep-up",
            "patience-doubles",
            "reads-are-up-to-date",
            "recoveries-end",
            "replicas-catch-up",
            // anti-entropy
            "deletions-hold",
            "keeps-synced-data",
            "newest-write-wins",
            "replicas-become-equal",
            "requests-end",
            "right-values",
            "versions-advance",
            // rumors and broadcast
            "delivers-what-was-published",
            "everybody-hears",
            "interest-ends",
            "links-are-mutual",
            "no-dead-neighbours",
            "no-duplicate-delivery",
            "reaches-neighbours",
            // SWIM
            "departures-are-seen",
            "joins-complete",
            "leaves-complete",
            "news-spreads",
            "no-unfounded-death",
            "own-incarnation",
            "precedence",
            "suspicion-timeout",
            "suspicions-end",
            "user-events-spread",
            // the kits
            "nothing-goes-back",
            "same-snapshots-everywhere");

    private IdleChecks() {}

    /** Returns whether this is such a check, and was idle in some run. One that does not apply has no unit. */
    static boolean includes(CheckSummary.Total check) {
        return check.runs().notRun() > 0 && !check.unit().isEmpty() && NAMES.contains(check.name());
    }
}
