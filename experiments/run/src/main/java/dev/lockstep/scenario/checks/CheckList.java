package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.NotEnabled;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The checks of one run in the order of its ledger, including those that do not run. */
final class CheckList {

    private final List<Invariant> all = new ArrayList<>();
    private final List<Invariant> active = new ArrayList<>();
    private final List<Invariant> ofProtocol = new ArrayList<>();
    private final List<Undecided> undecided = new ArrayList<>();

    /**
     * Adds an enabled check.
     *
     * @param obstacle why this run cannot decide it, or null
     */
    void add(Invariant check, @Nullable String obstacle) {
        if (obstacle == null) {
            all.add(check);
            active.add(check);
        } else {
            skip(check.name(), obstacle);
            addUndecided(new Undecided(check.name(), "the whole run", 0, obstacle));
        }
    }

    /** Adds an enabled check that is deferrable if the protocol's code, which it calls, is. */
    void addOfProtocol(Invariant check, @Nullable String obstacle) {
        ofProtocol.add(check);
        add(check, obstacle);
    }

    void skip(String name, String reason) {
        all.add(Invariant.notApplicable(name, reason));
    }

    /** Lists a check that the scenario does not request. */
    void skip(String name, NotEnabled why) {
        all.add(new Idle(name, why.examined(), List.of()));
    }

    /** Like {@link #skip(String, String)}, for a check that the scenario enables and that therefore has one of the {@link CheckLedger#verdicts}. */
    void skipEnabled(String name, String reason) {
        all.add(new Idle(name, Examined.nothing(reason), List.of(ProtocolEvent.class)));
    }

    private record Idle(String name, Examined examined, List<Class<? extends ProtocolEvent>> interests)
            implements Invariant {
        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {}
    }

    void addUndecided(Undecided outcome) {
        undecided.add(outcome);
    }

    /** Returns every check, with placeholders for those that do not run. */
    List<Invariant> all() {
        return List.copyOf(all);
    }

    List<Invariant> active() {
        return List.copyOf(active);
    }

    List<Invariant> ofProtocol() {
        return List.copyOf(ofProtocol);
    }

    /** Returns the undecided outcomes that no active check reports. */
    List<Undecided> undecided() {
        return List.copyOf(undecided);
    }
}
