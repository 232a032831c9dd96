package dev.lockstep.explore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Changes one fault of a scenario; its seed is another one anyway. */
final class ChangedFault {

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
