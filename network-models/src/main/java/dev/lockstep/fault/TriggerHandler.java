package dev.lockstep.fault;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles {@link Trigger}, which injects other faults. {@link Triggers} arms and fires it. */
final class TriggerHandler extends FaultHandler<Trigger> {

    TriggerHandler() {
        super(Trigger.class);
    }

    @Override
    void prepare(Trigger fault, int index, FaultInjector injector) {
        if (fault.healthTimeout() == null) {
            injector.triggers().add(index, fault);
        }
    }

    /** Arms the trigger. Being armed counts as an effect, so that a heal that disarms it is effective. */
    @Override
    Injection inject(Trigger fault, ActiveFault window, FaultInjector injector) {
        if (fault.healthTimeout() != null) {
            return HealthGatedRestart.start(fault, window, injector);
        }
        return new Injection(injector.triggers().arm(window.index()), () -> true, "");
    }

    @Override
    @Nullable
    String whyNoEffect(Trigger fault, int index, @Nullable String reason, FaultInjector injector) {
        return reason == null && fault.healthTimeout() == null
                ? injector.triggers().whyNoEffect(index)
                : reason;
    }

    @Override
    String text(Trigger fault) {
        if (fault.healthTimeout() != null) {
            return "rolling restart of " + FaultText.names(fault.targets()) + FaultText.window(fault)
                    + ", health timeout " + DurationText.format(fault.healthTimeout());
        }
        return "trigger" + FaultText.window(fault) + " " + rule(fault);
    }

    @Override
    public String began(Trigger fault, Cluster cluster) {
        return fault.healthTimeout() != null
                ? "a rolling restart begins"
                : "a trigger is armed" + FaultText.lasting(fault) + " " + rule(fault);
    }

    @Override
    public String ended(Trigger fault, Cluster cluster) {
        return fault.healthTimeout() != null ? "the rolling restart stops no more nodes" : "the trigger is disarmed";
    }

    @Override
    List<NodeTarget> subjects(Trigger fault) {
        return List.of();
    }

    @Override
    public List<NodeTarget> requiredAtStart(Trigger fault) {
        return List.of();
    }

    /** Leaves the trigger unchanged, because its roles are resolved when it fires. */
    @Override
    Fault resolve(Trigger fault, UnaryOperator<NodeTarget> roles, Cluster cluster, long key) {
        return fault;
    }

    /** Assumes the worst case, a firing just before the trigger is disarmed. */
    @Override
    @Nullable
    Duration span(Trigger fault) {
        if (fault.healthTimeout() != null) {
            return HealthGatedRestart.span(fault);
        }
        Duration longest = Duration.ZERO;
        for (Fault injected : fault.inject()) {
            Duration window = injected.window();
            if (window == null) {
                return null;
            }
            longest = Collections.max(List.of(longest, injected.at().plus(window)));
        }
        Duration armed = fault.lasts();
        return armed == null ? null : armed.plus(fault.delay()).plus(longest);
    }

    @Override
    public List<Fault> mayInject(Trigger fault) {
        return Collections.nCopies(fault.times(), fault.inject()).stream()
                .flatMap(List::stream)
                .toList();
    }

    @Override
    @Nullable
    String problem(Trigger fault, Cluster cluster, Behaviours behaviours) {
        String ofRestart = fault.healthTimeout() == null ? null : HealthGatedRestart.problem(fault);
        if (ofRestart != null) {
            return ofRestart;
        }
        return fault.inject().stream()
                .map(injected -> FaultType.handler(injected).problem(injected, cluster, behaviours))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the variants of the trigger with one injected fault removed. */
    @Override
    public Stream<Fault> simpler(Trigger fault) {
        FaultPlan faults = new FaultPlan(fault.inject());
        return IntStream.range(0, faults.size() > 1 ? faults.size() : 0)
                .mapToObj(index -> fault.injecting(faults.without(index).faults()));
    }

    /**
     * Drops the trigger if it loses all its faults or all its watched nodes, since an empty node list would mean all
     * nodes.
     */
    @Override
    public Optional<Fault> restrict(Trigger fault, Predicate<NodeTarget> remains) {
        List<NodeTarget> nodes = fault.nodes().stream().filter(remains).toList();
        List<Fault> faults = fault.inject().stream()
                .flatMap(injected -> FaultType.handler(injected)
                        .restrict(injected, target -> Trigger.isRelative(target) || remains.test(target))
                        .stream())
                .toList();
        return faults.isEmpty() || nodes.isEmpty() != fault.nodes().isEmpty()
                ? Optional.empty()
                : Optional.of(RecordCopy.with(fault.injecting(faults), "nodes", nodes));
    }

    /** Describes the action at a trigger point, in the present tense. */
    static String action(TriggerPoint point, @Nullable String type) {
        return switch (point) {
            case EMIT -> "emits " + Objects.requireNonNullElse(type, "an event");
            case SEND -> "sends " + Objects.requireNonNullElse(type, "a message");
            case RECEIVE -> "receives " + Objects.requireNonNullElse(type, "a message");
            case TIMEOUT -> type == null ? "handles a timer" : "handles timer " + type;
            case WRITE -> "writes to its disk" + (type == null ? "" : " (" + type + ")");
            case SYNC -> "syncs its disk" + (type == null ? "" : " (" + type + ")");
        };
    }

    /** Describes an injected fault in one line, with its time relative to the firing. */
    static String relativeText(Fault injected) {
        String text = injected.text();
        String at = FaultText.at(injected);
        int start = text.indexOf(at);
        return text.substring(0, start)
                + (injected.at().isZero() ? "" : " at +" + DurationText.format(injected.at()))
                + text.substring(start + at.length());
    }

    private static String rule(Trigger fault) {
        String who = fault.nodes().size() > 1 ? "one of " : "";
        return "when " + (fault.nodes().isEmpty() ? "a node" : who + FaultText.names(fault.nodes())) + " "
                + action(fault.when(), fault.type())
                + (fault.nth() == 1 ? "" : ", after " + fault.nth() + " matches")
                + (fault.times() == 1 ? "" : ", up to " + fault.times() + " times")
                + (fault.delay().isZero() ? "" : ", " + DurationText.format(fault.delay()) + " later")
                + fault.inject().stream().map(TriggerHandler::relativeText).collect(Collectors.joining("; ", ": ", ""));
    }
}
