package dev.lockstep.threads;

import dev.lockstep.hosting.ThreadedProcess;
import dev.lockstep.hosting.WaitingThread;
import dev.lockstep.node.Damaged;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.Purpose;
import dev.lockstep.node.ThreadDelay;
import dev.lockstep.node.Timer;
import dev.lockstep.threads.files.ClassPathFiles;
import dev.lockstep.threads.files.MappedFiles;
import dev.lockstep.threads.files.NodeFiles;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.loader.CatchBlocks;
import dev.lockstep.threads.net.Datagram;
import dev.lockstep.threads.net.Segment;
import dev.lockstep.threads.net.Tcp;
import dev.lockstep.threads.process.GuestProcess;
import dev.lockstep.threads.scheduler.Hangs;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.ProcessLaunch;
import dev.lockstep.threads.scheduler.ShutdownHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs one incarnation of a guest. Each callback runs the guest's threads until all of them are blocked.
 */
final class ThreadedNode implements NodeWrapper {
    /** The interval of Linux's writeback threads. */
    private static final long MAPPED_STORES_NANOS = 5_000_000_000L;

    private final GuestProgram program;
    private @Nullable Process process;

    private enum Wakeup implements Timer {
        /** Fires when the earliest sleeping thread is due to wake up. */
        SLEEPER,
        /** Fires when a TCP connection may have to acknowledge or retransmit. */
        TCP,
        /** Fires when file changes for which an event waits have been written back. */
        WRITEBACK,
        /** Fires when the stores into mapped files are due to be recorded, so that writeback covers them. */
        MAPPED_STORES
    }

    private enum Seeds implements Purpose {
        INCARNATION,
        TCP,
        SCHEDULE
    }

    ThreadedNode(GuestProgram program) {
        this.program = program;
    }

    @Override
    public @Nullable Object wrapped() {
        return process == null ? null : process.guest;
    }

    @Override
    public SortedMap<String, Object> statics() {
        return process == null ? new TreeMap<>() : process.incarnation.statics().byClassName();
    }

    @Override
    public void start(NodeContext context) {
        context.hostServices().dependsOnJdk();
        context.storage().expectErrors();
        process = new Process(program, context);
        process.run(context);
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        if (process != null && !(message instanceof Damaged)) {
            if (message instanceof Segment segment) {
                process.tcp.receive(segment, context.monotonicNanos());
            } else if (message instanceof Datagram datagram) {
                process.tcp.receive(datagram);
            } else if (message instanceof Tcp.ResetConnections request) {
                process.tcp.reset(request);
            } else if (!(message instanceof ThreadDelay.ReleaseThreads)) {
                process.accept(from, message);
            }
            process.run(context);
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        if (process != null && timer == Wakeup.MAPPED_STORES) {
            process.collectMappedStores(context);
        } else if (process != null) {
            if (timer == Wakeup.TCP) {
                process.tcpTimerNanos = Incarnation.NEVER;
                process.tcp.expire(context.monotonicNanos());
            } else if (timer == Wakeup.SLEEPER) {
                process.timerNanos = Incarnation.NEVER;
            }
            process.run(context);
        }
    }

    private static final class Process {
        private final NodePort port;
        private final Incarnation incarnation;
        private final Boundary toGuest;
        private final Tcp tcp;
        private final MappedFiles mappings;
        private final List<Runnable> earlyDeliveries = new ArrayList<>();
        private @Nullable ThreadedGuest guest;
        private boolean mayHaveMappedStores;
        private long timerNanos = Incarnation.NEVER;
        private long tcpTimerNanos = Incarnation.NEVER;

        /** The time of the first callback that left a message waiting for {@code start} to return. */
        private long undeliveredNanos = Incarnation.NEVER;

        Process(GuestProgram program, NodeContext context) {
            RuntimePool.Lease lease = RuntimePool.acquire(program.classPath());
            port = new NodePort(context, program, Wakeup.WRITEBACK);
            incarnation = new Incarnation(
                    lease.runtime,
                    program.settings(context.id(), context.draw(Seeds.INCARNATION))
                            .withScheduleKey(scheduleKey(context)),
                    port::report);
            toGuest = Boundary.toGuest(incarnation.loader());
            context.hostServices().onExit(new Exit(lease));
            incarnation.provide(
                    SystemProperties.class,
                    new SystemProperties(ClassPathFiles.addProperty(incarnation, program.properties())));
            incarnation.provide(ProcessLaunch.class, program.launch());
            GuestEvents.install(incarnation, port);
            incarnation.watchGaps(CatchBlocks.OF_GUESTS, context.hostServices().isRestart());
            GuestProcess.install(incarnation, context.monotonicNanos(), context.clockNanos(), program.properties());
            tcp = Tcp.install(incarnation, program.tcp(), context.hostServices().congestion(), context.draw(Seeds.TCP));
            context.hostServices().attach(tcp);
            if (program.tcp().hosts() > 0) {
                incarnation.scheduler().useSockets();
            }
            port.beginCallback(context);
            NodeFiles files = new NodeFiles(context.storage(), port);
            mappings = files.mappings();
            incarnation.provide(NodeFiles.class, files);
            incarnation.provide(ShutdownHooks.class, new ShutdownHooks(incarnation, port::toleratesExit));
            spawn("main", () -> boot(program));
        }

        void accept(int from, Message message) {
            ThreadedGuest receiver = guest;
            if (message instanceof NodePort.Synced completion) {
                port.synced(completion);
            } else if (receiver == null) {
                earlyDeliveries.add(() -> accept(from, message));
            } else {
                spawn("receiver", () -> receiver.receive(from, toGuest.copy(message, Message.class)));
            }
        }

        void run(NodeContext context) {
            port.beginCallback(context);
            long nowNanos = context.monotonicNanos();
            long nextNanos = incarnation.run(nowNanos, context.clockNanos());
            port.endCallback(context);
            Throwable failure = incarnation.failure();
            if (guest == null && !incarnation.hasEnded()) {
                undeliveredNanos = earlyDeliveries.isEmpty() ? undeliveredNanos : Math.min(undeliveredNanos, nowNanos);
                failure = new Hangs(incarnation).ofStart();
            }
            if (failure != null) {
                throw ThreadedNode.<RuntimeException>rethrow(failure);
            }
            // a failed callback sends nothing, so the last writes of a process are left to its detached stack
            transmit(context, nowNanos);
            if (nextNanos == Incarnation.NEVER) {
                context.cancelTimer(Wakeup.SLEEPER);
            } else if (nextNanos != timerNanos) {
                context.setTimer(Wakeup.SLEEPER, nextNanos - nowNanos);
            }
            timerNanos = nextNanos;
            if (!mayHaveMappedStores && !mappings.isEmpty()) {
                mayHaveMappedStores = true;
                context.setTimer(Wakeup.MAPPED_STORES, MAPPED_STORES_NANOS);
            }
        }

        void collectMappedStores(NodeContext context) {
            mayHaveMappedStores = false;
            mappings.collect();
            port.endCallback(context);
        }

        private static long scheduleKey(NodeContext context) {
            return context.hostServices().randomKey(Seeds.SCHEDULE).orElseGet(() -> context.draw(Seeds.SCHEDULE));
        }

        private void transmit(NodeContext context, long nowNanos) {
            long dueNanos = tcp.flush(context, nowNanos);
            if (dueNanos < tcpTimerNanos) {
                tcpTimerNanos = dueNanos;
                context.setTimer(Wakeup.TCP, Math.max(0, dueNanos - nowNanos));
            }
        }

        private void boot(GuestProgram program) throws Exception {
            ThreadedGuest starting = program.instantiate(toGuest);
            starting.start(port);
            guest = starting;
            earlyDeliveries.forEach(Runnable::run);
            earlyDeliveries.clear();
        }

        /**
         * Starts a guest thread. An exception that escapes the body ends the run, regardless of any handlers that the
         * library has installed.
         */
        private void spawn(String name, Body body) {
            incarnation.spawn(name, () -> {
                try {
                    body.run();
                } catch (Throwable thrown) {
                    incarnation.caught(thrown);
                    throw incarnation.fail(thrown);
                }
            });
        }

        private final class Exit implements ThreadedProcess {
            private final RuntimePool.Lease lease;

            Exit(RuntimePool.Lease lease) {
                this.lease = lease;
            }

            @Override
            public List<WaitingThread> waitingThreads(long monotonicNanos) {
                boolean isStarting = guest == null;
                return !incarnation.hasEnded()
                        ? new Hangs(incarnation)
                                .atEnd(monotonicNanos, isStarting, isStarting ? undeliveredNanos : Incarnation.NEVER)
                        : List.of();
            }

            @Override
            public @Nullable String unfinishedSpin() {
                return new Hangs(incarnation).unfinishedSpin();
            }

            @Override
            public void follow(List<ThreadDelay> delays) {
                incarnation.scheduler().follow(delays);
            }

            @Override
            public List<String> survivedGaps() {
                return incarnation.survivedGaps();
            }

            @Override
            public void run() {
                port.writeAtExit(mappings::collect);
                incarnation.kill();
                NodeFiles.release(incarnation);
                lease.release();
            }
        }
    }

    private interface Body {
        void run() throws Exception;
    }

    /** Throws a checked exception unwrapped, so that the violation names the original exception. */
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> T rethrow(Throwable failure) throws T {
        throw (T) failure;
    }
}
