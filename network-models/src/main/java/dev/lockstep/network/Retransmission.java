package dev.lockstep.network;

import dev.lockstep.data.Quantities;
import java.time.Duration;

/**
 * Loss recovery settings for in-order links. When a later message is acknowledged, the sender retransmits missing
 * messages immediately. Otherwise it waits for the retransmission timeout (RTO), which is the pair's mean round-trip
 * time plus {@code margin}. The RTO doubles on each expiry, up to {@code longest}, until a message is delivered (RFC
 * 6298, sections 2.3 and 5.5). After an outage, messages can therefore remain delayed for about as long as the outage
 * lasted.
 *
 * @param margin what the RTO adds to the round trip, instead of the term {@code K * RTTVAR} of RFC 6298; positive
 * @param longest the maximum RTO; at least {@code margin}
 * @param attempts the number of timeout retransmissions after which the connection breaks and its in-flight messages
 *     are dropped; from 0 to 30. With 0 there is no retransmission, and lost or partitioned messages are dropped
 *     individually
 */
public record Retransmission(Duration margin, Duration longest, int attempts) {

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public Retransmission {
        Quantities.requirePositive("margin", margin);
        Quantities.requireAtLeast("longest", longest, "margin", margin);
        if (attempts < 0 || attempts > 30) {
            throw new IllegalArgumentException("attempts=" + attempts + " must be between 0 and 30");
        }
    }

    /**
     * Returns the defaults: a margin of 200 ms (Linux's lower bound on the variance term), a maximum RTO of 60 s (RFC
     * 6298, section 2.5), and 6 attempts. These take a few tens of seconds, after which applications typically abandon
     * a connection.
     */
    public static Retransmission defaults() {
        return new Retransmission(Duration.ofMillis(200), Duration.ofSeconds(60), 6);
    }
}
