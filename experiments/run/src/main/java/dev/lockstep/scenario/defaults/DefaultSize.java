package dev.lockstep.scenario.defaults;

import tools.jackson.databind.JsonNode;

/**
 * The numbers of replicas and clients of a scenario that sets none.
 *
 * @param groups any number; the scenario rejects an invalid one
 */
public record DefaultSize(int groups) {
    public static final String NODES = "nodes";
    public static final String CLIENTS = "clients";

    /** Five replicas tolerate two crashes. */
    public static final int REPLICAS = 5;

    /** One client per replica, so that each region has one. */
    public static final int MIN_CLIENTS = 5;

    private static final int MAX_NODES = 1_000_000;

    public static DefaultSize of(JsonNode fields) {
        return new DefaultSize(fields.path("groups").asInt(1));
    }

    /** Returns the replicas of all groups, given the fewest that the protocol needs in one. */
    public int nodes(int fewestReplicas) {
        return Math.min(Math.max(REPLICAS, fewestReplicas), MAX_NODES / divisor()) * divisor();
    }

    public int clients() {
        return Math.ceilDiv(MIN_CLIENTS, divisor()) * divisor();
    }

    /** Returns the number of groups that the size fits. */
    public int divisor() {
        return groups > 1 && groups <= MAX_NODES ? groups : 1;
    }
}
