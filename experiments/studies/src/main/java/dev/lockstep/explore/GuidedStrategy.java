package dev.lockstep.explore;

import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.FaultModel;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Goes on from runs that came into states of the protocol which none before had been in: runs them again with another seed
 * and a fault more, less or at another time. What is new comes from another strategy.
 */
final class GuidedStrategy implements Strategy {

    private static final double NEW = 0.4;
    /** Older ones have been gone on from often enough. */
    private static final int MOST_KEPT = 256;

    private final Strategy source;
    private final List<Scenario> kept = new ArrayList<>();
    private final Set<Long> seen = new HashSet<>();

    GuidedStrategy(Strategy source) {
        this.source = source;
    }

    @Override
    public Scenario scenario(long seed) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "guided", 0);
        if (kept.isEmpty() || draw.happens("new", NEW)) {
            return source.scenario(seed);
        }
        Scenario parent = draw.oneOf("from", kept);
        Scenario changed = new ChangedFault(draw).of(parent);
        return new FaultModel(parent).admits(changed) ? changed : parent;
    }

    @Override
    public void learn(Tried tried) {
        if (seen.addAll(tried.states())) {
            if (kept.size() == MOST_KEPT) {
                kept.remove(0);
            }
            kept.add(tried.resolved());
        }
    }
}
