package dev.lockstep.scenario.defaults;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The mix of a loop that sets none: the usual one, with only the operations that the protocol supports. */
public final class DefaultMix {
    private static final String FIELD = "operations";
    private static final OperationMix USUAL = OperationMix.defaults();

    private DefaultMix() {}

    static OperationMix of(Protocol<?> protocol, Record options) {
        if (!protocol.defaultOptions().getClass().isInstance(options)) {
            return USUAL;
        }
        OpenLoop load = OpenLoop.defaults();
        return ((OpenLoop) OperationKinds.restrict(load, OperationKinds.supported(protocol, options, load)))
                .operations();
    }

    /** Completes a workload that was built in Java. */
    static Workload applyTo(Workload workload, OperationMix mix) {
        return mix.equals(USUAL) ? workload : Workloads.withDefaultMix(workload, mix);
    }

    /** Adds the fields of the mix that a written workload omits. Malformed parts are left for the binding to report. */
    public static void fillIn(JsonNode workload, Protocol<?> protocol, Record options) {
        OperationMix mix = of(protocol, options);
        if (mix.equals(USUAL)) {
            return;
        }
        for (String kind : List.of("openLoop", "closedLoop")) {
            for (JsonNode loop : workload.findValues(kind)) {
                if (loop instanceof ObjectNode fields) {
                    fields.putIfAbsent(FIELD, fields.objectNode());
                    if (fields.get(FIELD) instanceof ObjectNode written) {
                        written.putIfAbsent("readShare", written.numberNode(mix.readShare()));
                        written.putIfAbsent("writes", LockstepMapper.json().toTree(mix.writes()));
                    }
                }
            }
        }
    }

    /** Returns whether the kinds of operations in these scenarios depend on the protocol. */
    static boolean differsAmong(List<? extends LoadSetup> scenarios) {
        return scenarios.stream()
                        .collect(Collectors.groupingBy(
                                LoadSetup::protocol,
                                TreeMap::new,
                                Collectors.mapping(
                                        scenario -> OperationKinds.usedBy(scenario.workload()),
                                        Collectors.toCollection(LinkedHashSet::new))))
                        .values()
                        .stream()
                        .distinct()
                        .count()
                > 1;
    }
}
