package org.example.revision;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.node.Message;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** The guest of {@link WitnessProtocol}. */
public final class Witness implements ThreadedGuest {
    private static final List<String> FILES = List.of("log", "index", "next", "current");

    private final int lastBoot;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicInteger tickets = new AtomicInteger();
    private volatile int latest;

    public Witness(WitnessProtocol.Options options) {
        lastBoot = options.lastBoot();
    }

    @Override
    public void start(GuestServices services) throws Exception {
        Consumer<Object> report = value -> services.send(services.id(), new WitnessProtocol.Observed("" + value));
        for (String name : FILES) {
            report.accept(new File(name).exists() ? Files.readString(Path.of(name)) : "missing");
        }
        report.accept(List.of(new Object().hashCode(), hashCode(), Set.of(1, 2, 3, 4), Map.of(1, 2, 3, 4, 5, 6)));
        append("boots", "x", true);
        if (new File("boots").length() == lastBoot) {
            Thread.sleep(10);
            throw new IllegalStateException("last boot");
        }
        for (int round = 0; ; round++) {
            report.accept(race());
            write(round);
            Thread.sleep(20);
        }
    }

    @Override
    public void receive(int from, Message message) {}

    private Queue<String> race() throws InterruptedException {
        Queue<String> order = new ConcurrentLinkedQueue<>();
        CompletableFuture<Integer> first = new CompletableFuture<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int id = i;
            Thread thread = new Thread(() -> {
                latest = id;
                lock.lock();
                try {
                    order.add(id + ":" + tickets.incrementAndGet());
                } finally {
                    lock.unlock();
                }
                first.complete(id);
                synchronized (this) {
                    order.add(latest + "/" + first.join() + "/"
                            + ThreadLocalRandom.current().nextInt(100));
                }
            });
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return order;
    }

    private static void write(int round) throws IOException {
        append("index", round + ",", false);
        append("log", round + ";", round % 4 == 0);
        append("next", "" + round, false);
        Files.move(Path.of("next"), Path.of("current"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static void append(String file, String text, boolean syncs) throws IOException {
        try (FileOutputStream out = new FileOutputStream(file, true)) {
            out.write(text.getBytes(UTF_8));
            if (syncs) {
                out.getFD().sync();
            }
        }
    }
}
