package dev.lockstep.fault;

import dev.lockstep.data.DurationText;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Handles {@link Trigger}, which injects other faults. {@link Triggers} arms and fires it. */
final class TriggerHandler extends InjectingHandler {

    @Override
    void prepare(Trigger fault, int index, FaultInjector injector) {
        injector.triggers().add(index, fault);
    }

    /** Arms the trigger. Being armed counts as an effect, so that a heal that disarms it is effective. */
    @Override
    Injection inject(Trigger fault, ActiveFault window, FaultInjector injector) {
        return new Injection(injector.triggers().arm(window.index()), () -> true, "");
    }

    @Override
    @Nullable
    String whyNoEffect(Trigger fault, int index, @Nullable String reason, FaultInjector injector) {
        return reason == null ? injector.triggers().whyNoEffect(index) : reason;
    }

    @Override
    String text(Trigger fault) {
        return "trigger" + FaultText.window(fault) + " " + rule(fault);
    }

    @Override
    public String began(Trigger fault, Cluster cluster) {
        return "a trigger is armed" + FaultText.lasting(fault) + " " + rule((Trigger) FaultText.named(fault, cluster));
    }

    @Override
    public String ended(Trigger fault, Cluster cluster) {
        return "the trigger is disarmed";
    }

    @Override
    @Nullable
    String type(Trigger fault) {
        return fault.type();
    }

    /** Assumes the worst case, a firing just before the trigger is disarmed. */
    @Override
    @Nullable
    Duration span(Trigger fault) {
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
