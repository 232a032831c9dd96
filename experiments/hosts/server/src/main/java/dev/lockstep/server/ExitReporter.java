package dev.lockstep.server;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.ProcessExit;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A node decorator that adds the last log lines to the exit of a process, and identifies the exit by its status and last
 * error. The call site would not do, because servers exit through one method whatever the cause.
 */
final class ExitReporter implements NodeWrapper {
    /** Stack frames, and words with digits or only hexadecimal letters: ids, counters, addresses and the names of numbered files. */
    private static final Pattern VARIABLE_TEXT =
            Pattern.compile(" at \\S+\\(\\S*\\)|[^\\s:,]*\\d[^\\s:,]*|\\b[a-f]+\\b");

    private static final Pattern WRAPPERS = Pattern.compile("^.*, caused by ");

    private final Node process;
    private final Cluster cluster;
    private final LastLines lastLines = new LastLines();
    private final Tap tap = new Tap();

    ExitReporter(Node process, Cluster cluster) {
        this.cluster = cluster;
        this.process = process;
    }

    @Override
    public Object wrapped() {
        return process;
    }

    @Override
    public void start(NodeContext context) {
        tap.use(context);
        try {
            process.start(tap);
        } catch (ProcessExit exit) {
            throw described(exit);
        }
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        tap.use(context);
        try {
            process.receive(tap, from, message);
        } catch (ProcessExit exit) {
            throw described(exit);
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        tap.use(context);
        try {
            process.timeout(tap, timer);
        } catch (ProcessExit exit) {
            throw described(exit);
        }
    }

    private ProcessExit described(ProcessExit exit) {
        if (exit.getCause() != null) {
            return exit;
        }
        String log = lastLines.indented();
        String error = lastError().replaceAll("\\s*\\R\\s*", " ");
        // tables show only the beginning, where wrapper exceptions would hide the cause
        String cause = WRAPPERS.matcher(error).replaceFirst("");
        return exit.identified(
                exit.getMessage()
                        + (log.isEmpty() ? ", and has logged nothing" : ", after logging: " + cause + log)
                        + possibleGap(exit)
                        + howToAllow(exit),
                // an exception's throw site identifies it better than its message, which may quote data
                exit.getMessage()
                        + (exit.handled() != null
                                ? ""
                                : ": " + VARIABLE_TEXT.matcher(error).replaceAll("")));
    }

    /** Returns a line with the setting that declares the exit as intended, or an empty string for a client. */
    private String howToAllow(ProcessExit exit) {
        Integer status = exit.status();
        if (status == null || cluster.isClient(tap.id())) {
            return "";
        }
        String nodes = cluster.kindOf(tap.id())
                .map(kind -> "nodes: [" + kind.name() + "], ")
                .orElse("");
        return "\n    If this exit is intended, add to the scenario: faultModel: {exits: [{" + nodes + "status: "
                + status + (status == 0 ? "" : ", log: PATTERN") + "}]}";
    }

    /** Returns a line on something that is not simulated and may have led to the exit, or an empty string. */
    private static String possibleGap(ProcessExit exit) {
        return Arrays.stream(exit.getSuppressed())
                .map(gap -> "\n    The cause may be an earlier call that cannot be simulated: " + gap.getMessage())
                .collect(Collectors.joining());
    }

    /**
     * Returns the last two lines of the highest level, if one thread logged both. The very last often only announces the
     * exit.
     */
    private String lastError() {
        LogLine.Level highest = lastLines.stream()
                .map(LogLine::level)
                .max(Comparator.naturalOrder())
                .orElse(LogLine.Level.INFO);
        List<LogLine> errors =
                lastLines.stream().filter(line -> line.level() == highest).toList();
        return errors.stream()
                .skip(Math.max(0, errors.size() - 2))
                .filter(line -> line.thread().equals(errors.getLast().thread()))
                .map(LogLine::text)
                .collect(Collectors.joining("; "));
    }

    private final class Tap extends ForwardingContext {
        @Override
        public void emit(ProtocolEvent event) {
            if (event instanceof LogLine line) {
                lastLines.add(line);
            }
            host().emit(event);
        }
    }
}
