package dev.lockstep.workload;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.Shorthand;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of workloads, each in its own time window. Operations in flight at the end of a phase continue into the
 * next.
 *
 * @param phases the workloads in time order. Each except the last must have a {@code stop}, and none may start before
 *     its predecessor stops. Phases cannot be nested
 */
@Shorthand
public record Phases(List<Workload> phases) implements Workload {

    /** Validates that the windows are in order and do not overlap. */
    public Phases {
        phases = List.copyOf(phases);
        Quantities.requireNotEmpty("phases", phases);
        for (int i = 0; i < phases.size(); i++) {
            if (phases.get(i) instanceof Phases) {
                throw new IllegalArgumentException("phases[" + i + "] must not contain nested phases");
            }
            if (phases.get(i) instanceof Renewals) {
                throw new IllegalArgumentException(
                        "phases[" + i + "] must not be renewals; put the phases in renewals.load");
            }
            if (i > 0) {
                Workload before = phases.get(i - 1);
                requireAfter(i, before instanceof Script script ? script.last() : before.stop(), phases.get(i));
            }
        }
    }

    @Override
    public Duration start() {
        return phases.get(0).start();
    }

    @Internal
    @Override
    public boolean awaitsCluster() {
        return phases.get(0).awaitsCluster();
    }

    @Override
    public @Nullable Duration stop() {
        return phases.getLast().stop();
    }

    @Override
    public boolean isOpen() {
        return phases.stream().allMatch(Workload::isOpen);
    }

    @Override
    public void requireGroups(int groups) {
        phases.forEach(phase -> phase.requireGroups(groups));
    }

    @Override
    public void requireClients(int clients) {
        phases.forEach(phase -> phase.requireClients(clients));
    }

    @Override
    public void requireWithin(Duration runTime) {
        phases.forEach(phase -> phase.requireWithin(runTime));
    }

    @Override
    public List<String> notes(Duration runTime) {
        List<String> notes = new ArrayList<>();
        for (int i = 0; i < phases.size(); i++) {
            Workload phase = phases.get(i);
            notes.addAll(phase.notes(runTime));
            if (phase.start().compareTo(runTime) >= 0) {
                notes.add("phases[" + i + "] does not run: it starts at " + DurationText.format(phase.start())
                        + ", and the run ends at " + DurationText.format(runTime));
            }
        }
        return notes;
    }

    private static void requireAfter(int phase, @Nullable Duration stop, Workload next) {
        if (stop == null) {
            throw new IllegalArgumentException(
                    "phases[" + (phase - 1) + "].stop is missing, must be a time: another phase follows");
        }
        if (next.start().compareTo(stop) < 0) {
            String problem = next.awaitsCluster()
                    ? " is missing, must be a time that is not"
                    : "=" + DurationText.format(next.start()) + " must not be";
            throw new IllegalArgumentException("phases[" + phase + "].start" + problem
                    + " before the previous phase stops, " + DurationText.format(stop));
        }
    }
}
