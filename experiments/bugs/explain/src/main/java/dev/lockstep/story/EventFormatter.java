package dev.lockstep.story;

import dev.lockstep.control.Decision;
import dev.lockstep.data.DurationText;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.hosting.AssertionEvent;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.SocketMessage;
import dev.lockstep.node.ThreadDelay;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Telling;
import dev.lockstep.protocol.Telling.Weight;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.state.ContentText;
import dev.lockstep.state.Digests;
import dev.lockstep.state.Parts;
import dev.lockstep.trace.Dispatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Describes observed events in English: lifecycle, fault, client and administration events, and the protocol's own. */
final class EventFormatter {

    private static final int MAX_VALUE_LENGTH = 80;

    private final Narrator narrator;
    private final Cluster cluster;
    private final Digests digests;
    private final DeviationText deviations;
    private final LongPredicate isRead;

    /** Creates a formatter; {@code isRead} says of an operation's id whether it is known to be a read. */
    EventFormatter(Scenario scenario, Digests digests, DeviationLog log, LongPredicate isRead) {
        this.isRead = isRead;
        this.digests = digests;
        this.narrator = Protocols.named(scenario.protocol()).narrator();
        this.cluster = scenario.cluster();
        this.deviations = new DeviationText(log, cluster, digests);
    }

    DeviationText deviations() {
        return deviations;
    }

    /** Returns the description and importance of an event. */
    Description describe(ObservedEvent observed) {
        ProtocolEvent event = observed.payload();
        if (event instanceof NodeLifecycle life) {
            return Description.of(lifecycle(life));
        } else if (event instanceof FaultEvent fault) {
            return fault(fault);
        } else if (event instanceof ClientEvent client) {
            return new Description(Weight.STEP, client(client), true);
        } else if (event instanceof AdministrationEvent administration) {
            return new Description(Weight.TURN, administration(administration), true);
        } else if (event instanceof Decision decision) {
            return new Description(
                    Weight.TURN, "controller " + decision.controller() + ": " + decision.changes(), true);
        }
        if (event instanceof LogLine line) {
            return Description.of(Telling.step("logs " + LibraryLog.text(line)));
        } else if (event instanceof ApplicationEvent) {
            return Description.of(Telling.turn("emits " + event));
        } else if (event instanceof ThreadDelay.ThreadHeld held) {
            return new Description(
                    Weight.DETAIL,
                    "holds thread " + held.thread() + " for "
                            + DurationText.format(Duration.ofNanos(held.delayNanos())),
                    true);
        } else if (event instanceof AssertionEvent assertion) {
            return new Description(Weight.DETAIL, assertion.toString(), true);
        }
        Telling narration = narrator.tell(observed.node(), event);
        return narration == null ? new Description(null, generic(event), true) : Description.of(narration);
    }

    /**
     * The description of an event.
     *
     * @param weight its importance, or null if the protocol does not specify one
     * @param needsSubject whether the node's name must precede the clause as its subject
     */
    record Description(@Nullable Weight weight, String clause, boolean needsSubject) {

        static Description of(Telling narration) {
            return new Description(
                    narration.weight(), ContentText.truncated(narration.clause(), ContentText.MAX_LENGTH), true);
        }
    }

    /** Returns the display name of a node. */
    String name(int node) {
        return cluster.nameOf(node);
    }

    /** Returns the name of a node, and marks it if it is Byzantine at an event. */
    String name(int node, long event) {
        return deviations.name(node, event);
    }

    /** Lists nodes by name, such as {@code node 1, node 2 and node 4}. */
    String names(List<Integer> nodes) {
        return listed(nodes.stream().map(this::name).toList());
    }

    /** Joins the distinct items with commas and a final "and". */
    static String listed(List<String> items) {
        List<String> names = items.stream().distinct().toList();
        int last = names.size() - 1;
        return last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /** Returns the voters that a replica uses from an event on, by their ids in its group; null if it sets none. */
    @Nullable
    Set<Integer> voters(ObservedEvent observed) {
        return cluster.isReplica(observed.node()) ? narrator.voters(observed.payload()) : null;
    }

    /** Describes a protocol event with its node. An event without a description is shown by its name and fields. */
    String sentence(ObservedEvent observed) {
        Description description = describe(observed);
        String clause = description.clause().isEmpty() ? generic(observed.payload()) : description.clause();
        return description.needsSubject() && observed.node() >= 0
                ? name(observed.node(), observed.event()) + " " + clause
                : clause;
    }

    /** Describes a dispatched event with its content. */
    String dispatch(Dispatch event, String content) {
        return switch (event.kind()) {
            case START -> deviations.handler(event) + " starts";
            case MESSAGE -> deviations.handler(event) + " receives " + content + " from " + sender(event);
            case TIMER -> deviations.handler(event) + ": timer " + content + " expires";
            case ACTION -> content;
        };
    }

    /** Names what triggered an event, such as {@code Vote from node 2} or {@code timer ELECTION}. */
    String trigger(Dispatch event) {
        if (event.content() instanceof Message message && event.kind() == Dispatch.Kind.MESSAGE) {
            String ports = message instanceof SocketMessage segment ? " " + segment.ports() : "";
            return ContentText.summary(message, digests)
                    + ports
                    + (EventGraph.isRemote(event) ? " from " + sender(event) : "");
        }
        return (event.kind() == Dispatch.Kind.TIMER ? "timer " : "") + shortened(event.content());
    }

    /** Formats a message or another value. */
    String content(@Nullable Object content, int maxLength) {
        return ContentText.of("", content, maxLength, digests);
    }

    private String sender(Dispatch event) {
        return event.from() < 0 ? "outside" : event.from() == event.node() ? "itself" : deviations.sender(event);
    }

    private static Telling lifecycle(NodeLifecycle event) {
        switch (event) {
            case NodeLifecycle.Started started -> {
                return started.restart() ? Telling.turn("restarts") : Telling.DETAIL;
            }
            case NodeLifecycle.Failed failed -> {
                return Telling.turn("fails: " + failed.detail());
            }
            case NodeLifecycle.Exited exited -> {
                return Telling.turn(exited.detail());
            }
            case NodeLifecycle.SyncedDataLost lost -> {
                return Telling.turn("loses " + lost.text());
            }
            case NodeLifecycle.Crashed crashed
            when crashed.fate() == DiskFate.KEEP -> {
                return Telling.step("is down");
            }
            default -> {}
        }
        // the other lifecycle events are described by their fault events
        return Telling.DETAIL;
    }

    private Description fault(FaultEvent event) {
        Fault fault = event.fault();
        switch (event) {
            case FaultEvent.Began _ -> {
                Weight weight = FaultType.of(fault).injectsFaults() ? Weight.DETAIL : Weight.TURN;
                return new Description(weight, FaultType.handler(fault).began(fault, cluster), false);
            }
            case FaultEvent.Fired fired -> {
                return new Description(Weight.TURN, "a trigger fires: " + fired.cause(cluster::nameOf), false);
            }
            case FaultEvent.Skipped _ -> {
                return new Description(Weight.DETAIL, "", false);
            }
            case FaultEvent.Ended _ -> {}
        }
        boolean affectsNetwork = switch (FaultType.of(fault).scope()) {
            case LINKS, MESSAGES -> true;
            case NODE, PLAN -> false;
        };
        return new Description(
                affectsNetwork ? Weight.STEP : Weight.DETAIL,
                FaultType.handler(fault).ended(fault, cluster),
                false);
    }

    private String client(ClientEvent event) {
        String operation = "operation " + event.operationId();
        return switch (event) {
            case ClientEvent.Invoked invoked -> "invokes " + operation + ", " + shortened(invoked.operation());
            case ClientEvent.Succeeded succeeded -> "learns that " + operation + " " + outcome(succeeded);
            case ClientEvent.Failed failed -> "learns that " + operation + " failed: " + failed.reason();
            case ClientEvent.Abandoned abandoned -> "abandons " + operation + ": " + abandoned.reason();
        };
    }

    /** A write and a read of a missing key have the same outcome. */
    private String outcome(ClientEvent.Succeeded succeeded) {
        Outcome outcome = succeeded.outcome();
        if (outcome.equals(Outcome.DONE) && !isRead.test(succeeded.operationId())) {
            return "succeeded";
        }
        return (outcome.applied() ? "returned " : "was not applied and found ") + OperationText.value(outcome.value());
    }

    private static String administration(AdministrationEvent event) {
        if (event instanceof AdministrationEvent.Requested requested) {
            return "receives a request to " + shortened(requested.action());
        } else if (event instanceof AdministrationEvent.Refused refused) {
            return "learns that request " + refused.requestId() + " was rejected: " + refused.reason();
        }
        return "learns that request " + event.requestId() + " was executed";
    }

    /**
     * Describes an event by its class and fields: {@code became primary (view 1, sequence 57)} for
     * {@code BecamePrimary[view=1, sequence=57]}.
     */
    String generic(ProtocolEvent event) {
        String name = spaced(event.getClass().getSimpleName());
        if (!(event instanceof Record fields)) {
            return name;
        }
        List<String> parts = new ArrayList<>();
        Parts.fields(fields, (component, value) -> {
            if (parts.size() < 4) {
                parts.add(spaced(component) + " " + ContentText.of(component, value, MAX_VALUE_LENGTH, digests));
            }
        });
        return name + (parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")");
    }

    private static String spaced(String name) {
        return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    }

    private static String shortened(Object value) {
        return ContentText.of(value, MAX_VALUE_LENGTH);
    }
}
