package dev.lockstep.cluster;

import dev.lockstep.data.Suggestions;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.kernel.Arrival;
import dev.lockstep.protocol.TypeNames;
import dev.lockstep.scenario.syntax.ProtocolTypes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiConsumer;

/** The hold and drop rules of a cluster, and the messages that they hold. */
final class MessageRules {

    private final BiConsumer<String, Runnable> perform;
    private final List<MessageRule> all = new ArrayList<>();
    private final List<MessageRule> active = new ArrayList<>();
    private final Set<Arrival> held = new LinkedHashSet<>();
    private final TypeNames kinds = new TypeNames();

    /**
     * Creates an empty rule set. Rule changes are simulation events: {@code perform} runs a described action as the
     * next event.
     */
    MessageRules(BiConsumer<String, Runnable> perform) {
        this.perform = perform;
    }

    /** Applies the rules to a message that arrives, and returns whether they dropped or held it. */
    boolean intercept(Arrival arrival) {
        if (!kinds.hasOccurred(arrival.message().kindName())) {
            kinds.add(arrival.message().kindName(), Messages.payload(arrival.message()));
        }
        if (take(arrival, true)) {
            arrival.drop();
            return true;
        }
        return take(arrival, false) && held.add(arrival);
    }

    private boolean take(Arrival arrival, boolean drops) {
        boolean isTaken = false;
        for (MessageRule rule : active) {
            isTaken |= rule.drops() == drops && rule.take(arrival);
        }
        return isTaken;
    }

    MessageRule add(MessageRule rule) {
        perform.accept(rule.toString(), () -> {
            all.add(rule);
            active.add(rule);
            for (Arrival arrival : List.copyOf(held)) {
                if (rule.take(arrival) && rule.drops()) {
                    held.remove(arrival);
                    arrival.drop();
                }
            }
        });
        return rule;
    }

    /** Ends the given rules, and delivers the messages that no remaining rule holds. */
    void remove(List<MessageRule> rules) {
        if (active.removeAll(rules)) {
            deliver(held.stream()
                    .filter(arrival ->
                            active.stream().noneMatch(rule -> rule.selection().matches(arrival)))
                    .toList());
        }
    }

    void deliver(List<Arrival> arrivals) {
        if (!arrivals.isEmpty()) {
            perform.accept("release of held messages", () -> {
                for (Arrival arrival : arrivals) {
                    held.remove(arrival);
                    arrival.deliver();
                }
            });
        }
    }

    List<MessageRule> active() {
        return List.copyOf(active);
    }

    List<Arrival> held() {
        return List.copyOf(held);
    }

    List<Arrival> held(Messages selection) {
        return held.stream().filter(selection::matches).toList();
    }

    /** Returns the rules that have never matched a message. */
    List<MessageRule> unused() {
        return all.stream().filter(rule -> rule.matched() == 0).toList();
    }

    /**
     * Returns an error if a rule names an unknown kind: a misspelled name would disable the rule and let the test pass.
     */
    Optional<String> unknownKind(String protocol) {
        SortedSet<String> known = kinds.known();
        return all.stream()
                .flatMap(rule -> rule.selection().kinds().stream())
                .filter(kind ->
                        !known.contains(kind) && !ProtocolTypes.of(protocol).declares(TriggerPoint.SEND, kind))
                .findFirst()
                .map(kind -> "kind=" + kind + " must be a message kind of the protocol: "
                        + (known.isEmpty() ? "no message arrived in this run" : String.join(", ", known))
                        + ". To match a kind that this run may never send, use ofType or where"
                        + Suggestions.closest(kind, List.copyOf(known))
                                .map(one -> ". Did you mean " + one + "?")
                                .orElse(""));
    }
}
