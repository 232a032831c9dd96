package dev.lockstep.bottleneck;

import dev.lockstep.protocol.Tunable;
import dev.lockstep.tuning.Parameter;
import java.util.ArrayList;
import java.util.List;

/** Builds proposals that raise or lower the tunable options of a protocol. */
final class TunableChanges {

    private static final String OPTIONS = "options.";

    private TunableChanges() {}

    /**
     * Returns proposals that raise each option with the given limit. For a list of choices, the values before the
     * current one count as higher.
     */
    static List<Proposal> up(ObservedRuns observed, Tunable.Limit limit) {
        List<Proposal> proposals = new ArrayList<>();
        for (Tunable tunable : observed.tunables(limit)) {
            parameter(observed, tunable).raised().forEach(change -> proposals.add(Proposal.change(change)));
        }
        return proposals;
    }

    /** Returns proposals that lower each option with the given limit. */
    static List<Proposal> down(ObservedRuns observed, Tunable.Limit limit) {
        List<Proposal> proposals = new ArrayList<>();
        for (Tunable tunable : observed.tunables(limit)) {
            parameter(observed, tunable).lowered().forEach(change -> proposals.add(Proposal.change(change)));
        }
        return proposals;
    }

    /** Returns assignments that raise all given options by about the same factor. */
    static List<String> allUp(ObservedRuns observed, List<Tunable> tunables) {
        List<String> assignments = new ArrayList<>();
        for (Tunable tunable : tunables) {
            parameter(observed, tunable).raised().stream().findFirst().ifPresent(assignments::add);
        }
        return assignments;
    }

    /** Returns the current setting of an option as {@code option=value}. */
    static String value(ObservedRuns observed, Tunable tunable) {
        return tunable.option() + "=" + parameter(observed, tunable).start();
    }

    static Parameter parameter(ObservedRuns observed, Tunable tunable) {
        return Parameter.parse(OPTIONS + tunable.option() + "=" + tunable.values(), observed.scenario());
    }
}
