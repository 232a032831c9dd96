package dev.lockstep.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.protocol.ByzantineBehaviour;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects what the behaviours of one node send, and reports the differences to the {@link DeviationListener}, if any. */
final class Alterations {

    private final Compromises compromises;
    private final TreeMap<Integer, List<Message>> byReceiver = new TreeMap<>();
    private @Nullable ByzantineBehaviour author;

    Alterations(Compromises compromises) {
        this.compromises = compromises;
    }

    boolean isRecording() {
        return compromises.listener() != null;
    }

    void madeBy(ByzantineBehaviour behaviour) {
        if (author == null) {
            author = behaviour;
        }
    }

    void sent(int to, Message message) {
        if (isRecording()) {
            byReceiver.computeIfAbsent(to, first -> new ArrayList<>()).add(message);
        }
    }

    /** Reports what was sent instead of a message of the correct code. */
    void report(int node, int to, Message original) {
        DeviationListener listener = compromises.listener();
        if (listener != null) {
            List<Message> sent = byReceiver.remove(to);
            if (author != null && !List.of(original).equals(sent)) {
                listener.altered(node, author.name(), to, original, sent == null ? List.of() : sent);
            }
            report(node);
        }
    }

    /** Reports the messages that replace none. */
    void report(int node) {
        DeviationListener listener = compromises.listener();
        ByzantineBehaviour behaviour = author;
        if (listener != null && behaviour != null) {
            byReceiver.forEach((to, sent) -> listener.altered(node, behaviour.name(), to, null, sent));
        }
        byReceiver.clear();
        author = null;
    }
}
