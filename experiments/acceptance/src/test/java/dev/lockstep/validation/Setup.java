package dev.lockstep.validation;

import java.time.Duration;

/**
 * The cluster and load of a measurement, which the real run and the simulation share.
 *
 * @param profile Serf's timing profile, {@code lan} or {@code wan}
 * @param rate mean operations per second, with Poisson arrivals
 */
record Setup(
        int members,
        int rttMillis,
        int heartbeatMillis,
        int electionTimeoutMillis,
        boolean preVote,
        String profile,
        int rate) {

    Setup {
        require(members >= 3 && members <= 64, "members=" + members + " must be from 3 to 64");
        require(rttMillis >= 1, "rtt=" + rttMillis + " must be at least 1 ms");
        require(heartbeatMillis >= 1, "heartbeat-interval=" + heartbeatMillis + " must be at least 1 ms");
        require(
                electionTimeoutMillis >= 5L * heartbeatMillis,
                "election-timeout=" + electionTimeoutMillis + " must be at least 5 heartbeat intervals");
        require("lan".equals(profile) || "wan".equals(profile), "profile=" + profile + " must be lan or wan");
        require(rate >= 1, "rate=" + rate + " must be at least 1 per second");
    }

    Duration oneWayDelay() {
        return Duration.ofMillis(rttMillis).dividedBy(2);
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
