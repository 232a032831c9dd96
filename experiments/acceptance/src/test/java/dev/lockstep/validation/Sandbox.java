package dev.lockstep.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The processes, proxies and temporary directory of one cluster, all on one loopback address. Closing the sandbox, or
 * ending the JVM with Ctrl-C, kills the processes and deletes the directory.
 */
final class Sandbox implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** A line that a process printed, with the {@link System#nanoTime} at which it was read. */
    record Line(long nanos, Process process, String text) {}

    private final InetAddress host;
    private final Path directory;
    private final Thread shutdownHook = new Thread(this::release);
    private final Set<Integer> ports = new HashSet<>();
    private final List<Process> processes = new ArrayList<>();
    private final List<DelayProxy> proxies = new ArrayList<>();
    private final List<Line> log = new ArrayList<>();
    private final Set<Process> mayFail = new HashSet<>();
    private @Nullable String failure;
    private boolean closed;

    Sandbox() throws IOException {
        // Not 127.0.0.1, where an outgoing connection could take a port before the process it is meant for binds it.
        host = InetAddress.getByAddress(
                new byte[] {127, 0, 0, (byte) ThreadLocalRandom.current().nextInt(100, 255)});
        synchronized (this) {
            Runtime.getRuntime().addShutdownHook(shutdownHook);
            directory = Files.createTempDirectory("lockstep-validation");
        }
    }

    /** Finds a program on the PATH, or names the Debian package that provides it. */
    static String program(String name, String debianPackage) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(entry -> Path.of(entry, name).toAbsolutePath())
                .filter(path -> Files.isRegularFile(path) && Files.isExecutable(path))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException(name + " is not on the PATH: install the package " + debianPackage))
                .toString();
    }

    static String hostAndPort(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    /** An address whose port is free for both TCP and UDP. */
    synchronized InetSocketAddress freeAddress() throws IOException {
        while (true) {
            try (ServerSocket tcp = new ServerSocket(0, 1, host)) {
                if (ports.add(tcp.getLocalPort()) && isFreeForUdp(tcp.getLocalPort())) {
                    return new InetSocketAddress(host, tcp.getLocalPort());
                }
            }
        }
    }

    private boolean isFreeForUdp(int port) throws IOException {
        try {
            new DatagramSocket(port, host).close();
            return true;
        } catch (BindException taken) {
            return false;
        }
    }

    /** Starts a proxy for the target, and returns the address to advertise in its place. */
    synchronized InetSocketAddress proxy(InetSocketAddress target, Duration oneWayDelay) throws IOException {
        InetSocketAddress address = freeAddress();
        proxy(address, target, oneWayDelay, () -> DelayProxy.Connection.UNRESTRICTED);
        return address;
    }

    synchronized void proxy(
            InetSocketAddress address,
            InetSocketAddress target,
            Duration oneWayDelay,
            Supplier<DelayProxy.Connection> connections)
            throws IOException {
        proxies.add(new DelayProxy(address, target, oneWayDelay, connections));
    }

    Path directory() {
        return directory;
    }

    /** Starts a process in the temporary directory. Its environment is empty, so no variable can redirect it. */
    synchronized Process start(List<String> command) throws IOException {
        if (closed) {
            throw new IllegalStateException("interrupted");
        }
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        Process process = builder.start();
        processes.add(process);
        Thread reader = new Thread(() -> follow(process, command.get(0)));
        reader.setDaemon(true);
        reader.start();
        return process;
    }

    /** Sends SIGKILL, and returns the {@link System#nanoTime} at which it did. */
    synchronized long kill(Process process) {
        processes.remove(process);
        long nanos = System.nanoTime();
        process.destroyForcibly().onExit().join();
        return nanos;
    }

    /** Starts a process whose exit status is a result of the measurement, and no failure of it. */
    synchronized Process startFallible(List<String> command) throws IOException {
        Process process = start(command);
        mayFail.add(process);
        return process;
    }

    /** Sends SIGTERM, and keeps reading the output. */
    synchronized void terminate(Process process) {
        mayFail.add(process);
        process.toHandle().destroy();
    }

    synchronized void requireNoFailure() {
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }

    /** Returns the first matching line, past or future. Fails if a process fails, or after five minutes. */
    synchronized Line await(String what, Predicate<Line> matches) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        int next = 0;
        while (failure == null) {
            for (; next < log.size(); next++) {
                if (matches.test(log.get(next))) {
                    return log.get(next);
                }
            }
            long remaining = deadline - System.nanoTime();
            if (remaining <= 0) {
                throw new IllegalStateException("waited " + PATIENCE.toMinutes() + " minutes for " + what);
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
        throw new IllegalStateException(failure);
    }

    synchronized List<Line> log() {
        return List.copyOf(log);
    }

    private void follow(Process process, String program) {
        String last = "";
        try (BufferedReader output = process.inputReader(UTF_8)) {
            for (String text = output.readLine(); text != null; text = output.readLine()) {
                append(new Line(System.nanoTime(), process, text));
                last = text;
            }
        } catch (IOException killed) {
            // Killing a process closes its output.
        }
        exited(process.onExit().join(), program, last);
    }

    private synchronized void append(Line line) {
        log.add(line);
        notifyAll();
    }

    private synchronized void exited(Process process, String program, String lastLine) {
        if (processes.remove(process) && process.exitValue() != 0 && !mayFail.contains(process) && failure == null) {
            failure = program + " exited with status " + process.exitValue() + ": " + lastLine;
            notifyAll();
        }
    }

    private synchronized void release() {
        if (closed) {
            return;
        }
        closed = true;
        failure = "interrupted";
        notifyAll();
        // Newest first: the exit of a traced process is not reported while its tracer holds it.
        Lists.reverse(List.copyOf(processes)).forEach(this::kill);
        proxies.forEach(DelayProxy::close);
        try {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        release();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }
}
