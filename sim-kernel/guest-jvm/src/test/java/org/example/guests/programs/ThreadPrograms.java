package org.example.guests.programs;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Virtual threads and scoped values are reached by reflection, as in libraries that are compiled for older Java releases. */
public final class ThreadPrograms {
    private static final String BUILDER = "java.lang.Thread$Builder";

    private ThreadPrograms() {}

    public static Object statesOfAThread() throws Exception {
        Thread thread = new Thread(() -> {});
        Thread.State before = thread.getState();
        thread.start();
        thread.join();
        return List.of(before, thread.getState());
    }

    public static Object probesForVirtualThreads() throws Exception {
        return List.of(
                Class.forName(BUILDER).isInterface(),
                Thread.class.getMethod("isVirtual").invoke(Thread.currentThread()),
                Thread.class.getMethod("ofPlatform").getName(),
                MethodHandles.publicLookup()
                        .findStatic(
                                Thread.class, "startVirtualThread", MethodType.methodType(Thread.class, Runnable.class))
                        .type()
                        .parameterCount());
    }

    public static Object propertiesOfVirtualThreads() throws Exception {
        ThreadFactory factory = virtualThreads();
        List<Object> seen = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            Thread thread = factory.newThread(() -> seen.add(List.of(
                    Thread.currentThread().getThreadGroup().getName(),
                    Thread.getAllStackTraces().containsKey(Thread.currentThread()))));
            thread.setPriority(Thread.MAX_PRIORITY);
            seen.add(List.of(thread.getName(), thread.isDaemon(), thread.getPriority()));
            seen.add(Thread.class.getMethod("isVirtual").invoke(thread));
            thread.start();
            thread.join();
        }
        return seen;
    }

    public static Object threadPerTask() throws Exception {
        ExecutorService executor = (ExecutorService)
                Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
        AtomicInteger done = new AtomicInteger();
        for (int i = 0; i < 6_000; i++) {
            executor.execute(done::incrementAndGet);
        }
        executor.shutdown();
        return List.of(executor.awaitTermination(1, TimeUnit.MINUTES), done.get());
    }

    public static Object interruptClosesTheSocketOfAVirtualThread() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Object> task = new FutureTask<>(() -> {
                Thread.currentThread().interrupt();
                try {
                    return listener.accept();
                } catch (SocketException e) {
                    return e.getMessage();
                }
            });
            virtualThreads().newThread(task).start();
            return List.of(task.get(), listener.isClosed());
        }
    }

    public static Object scopedValuesBelongToTheirThread() throws Exception {
        Class<?> type = Class.forName("java.lang.ScopedValue");
        Object key = type.getMethod("newInstance").invoke(null);
        Object carrier = type.getMethod("where", type, Object.class).invoke(null, key, "bound");
        Supplier<Object> read =
                () -> unchecked(() -> type.getMethod("orElse", Object.class).invoke(key, "unbound"));
        List<Object> seen = new ArrayList<>();
        Runnable scope = () -> unchecked(() -> {
            FutureTask<Object> other = new FutureTask<>(read::get);
            new Thread(other).start();
            return seen.addAll(List.of(other.get(), read.get()));
        });
        carrier.getClass().getMethod("run", Runnable.class).invoke(carrier, scope);
        return List.of(seen, read.get());
    }

    private static ThreadFactory virtualThreads() throws ReflectiveOperationException {
        Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
        Class.forName(BUILDER).getMethod("name", String.class, long.class).invoke(builder, "worker-", 7L);
        return (ThreadFactory) Class.forName(BUILDER).getMethod("factory").invoke(builder);
    }

    private static Object unchecked(Callable<Object> call) {
        try {
            return call.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
