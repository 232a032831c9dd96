package dev.lockstep.scenario.syntax;

import com.google.common.base.Suppliers;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates the type names in faults against {@link ProtocolTypes}. A misspelled name would disable its fault and let
 * the run pass.
 */
@Internal
public final class FaultTypeNames {

    private static final String TYPE = "type";

    private FaultTypeNames() {}

    /** Rejects the first unknown type with an {@link IllegalArgumentException}. */
    public static void require(String protocol, List<Fault> faults) {
        // most scenarios name no type, and need not read class files
        Supplier<ProtocolTypes> types = Suppliers.memoize(() -> ProtocolTypes.of(protocol));
        for (int i = 0; i < faults.size(); i++) {
            for (Fault fault : FaultPlan.of(faults.get(i)).flattened().toList()) {
                String type = FaultType.namedType(fault);
                if (type != null && !types.get().accepts(point(fault), type)) {
                    throw new IllegalArgumentException(
                            "faults[" + i + "]: type=" + types.get().unknown(point(fault), type));
                }
            }
        }
    }

    /**
     * Returns the plan with its unknown types marked as unchecked. The run is the same, so stored runs remain usable.
     */
    public static FaultPlan tolerating(String protocol, FaultPlan plan) {
        return new FaultPlan(
                plan.faults().stream().map(fault -> tolerating(protocol, fault)).toList());
    }

    private static Fault tolerating(String protocol, Fault fault) {
        Fault inner = fault instanceof Trigger trigger
                ? trigger.injecting(
                        tolerating(protocol, new FaultPlan(trigger.inject())).faults())
                : fault;
        String type = FaultType.namedType(fault);
        return type == null
                ? inner
                : (Fault) RecordCopy.with(
                        (Record) inner, TYPE, ProtocolTypes.of(protocol).accepted(point(fault), type));
    }

    /** Marks the unknown types in the fields of a stored scenario. */
    public static void tolerate(ObjectNode scenario) {
        JsonNode faults = scenario.path("faults");
        if (faults.findValue(TYPE) != null) {
            LockstepMapper json = LockstepMapper.json();
            try {
                FaultPlan plan = json.bind(faults, FaultPlan.class);
                scenario.set("faults", json.toTree(tolerating(JsonNodes.text(scenario.path("protocol")), plan)));
            } catch (IllegalArgumentException reportedWhenBound) {
                // the faults are not in the stored form, or the protocol is missing
            }
        }
    }

    private static TriggerPoint point(Fault fault) {
        return fault instanceof Trigger trigger ? trigger.when() : TriggerPoint.SEND;
    }
}
