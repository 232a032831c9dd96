package org.example.guests;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** The programs of {@link GoldenRunsTest}. Editing one changes its recorded values, so add a program instead. */
final class GoldenGuests {
    private GoldenGuests() {}

    /** Threads that contend for a monitor, a lock and a pool, and race on two counters. */
    static final class Threads extends Script {
        private final Object monitor = new Object();
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition turn = lock.newCondition();
        private final AtomicInteger tickets = new AtomicInteger();
        private int unguarded;

        @Override
        void run() {
            ExecutorService pool = Executors.newFixedThreadPool(2);
            var unused =
                    Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> step("timer"), 0, 100, MILLISECONDS);
            for (int i = 0; i < 3; i++) {
                fork("worker-" + i, () -> {
                    for (int round = 0; round < 4; round++) {
                        contend();
                        CompletableFuture.runAsync(() -> step("pool"), pool).get();
                    }
                });
            }
        }

        @SuppressWarnings("WaitNotInLoop") // the order of the wake-ups is the result
        private void contend() throws InterruptedException {
            synchronized (monitor) {
                monitor.notify();
                monitor.wait(2);
                step("monitor");
            }
            lock.lock();
            try {
                turn.signalAll();
                step(turn.await(2, MILLISECONDS) ? "signalled" : "timed out");
            } finally {
                lock.unlock();
            }
        }

        private void step(String place) {
            unguarded++;
            say(Thread.currentThread().getName() + " " + place + " " + tickets.incrementAndGet() + " " + unguarded);
        }
    }

    /** Reports what survived the last crash, then leaves synced and unsynced writes, renames and mapped stores. */
    static final class Disk extends Script {
        @Override
        void run() throws IOException {
            Path data = Files.createDirectories(Path.of("/data"));
            try (Stream<Path> files = Files.list(data)) {
                for (Path file : files.toList()) {
                    say(file + " " + Files.size(file) + " " + Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
            fork("log", () -> append(data.resolve("log")));
            fork("index", () -> store(data.resolve("index")));
            fork("snapshot", () -> {
                for (int i = 0; i < 4; i++) {
                    Path draft = Files.writeString(data.resolve("draft"), "taken at " + System.currentTimeMillis());
                    Files.move(draft, data.resolve("snapshot-" + i), StandardCopyOption.ATOMIC_MOVE);
                    Thread.sleep(3);
                }
            });
        }

        private void append(Path file) throws IOException {
            try (FileChannel log = FileChannel.open(file, CREATE, WRITE)) {
                log.truncate(20_000);
                for (int i = 1; i <= 11; i++) {
                    byte[] entry = new byte[1500];
                    Arrays.fill(entry, (byte) i);
                    log.write(ByteBuffer.wrap(entry), log.size());
                    if (i == 2 || i == 4) {
                        log.force(i == 2);
                        say("synced " + log.size());
                    }
                }
            }
        }

        private static void store(Path file) throws IOException {
            try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
                MappedByteBuffer index = channel.map(FileChannel.MapMode.READ_WRITE, 0, 10_000);
                index.putLong(0, System.currentTimeMillis());
                index.force();
                index.putLong(9000, System.currentTimeMillis());
            }
        }
    }

    /** Node 0 echoes streams and receives datagrams. Both nodes are its clients, so one of them uses loopback. */
    static final class Sockets extends Script {
        private static final int PORT = 7000;

        @Override
        void run() throws IOException {
            if (services.id() == 0) {
                ServerSocket listener = new ServerSocket(PORT);
                repeat("acceptor", 0, () -> {
                    Socket socket = listener.accept();
                    fork("echo", () -> echo(socket));
                });
                DatagramSocket datagrams = new DatagramSocket(PORT);
                repeat("datagrams", 0, () -> {
                    DatagramPacket packet = new DatagramPacket(new byte[8], 8);
                    datagrams.receive(packet);
                    say("datagram from " + packet.getPort());
                });
            }
            repeat("client", 150, this::exchange);
        }

        private void repeat(String name, long pauseMillis, Body body) {
            fork(name, () -> {
                while (true) {
                    try {
                        body.run();
                    } catch (IOException e) {
                        say(e.getClass().getSimpleName());
                    }
                    Thread.sleep(pauseMillis);
                }
            });
        }

        private void echo(Socket socket) {
            try (socket) {
                say("echoed " + socket.getInputStream().transferTo(socket.getOutputStream()));
            } catch (IOException e) {
                say(e.getClass().getSimpleName());
            }
        }

        private void exchange() throws IOException {
            InetSocketAddress server = new InetSocketAddress("node-0", PORT);
            try (DatagramSocket datagrams = new DatagramSocket();
                    Selector selector = Selector.open();
                    SocketChannel channel = SocketChannel.open(server)) {
                datagrams.send(new DatagramPacket(new byte[8], 8, server));
                channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                ByteBuffer out = ByteBuffer.allocate(6000);
                ByteBuffer in = ByteBuffer.allocate(6000);
                int read = 0;
                while (in.hasRemaining() && read >= 0) {
                    say("wrote " + channel.write(out));
                    selector.select(100);
                    selector.selectedKeys().clear();
                    read = channel.read(in);
                    say("read " + read);
                }
            }
        }
    }

    /** Uses the random numbers, identity hashes and other parts of the JDK that the runtime replaces, then exits. */
    static final class Environment extends Script {
        @Override
        void run() throws Exception {
            say(new Object().hashCode() + " " + System.identityHashCode(Environment.class));
            say(new Random().nextLong() + " " + UUID.randomUUID());
            fork("other-1", () -> say(ThreadLocalRandom.current().nextLong())).join();
            SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
            seeded.setSeed(1);
            say(seeded.nextLong());
            say(NetworkInterface.getByInetAddress(InetAddress.getLocalHost()).supportsMulticast());
            say(Logger.getLogger("").getHandlers().length);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> say("hook")));
            System.exit(7);
        }
    }
}
