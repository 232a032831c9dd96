package dev.lockstep.network;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.DropReason;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.node.Message;
import dev.lockstep.node.SocketMessage;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The active rules that drop or delay messages by type or by round. Their delays add up, and each rule uses independent random
 * numbers.
 */
@LookupOnly("rules are found by message type")
final class MessageFilters {

    private static final long SELECTION_PURPOSE = ContentHash.hash("fault.messages.share");
    private static final long DELAY_PURPOSE = ContentHash.hash("fault.messages.delay");

    private final int nodes;
    private final Map<String, RuleIndex<Active>> byType = new HashMap<>();
    private final RuleIndex<Active> byRound;

    private record Active(
            LinkRule.Filter rule,
            ActiveRule activation,
            @Nullable Distribution delayNanos) {}

    MessageFilters(int nodes) {
        this.nodes = nodes;
        this.byRound = new RuleIndex<>(nodes);
    }

    void add(LinkRule.Filter rule, ActiveRule activation) {
        DurationDistribution delay = rule.delay();
        indexOf(rule).add(activation, new Active(rule, activation, delay == null ? null : delay.nanos()));
    }

    void remove(LinkRule.Filter rule, ActiveRule activation) {
        indexOf(rule).remove(activation);
    }

    private RuleIndex<Active> indexOf(LinkRule.Filter rule) {
        return rule.type() == null ? byRound : byType.computeIfAbsent(rule.type(), type -> new RuleIndex<>(nodes));
    }

    void pass(Flight flight, Message message, String type) {
        splitByRound(flight, message);
        RuleIndex<Active> active = byType.get(type);
        if (active == null) {
            return;
        }
        int position = active.first(flight);
        while (position != RuleIndex.NONE && flight.dropped() == null) {
            apply(active.get(position), flight);
            position = active.next(flight, position);
        }
    }

    /** All rules have the same sides, so the oldest decides. A stream would never recover from a missing segment. */
    private void splitByRound(Flight flight, Message message) {
        int position = byRound.first(flight);
        if (position == RuleIndex.NONE || flight.dropped() != null || message instanceof SocketMessage) {
            return;
        }
        Active filter = byRound.get(position);
        if (!flight.partitionOf(message, Objects.requireNonNull(filter.rule.rounds()))
                .connects(flight.from(), flight.to())) {
            filter.activation.markApplied();
            flight.drop(DropReason.PARTITION);
        }
    }

    private static void apply(Active filter, Flight flight) {
        LinkRule.Filter rule = filter.rule;
        if (Draws.happens(flight.draw(Mix.mix(SELECTION_PURPOSE, rule.identity())), rule.share())) {
            filter.activation.markApplied();
            if (filter.delayNanos == null) {
                flight.drop(DropReason.LOSS);
            } else {
                flight.delay(
                        DelaySampler.nanos(filter.delayNanos, flight.draw(Mix.mix(DELAY_PURPOSE, rule.identity()))));
            }
        }
    }
}
