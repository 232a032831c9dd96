package dev.lockstep.realtime;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The threads that run the nodes of a run. They are started and stopped together. */
final class NodeThreads {

    static final String PREFIX = "lockstep-";
    /** A callback that has not returned within this time is considered stuck. */
    private static final long STOP_TIMEOUT_MILLIS = 10_000;

    private final Threads kind;
    private final List<WorkerGroup> groups = new ArrayList<>();
    private @Nullable WorkerGroup pool;
    private @Nullable WorkerGroup clients;
    private @Nullable WorkerGroup network;

    NodeThreads(Threads kind) {
        this.kind = kind;
    }

    /** Returns the threads that run a replica. */
    WorkerGroup forReplica(int node) {
        if (kind instanceof Threads.Pool shared) {
            if (pool == null) {
                pool = group(IntStream.rangeClosed(1, shared.threads())
                        .mapToObj(number -> PREFIX + "pool-" + number)
                        .toList());
            }
            return pool;
        }
        List<String> names = List.of(PREFIX + "node-" + node);
        return kind instanceof Threads.Virtual
                ? add(new WorkerGroup(
                        names, Thread.ofVirtual().name(names.getFirst()).factory()))
                : group(names);
    }

    /** Returns the thread that runs all clients. */
    WorkerGroup forClient() {
        if (clients == null) {
            clients = group(List.of(PREFIX + "clients"));
        }
        return clients;
    }

    @Nullable
    WorkerGroup clients() {
        return clients;
    }

    /** Adds zero or more network threads, each of which runs a single long-lived task. */
    void addNetwork(int count) {
        if (count > 0) {
            network = group(IntStream.rangeClosed(1, count)
                    .mapToObj(number -> PREFIX + "network-" + number)
                    .toList());
        }
    }

    /** Assigns a task to one of the network threads. */
    void executeNetwork(Runnable task) {
        if (network == null) {
            throw new IllegalStateException("there are no threads for the network");
        }
        network.execute(task);
    }

    /** Returns the threads that deliver messages. */
    List<Thread> network() {
        return network == null ? List.of() : network.threads();
    }

    void start() {
        try {
            groups.forEach(WorkerGroup::start);
        } catch (OutOfMemoryError denied) {
            long started = groups.stream()
                    .flatMap(group -> group.threads().stream())
                    .filter(Thread::isAlive)
                    .count();
            throw new MachineLimitException(
                    "the system allows only " + started + " of the "
                            + groups.stream().mapToInt(WorkerGroup::size).sum()
                            + " threads that this run needs: run the replicas on a small thread pool",
                    denied);
        }
    }

    /**
     * Interrupts all threads and waits for them to end.
     *
     * @throws IllegalStateException if a thread does not end in time
     */
    void stop() {
        groups.forEach(WorkerGroup::stop);
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_TIMEOUT_MILLIS);
        boolean interrupted = Thread.interrupted();
        List<Thread> all =
                groups.stream().flatMap(group -> group.threads().stream()).toList();
        for (Thread thread : all) {
            while (thread.isAlive() && System.nanoTime() < deadlineNanos) {
                try {
                    thread.join(STOP_TIMEOUT_MILLIS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        List<String> stuck =
                all.stream().filter(Thread::isAlive).map(Thread::getName).toList();
        if (!stuck.isEmpty()) {
            throw new IllegalStateException(stuck + ": a node callback on these threads does not return");
        }
    }

    /** Creates a group of non-daemon platform threads. */
    private WorkerGroup group(List<String> names) {
        Iterator<String> left = names.iterator();
        return add(new WorkerGroup(names, task -> {
            // start() creates all threads from one thread, so the iterator needs no lock
            Thread thread = new Thread(task, left.next());
            thread.setDaemon(false);
            return thread;
        }));
    }

    private WorkerGroup add(WorkerGroup group) {
        groups.add(group);
        return group;
    }

    /** A fixed group of threads with a shared work queue. Tasks submitted after shutdown are dropped. */
    static final class WorkerGroup implements Executor {

        private final List<Thread> threads = new ArrayList<>();
        private final ThreadPoolExecutor executor;

        WorkerGroup(List<String> names, ThreadFactory factory) {
            executor = new ThreadPoolExecutor(
                    names.size(),
                    names.size(),
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    task -> {
                        Thread thread = factory.newThread(task);
                        threads.add(thread);
                        return thread;
                    },
                    new ThreadPoolExecutor.DiscardPolicy());
        }

        @Override
        public void execute(Runnable task) {
            executor.execute(task);
        }

        int size() {
            return executor.getCorePoolSize();
        }

        List<Thread> threads() {
            return threads;
        }

        private void start() {
            executor.prestartAllCoreThreads();
        }

        private void stop() {
            executor.shutdownNow();
        }
    }
}
