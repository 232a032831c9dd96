package dev.lockstep.server.child;

import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.hosting.AssertionEvent.AssertionFailed;
import dev.lockstep.hosting.AssertionEvent.AssertionHeld;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.LoggedException;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ClientPlan;
import dev.lockstep.server.FinalReadEvent;
import dev.lockstep.server.ServerCommand;
import dev.lockstep.server.child.Frame.Kind;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts programs, operations and events to frames and back. A child has no serialization library. */
public final class Frames {
    private Frames() {}

    public static Frame of(ServerCommand command) {
        return Frame.of(
                Kind.SERVER,
                command.owner(),
                command.mainClass(),
                counted(command.arguments()),
                counted(command.files()),
                counted(command.resources()));
    }

    public static Frame of(ClientPlan plan) {
        ClientConfig config = plan.config();
        return Frame.of(
                Kind.CLIENT,
                plan.className(),
                config.id(),
                counted(config.hosts()),
                config.timeout(),
                counted(config.settings()),
                plan.connections(),
                counted(plan.servers()),
                plan.finalReads(),
                counted(plan.resources()));
    }

    public static Frame of(long id, ExternalSystem.DirectRead read) {
        return Frame.of(Kind.INVOKE, id, "direct", read.key(), read.server());
    }

    public static Frame of(long id, KeyValueOperation operation) {
        String key = operation.key();
        return switch (operation) {
            case KeyValueOperation.Put put -> Frame.of(Kind.INVOKE, id, "put", key, text(put.value()));
            case KeyValueOperation.Append append -> Frame.of(Kind.INVOKE, id, "append", key, text(append.value()));
            case KeyValueOperation.CompareAndSet swap ->
                Frame.of(Kind.INVOKE, id, "swap", key, text(swap.expected()), text(swap.update()));
            case KeyValueOperation.Get _, KeyValueOperation.Delete _ ->
                Frame.of(Kind.INVOKE, id, operation.isReadOnly() ? "get" : "delete", key);
        };
    }

    static Frame of(ProtocolEvent event) {
        if (event instanceof LogLine line) {
            return Frame.of(Kind.EVENT, "log", line.level(), line.logger(), line.thread(), line.text());
        } else if (event instanceof LoggedException thrown) {
            return Frame.of(Kind.EVENT, "thrown", thrown.thread(), thrown.identity());
        } else if (event instanceof ApplicationEvent named) {
            return Frame.of(Kind.EVENT, "emitted", named.name(), counted(named.fields()));
        } else if (event instanceof AssertionHeld held) {
            return Frame.of(Kind.EVENT, "held", held.name());
        } else if (event instanceof AssertionFailed failed) {
            return Frame.of(
                    Kind.EVENT,
                    "violated",
                    failed.site(),
                    failed.assertion().name(),
                    counted(failed.assertion().fields()));
        } else if (event instanceof ClientEvent.Succeeded done) {
            Outcome outcome = done.outcome();
            return Frame.of(Kind.EVENT, "succeeded", done.operationId(), outcome.applied(), text(outcome.value()));
        } else if (event instanceof ClientEvent.Failed failed) {
            return Frame.of(Kind.EVENT, "failed", failed.operationId(), failed.reason());
        } else if (event instanceof ClientEvent.Abandoned abandoned) {
            return Frame.of(Kind.EVENT, "abandoned", abandoned.operationId(), abandoned.reason());
        } else if (event instanceof FinalReadEvent.FinalPhaseBegan began) {
            return Frame.of(Kind.EVENT, "phase", began.faults());
        } else if (event instanceof FinalReadEvent.FinalReadsBegan) {
            return Frame.of(Kind.EVENT, "reading");
        } else if (event instanceof FinalReadEvent.FinalRead read) {
            return Frame.of(Kind.EVENT, "read", read.server(), read.key(), text(read.value()));
        } else if (event instanceof FinalReadEvent.FinalReadFailed failed) {
            return Frame.of(Kind.EVENT, "unread", failed.server(), failed.key(), failed.reason(), failed.retryNanos());
        }
        throw new IllegalStateException("no frame for " + event);
    }

    static ServerCommand command(Frame frame) {
        Iterator<String> in = frame.fields().iterator();
        return new ServerCommand(in.next(), in.next(), list(in), map(in), map(in));
    }

    static ClientPlan plan(Frame frame) {
        Iterator<String> in = frame.fields().iterator();
        return new ClientPlan(
                in.next(),
                new ClientConfig(Integer.parseInt(in.next()), list(in), Duration.parse(in.next()), map(in)),
                Integer.parseInt(in.next()),
                list(in),
                Duration.parse(in.next()),
                map(in));
    }

    static Invoke invoke(Frame frame) {
        String key = frame.text(2);
        Operation operation = switch (frame.text(1)) {
            case "direct" -> new ExternalSystem.DirectRead(frame.integer(3), key);
            case "get" -> new KeyValueOperation.Get(key);
            case "put" -> new KeyValueOperation.Put(key, value(frame.text(3)));
            case "append" -> new KeyValueOperation.Append(key, value(frame.text(3)));
            case "swap" -> new KeyValueOperation.CompareAndSet(key, optional(frame.text(3)), value(frame.text(4)));
            case "delete" -> new KeyValueOperation.Delete(key);
            default -> throw new IllegalStateException("no operation in " + frame);
        };
        return new Invoke(frame.number(0), operation);
    }

    public static ProtocolEvent event(Frame frame) {
        return switch (frame.text(0)) {
            case "log" ->
                new LogLine(LogLine.Level.valueOf(frame.text(1)), frame.text(2), frame.text(3), frame.text(4));
            case "thrown" -> new LoggedException(frame.text(1), frame.text(2));
            case "emitted" -> applicationEvent(frame, 1);
            case "held" -> new AssertionHeld(frame.text(1));
            case "violated" -> new AssertionFailed(applicationEvent(frame, 2), frame.text(1));
            case "succeeded" ->
                new ClientEvent.Succeeded(
                        frame.number(1), new Outcome(Boolean.parseBoolean(frame.text(2)), optional(frame.text(3))));
            case "failed" -> new ClientEvent.Failed(frame.number(1), frame.text(2));
            case "abandoned" -> new ClientEvent.Abandoned(frame.number(1), frame.text(2));
            case "phase" -> new FinalReadEvent.FinalPhaseBegan(ExternalSystem.Faults.valueOf(frame.text(1)));
            case "reading" -> new FinalReadEvent.FinalReadsBegan();
            case "read" -> new FinalReadEvent.FinalRead(frame.integer(1), frame.text(2), optional(frame.text(3)));
            case "unread" ->
                new FinalReadEvent.FinalReadFailed(frame.integer(1), frame.text(2), frame.text(3), frame.number(4));
            default -> throw new IllegalStateException("no event in " + frame);
        };
    }

    private static ApplicationEvent applicationEvent(Frame frame, int first) {
        Iterator<String> in = frame.fields().listIterator(first);
        return new ApplicationEvent(in.next(), map(in));
    }

    private static String text(@Nullable Value value) {
        return value == null ? "" : value.sizeBytes() + ":" + value.text();
    }

    private static Value value(String text) {
        int colon = text.indexOf(':');
        return new Value(text.substring(colon + 1), Integer.parseInt(text.substring(0, colon)));
    }

    private static @Nullable Value optional(String text) {
        return text.isEmpty() ? null : value(text);
    }

    private static List<String> counted(List<String> list) {
        return Stream.concat(Stream.of(Integer.toString(list.size())), list.stream())
                .toList();
    }

    private static List<String> counted(Map<String, String> map) {
        return counted(map.entrySet().stream()
                .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                .toList());
    }

    private static List<String> list(Iterator<String> in) {
        return Stream.generate(in::next).limit(Integer.parseInt(in.next())).toList();
    }

    private static Map<String, String> map(Iterator<String> in) {
        Map<String, String> map = new TreeMap<>();
        for (Iterator<String> pairs = list(in).iterator(); pairs.hasNext(); ) {
            map.put(pairs.next(), pairs.next());
        }
        return map;
    }
}
