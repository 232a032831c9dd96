package dev.lockstep.scenario;

import dev.lockstep.data.LockstepMapper;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a run on real threads did with the digests, MACs and signatures that its nodes charged.
 *
 * @see Machinery#withCryptography
 * @see RealResult#cryptography
 */
public enum CryptographyUse {
    /** No node charged any during the measurement. */
    NONE,
    /** They were only counted, so the measurements lack their cost. */
    OMITTED,
    /** They were executed with the JDK's algorithms. */
    EXECUTED;

    private static final String NO_COSTS = "{digest: 0s, makeMac: 0s, checkMac: 0s, sign: 0s, checkSignature: 0s}";

    /**
     * Returns the scenario to simulate for a comparison with the run. If the run omitted cryptography, it is free on every
     * replica; otherwise the scenario is unchanged.
     */
    public Scenario comparable(Scenario scenario) {
        if (this != OMITTED) {
            return scenario;
        }
        ObjectNode free = (ObjectNode) LockstepMapper.yaml().readTree(NO_COSTS);
        ScenarioEditor builder = scenario.edit().costs(LockstepMapper.yaml().readOver(scenario.costs(), NO_COSTS));
        List<NodeOverride> overrides = scenario.overrides();
        if (overrides != null) {
            builder.overrides(
                    overrides.stream().map(each -> withCosts(each, free)).toList());
        }
        return builder.build();
    }

    private static NodeOverride withCosts(NodeOverride override, ObjectNode changes) {
        ObjectNode costs = override.costs();
        if (costs == null) {
            return override;
        }
        ObjectNode changed = costs.deepCopy().setAll(changes);
        return new NodeOverride(
                override.nodes(),
                override.from(),
                override.options(),
                changed,
                override.disk(),
                override.live(),
                override.memory(),
                override.bandwidth());
    }
}
