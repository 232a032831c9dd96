package dev.lockstep.report;

import dev.lockstep.host.CostModel;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.TypicalCosts;
import java.util.List;
import java.util.stream.Stream;

/** What the default CPU costs model, and the measured error of an absolute capacity that rests on them. */
final class DefaultCostsNote {

    /** The figures are from validation-capacity.md, and the sizing guide quotes this. With its prefix, it must fit one line of the scorecard. */
    static final String TEXT =
            "assumes 5us of CPU per message: typically 6.7 times etcd's throughput, up to 38; see calibrate";

    private DefaultCostsNote() {}

    /** Returns the note if a scenario has the default costs per message and operation, and otherwise nothing. */
    static List<String> of(Stream<Scenario> scenarios) {
        return scenarios.map(Scenario::costs).anyMatch(DefaultCostsNote::isDefault) ? List.of(TEXT) : List.of();
    }

    /** Like {@link #of}, as lines to print. */
    static List<String> lines(Stream<Scenario> scenarios) {
        return of(scenarios).stream().map(note -> NoteText.PREFIX + note).toList();
    }

    private static boolean isDefault(CostModel costs) {
        return costs.receiveMessage().equals(TypicalCosts.SERVER.receiveMessage())
                && costs.sendMessage().equals(TypicalCosts.SERVER.sendMessage())
                && costs.apply().equals(TypicalCosts.SERVER.apply())
                && costs.handle() == null;
    }
}
