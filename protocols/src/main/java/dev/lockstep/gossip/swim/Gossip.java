package dev.lockstep.gossip.swim;

import dev.lockstep.protocol.OptionChecks;
import java.time.Duration;

/**
 * Options for dedicated gossip messages, as in HashiCorp's memberlist. They carry only updates, which decouples the
 * speed of dissemination from the probe rate. They count toward an update's retransmit limit, and a member with nothing
 * queued sends none.
 *
 * @param interval the time between a member's gossip rounds; zero disables dedicated gossip, so that updates are only
 *     piggybacked on probes, as in the paper
 * @param fanout the number of members to gossip to per round; at least 1
 * @param toTheDead how long members keep gossiping to a dead member, so that it can refute its death
 */
public record Gossip(Duration interval, int fanout, Duration toTheDead) {

    /** memberlist's LAN defaults: every 200 ms to three members, and to dead members for 30 s. */
    public static final Gossip MEMBERLIST = new Gossip(Duration.ofMillis(200), 3, Duration.ofSeconds(30));

    /** No dedicated gossip, as in the SWIM paper. */
    public static final Gossip NONE = new Gossip(Duration.ZERO, MEMBERLIST.fanout, MEMBERLIST.toTheDead);

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public Gossip {
        OptionChecks.requireNotNegative("interval", interval);
        OptionChecks.requireAtLeast("fanout", fanout, 1);
        OptionChecks.requireNotNegative("toTheDead", toTheDead);
    }
}
