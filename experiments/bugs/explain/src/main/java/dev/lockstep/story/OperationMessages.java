package dev.lockstep.story;

import dev.lockstep.node.Message;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Traces an operation through the messages that its invocation caused. This needs no events from the protocol. */
final class OperationMessages {

    private final LoggedOperation operation;
    private final Recording recording;

    /** The invocation and its descendants, by event number. */
    private final TreeMap<Long, Dispatch> caused = new TreeMap<>();

    OperationMessages(LoggedOperation operation, Recording recording, List<Dispatch> dispatches, long untilNanos) {
        this.operation = operation;
        this.recording = recording;
        for (Dispatch dispatch : dispatches) {
            if (dispatch.timeNanos() > untilNanos) {
                break;
            }
            boolean isInvocation =
                    dispatch.content() instanceof Invoke invoke && invoke.operationId() == operation.id();
            if (isInvocation || (dispatch.kind() == Dispatch.Kind.MESSAGE && caused.containsKey(dispatch.cause()))) {
                caused.put(dispatch.event(), dispatch);
            }
        }
    }

    /** Returns the event numbers in ascending order. */
    List<Long> events() {
        return List.copyOf(caused.keySet());
    }

    /**
     * Returns a sentence for each event in which the client sent requests: which nodes received them and when, and
     * which did not.
     */
    List<Sentence> requests() {
        Map<Long, List<Dispatch>> byCause = new TreeMap<>();
        for (Dispatch dispatch : caused.values()) {
            if (dispatch.from() == operation.client() && dispatch.node() != operation.client()) {
                byCause.computeIfAbsent(dispatch.cause(), cause -> new ArrayList<>())
                        .add(dispatch);
            }
        }
        return caused.values().stream()
                .filter(sending -> byCause.containsKey(sending.event()))
                .map(sending -> request(sending, byCause.getOrDefault(sending.event(), List.of())))
                .toList();
    }

    private Sentence request(Dispatch sending, List<Dispatch> deliveries) {
        EventFormatter formatter = recording.formatter();
        String kind = ((Message) deliveries.get(0).content()).kindName();
        List<String> reached = deliveries.stream()
                .map(delivery -> formatter.name(delivery.node())
                        + String.format(
                                Locale.ROOT, " after %.1f ms", (delivery.timeNanos() - sending.timeNanos()) / 1e6))
                .toList();
        List<String> missed = recording.recorder().losses().stream()
                .filter(loss -> loss.from() == operation.client()
                        && loss.sentNanos() == sending.timeNanos()
                        && loss.name().equals(kind))
                .map(loss -> formatter.name(loss.to()))
                .distinct()
                .toList();
        return new Sentence(
                sending.event(),
                sending.timeNanos(),
                operation.client(),
                formatter.name(operation.client()) + " sends " + kind + " for operation " + operation.id()
                        + ", which reaches " + String.join(", ", reached)
                        + (missed.isEmpty() ? "" : "; lost on the way to " + String.join(", ", missed)));
    }
}
