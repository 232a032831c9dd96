package dev.lockstep.explore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.FaultModel;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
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

    /** Changes one fault of a scenario; its seed is another one anyway. */
    private static final class ChangedFault {

        private final KeyedDraw draw;

        ChangedFault(KeyedDraw draw) {
            this.draw = draw;
        }

        /** The scenario, maybe with a fault that is left out, comes at another time, or comes once more. */
        Scenario of(Scenario scenario) {
            List<Fault> faults = new ArrayList<>(scenario.faults().faults());
            List<Fault> free = faults.stream().filter(ChangedFault::isFree).toList();
            Duration end = faults.stream()
                    .filter(fault -> fault instanceof Fault.Heal)
                    .map(Fault::at)
                    .min(Duration::compareTo)
                    .orElse(Duration.ZERO);
            if (free.isEmpty() || end.toMillis() < 1) {
                return scenario;
            }
            Fault fault = draw.oneOf("fault", free);
            switch ((int) draw.below("change", 4)) {
                case 0 -> faults.remove(fault);
                case 1 -> faults.set(faults.indexOf(fault), moved(fault, end));
                case 2 -> faults.add(0, moved(fault, end));
                default -> {
                    return scenario;
                }
            }
            return scenario.toBuilder().faults(new FaultPlan(faults)).build();
        }

        private static boolean isFree(Fault fault) {
            return FaultType.of(fault).exploration() == FaultType.Exploration.MUTATED;
        }

        private Fault moved(Fault fault, Duration end) {
            JsonNode tree = LockstepMapper.json().toTree(fault);
            Duration at = Duration.ofMillis(draw.below("at", end.toMillis()));
            ((ObjectNode) tree.elements().next()).put("at", DurationText.format(at));
            return LockstepMapper.json().bind(tree, Fault.class);
        }
    }
}
