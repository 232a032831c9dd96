package dev.lockstep.server.real;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.ProcessExit;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.realtime.ProcessMeter;
import dev.lockstep.scenario.real.ProcessCluster;
import dev.lockstep.server.child.Frame;
import dev.lockstep.server.child.Frames;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** One JVM, from its start to its exit. Its output is queued until the node that stands for it takes it. */
final class Child {
    /** The id of the read that tests whether the cluster serves. It is not part of the operation history. */
    private static final long PROBE = -1;

    /** The parts of a run that all children use. */
    record Surroundings(
            Installation files,
            Reaper reaper,
            LinkProxy proxy,
            ProcessCluster.Setup setup,
            ProcessCluster.Publisher publisher) {}

    private final int node;
    private final Surroundings run;
    private final ProcessMeter meter;
    private final Writer log;
    private final Process process;
    private final Thread reader;

    /** Unbounded, because a paused child must not block the sender. */
    private final BlockingQueue<Frame> input = new LinkedBlockingQueue<>();

    private final Queue<ProtocolEvent> events = new ConcurrentLinkedQueue<>();
    private volatile Runnable listener = () -> {};
    private volatile @Nullable RuntimeException end;
    private volatile boolean isReady;
    private volatile boolean isProbing;
    private @Nullable String uncaught;

    Child(int node, Launch launch, Surroundings run, ProcessMeter meter) throws IOException {
        this.node = node;
        this.run = run;
        this.meter = meter;
        send(run.files.machine(node, launch));
        send(launch.program());
        log = run.files.log(node);
        process = run.files.command(node, launch).start();
        meter.started(process.toHandle());
        reader = Background.start("child-" + node, this::supervise);
    }

    void send(Frame frame) {
        input.add(frame);
    }

    /** Sets what runs, on any thread, when there is a new event or an {@link #end}. */
    void onOutput(Runnable listener) {
        this.listener = listener;
    }

    Queue<ProtocolEvent> events() {
        return events;
    }

    /** Returns the exit of the process, the reason why the run cannot continue, or null. */
    @Nullable
    RuntimeException end() {
        return end;
    }

    /** Returns whether a server has bound a socket, or a client has been served. */
    boolean isReady() {
        return isReady;
    }

    /** Makes a client read a key, unless it is doing so or has succeeded. */
    void probe() {
        if (!isProbing && !isReady) {
            isProbing = true;
            send(Frames.of(PROBE, new KeyValueOperation.Get("k0")));
        }
    }

    void signal(String name) {
        try {
            run.reaper.signal(name, process);
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Ends the process, and waits until all its output is queued. */
    void kill() {
        listener = () -> {};
        meter.update();
        // Process.destroyForcibly would also discard the unread output
        process.toHandle().destroyForcibly();
        Uninterruptibles.joinUninterruptibly(reader);
    }

    /** Ends the run because of a failure of this computer, which is not the server's fault. */
    void fail(Exception cause) {
        reject("cannot run the process of " + name() + ": " + cause);
    }

    private String name() {
        return run.setup.cluster().nameOf(node, "node");
    }

    private void reject(String reason) {
        finish(new UnsupportedGuestException(reason));
    }

    private synchronized void finish(RuntimeException reason) {
        if (end == null) {
            end = reason;
        }
        listener.run();
    }

    private void supervise() throws InterruptedException {
        Thread console = Background.start("console-" + node, this::readConsole);
        Thread writer = Background.start("input-" + node, this::writeInput);
        try (log;
                DataInputStream in = new DataInputStream(process.getInputStream())) {
            run.reaper.watch(process);
            for (Frame frame = next(in); frame != null; frame = next(in)) {
                handle(frame);
            }
            int status = process.waitFor();
            run.reaper.forget(process);
            console.join();
            finish(uncaught == null ? new ProcessExit(status, null) : new ProcessExit(new UncaughtException(uncaught)));
        } catch (IOException | RuntimeException e) {
            fail(e);
            process.destroyForcibly().waitFor();
            Background.close(() -> run.reaper.forget(process));
        } finally {
            meter.ended();
            writer.interrupt();
        }
    }

    private static @Nullable Frame next(DataInputStream in) {
        try {
            return Frame.read(in);
        } catch (IOException exited) {
            return null;
        }
    }

    private void handle(Frame frame) throws IOException {
        switch (frame.kind()) {
            case EVENT -> add(Frames.event(frame));
            case ORDERED_EVENT -> {
                run.publisher.publish(node, Frames.event(frame.body(Frame.Kind.EVENT)));
                send(Frame.of(Frame.Kind.RECORDED, frame.text(0)));
            }
            case USAGE -> meter.reported(frame.number(0), frame.integer(1), frame.number(2));
            case COLLECTION -> meter.collected(frame.number(0), frame.number(1));
            case HISTOGRAM -> probed(frame);
            case BIND -> binds(frame.integer(0));
            case CONNECT -> {
                InetSocketAddress entrance =
                        run.proxy.entrance(new LinkProxy.Route(node, frame.integer(1), frame.integer(2)));
                send(Frame.of(
                        Frame.Kind.ROUTE, frame.text(0), entrance.getAddress().getHostAddress(), entrance.getPort()));
            }
            case DATAGRAM ->
                run.setup
                        .needsProxy()
                        .ifPresent(setting -> reject(name()
                                + " sends UDP datagrams, which bypass the TCP proxy of real processes, so " + setting
                                + " would not apply to them; remove it, or configure the server for TCP"));
            case UNCAUGHT -> uncaught = frame.text(0);
            case UNSUPPORTED -> reject(frame.text(0));
            default -> throw new IllegalStateException("unexpected " + frame);
        }
    }

    private void probed(Frame frame) {
        Map<String, Long> bytesByClass = new TreeMap<>();
        for (int field = 3; field < frame.fields().size(); field += 2) {
            // class loaders may each have a class of the same name
            bytesByClass.merge(frame.text(field), frame.number(field + 1), Long::sum);
        }
        meter.probed(frame.number(0), frame.number(1), frame.number(2), bytesByClass);
    }

    private void binds(int port) throws IOException {
        if (port > 0 && Listeners.SYSTEM.hasWildcard(port)) {
            reject(
                    name() + " needs port " + port
                            + ", which another program on this computer uses on all addresses; stop that program, or change the port in the scenario");
        } else if (run.setup.cluster().isReplica(node)) {
            isReady = true;
        }
    }

    private void add(ProtocolEvent event) throws IOException {
        if (event instanceof ClientEvent result && result.operationId() == PROBE) {
            isReady = result instanceof ClientEvent.Succeeded;
            isProbing = false;
            return;
        }
        events.add(event);
        listener.run();
        if (event instanceof LogLine line) {
            log.write(LocalTime.now(ZoneOffset.UTC) + " " + line.level() + " [" + line.thread() + "] " + line.logger()
                    + ": " + line.text() + "\n");
            log.flush();
        }
    }

    /** Reads what the JVM itself prints, such as a rejected option. */
    private void readConsole() throws IOException {
        try (BufferedReader lines = process.errorReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                add(new LogLine(LogLine.Level.WARN, "stderr", "jvm", line));
            }
        }
    }

    private void writeInput() throws IOException, InterruptedException {
        try (DataOutputStream out = new DataOutputStream(process.getOutputStream())) {
            while (true) {
                input.take().write(out);
            }
        }
    }

    /** Stands for an exception in the child, whose class this JVM may not have. */
    private static final class UncaughtException extends Exception {
        private static final long serialVersionUID = 1L;

        UncaughtException(String description) {
            super(description, null, false, false);
        }

        @Override
        public String toString() {
            return "an uncaught exception in " + getMessage();
        }
    }
}
