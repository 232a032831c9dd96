package dev.lockstep.scenario.engine;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.execution.ChildJvm;
import dev.lockstep.measure.recording.CostListener;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A second JVM, which measures what the replicas of a run allocate and retain. In the caller's JVM, escape analysis would remove more
 * allocations the longer it runs, and the collector and other options would decide the sizes of objects.
 *
 * <p>A run is a function of its scenario and seed, so that JVM needs only those and the system properties. The caller then executes the same run unchanged, with
 * all its checks and the user's functions, and reads the {@link CostLog} alongside.
 */
final class CostJvm {
    static final String SUBJECT = "the protocol's own allocation and heap";

    /** Tells a reply from what the JVM itself prints. */
    static final String REPLY = "reply ";

    /** A JVM ends after it has been idle for this long. It is reused only in the first half. */
    static final Duration IDLE = Duration.ofSeconds(20);

    /** These define the metrics, so a change needs a new revision of them. */
    private static final List<String> OPTIONS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+UseCompressedOops",
            "-XX:-UseCompactObjectHeaders",
            "-XX:ObjectAlignmentInBytes=8",
            // a method handle would otherwise generate a class at its 127th call
            "-Djava.lang.invoke.MethodHandle.COMPILE_THRESHOLD=0",
            "-Djava.lang.invoke.MethodHandle.CUSTOMIZE_THRESHOLD=-1");

    /** What a protocol may need of the caller's options. A management agent's port is taken. */
    private static final Pattern INHERITED =
            Pattern.compile("(-D(?!com\\.sun\\.management)|-Xss|--add-(opens|exports)=|--enable-).*", Pattern.DOTALL);

    /** The system properties that describe or configure a JVM. The others may configure the protocol. */
    private static final Pattern JVM_PROPERTY = Pattern.compile("(java|jdk|sun|com\\.sun)\\..*|os\\.(name|arch|version)"
            + "|user\\.(dir|home|name|timezone|language|country|script|variant)|(file|line|path)\\.separator"
            + "|(file|native|stdin|stdout|stderr)\\.encoding");

    /** A larger heap cannot have compressed references. */
    private static final long MAX_HEAP_BYTES = 30L << 30;

    private static final int MAX_OUTPUT = 2_000;
    private static final Duration POLL = Duration.ofMillis(5);

    /** The idle JVMs, the latest first. Starting one takes longer than most runs, and their results do not depend on it. */
    private static final Deque<CostJvm> IDLE_JVMS = new ConcurrentLinkedDeque<>();

    record Request(
            JsonNode scenario, long seed, List<Long> heapTimesNanos, String file, Map<String, String> properties) {}

    /** The end of the measured run, or why the scenario was rejected. */
    record Reply(
            long endNanos, String fingerprint, @Nullable String rejection) {}

    private final Process process;

    /** With {@code --watch}, a new loader has newer classes than this JVM. */
    private final WeakReference<ClassLoader> loader =
            new WeakReference<>(Thread.currentThread().getContextClassLoader());

    /** A class may keep a property in a constant, so other values need another JVM. */
    private final Map<String, String> properties;

    private long idleSinceNanos;

    private CostJvm(Map<String, String> properties) throws IOException {
        this.properties = properties;
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(INHERITED.asMatchPredicate())
                .forEach(command::add);
        command.addAll(OPTIONS);
        command.add("-Xmx" + (Math.min(Runtime.getRuntime().maxMemory(), MAX_HEAP_BYTES) >> 20) + "m");
        command.addAll(List.of("-cp", ChildJvm.classPath(), MeteredRun.class.getName()));
        process = ChildJvm.withoutOptionVariables(command)
                .redirectErrorStream(true)
                .start();
    }

    /**
     * Measures a run, and returns the log for its listeners.
     *
     * @throws InvalidInputException if the nodes have threads, or the other JVM cannot execute the scenario
     */
    static CostLog measure(Scenario scenario, long seed, List<CostListener> listeners, ProgressListener progress) {
        if (Runner.hasThreads(scenario)) {
            throw new InvalidInputException(SUBJECT + " cannot be measured for protocol=" + scenario.protocol()
                    + ", whose nodes have threads of their own; measure a whole server with 'lockstep real'");
        }
        List<Long> heapTimes = listeners.stream()
                .flatMap(listener -> listener.heapTimesNanos().stream())
                .toList();
        try {
            Path file = Files.createTempFile("lockstep-costs", ".bin");
            try {
                Request request = new Request(
                        LockstepMapper.json().toTree(scenario), seed, heapTimes, file.toString(), currentProperties());
                return new CostLog(file, send(request, progress), listeners);
            } catch (IOException | RuntimeException e) {
                Files.deleteIfExists(file);
                throw e;
            }
        } catch (IOException e) {
            throw failed(e.toString());
        }
    }

    /** Returns the current system properties, without those of the JVM itself. */
    static Map<String, String> currentProperties() {
        Properties snapshot = (Properties) System.getProperties().clone();
        return snapshot.stringPropertyNames().stream()
                .filter(JVM_PROPERTY.asMatchPredicate().negate())
                .collect(Collectors.toMap(name -> name, snapshot::getProperty));
    }

    private static Reply send(Request request, ProgressListener progress) throws IOException {
        CostJvm jvm = idleOrNew(request.properties());
        Reply reply;
        try {
            jvm.process
                    .outputWriter(StandardCharsets.UTF_8)
                    .append(LockstepMapper.json().write(request))
                    .append('\n')
                    .flush();
            reply = jvm.awaitReply(progress);
        } catch (IOException | RuntimeException e) {
            jvm.process.destroyForcibly();
            throw e;
        }
        jvm.idleSinceNanos = System.nanoTime();
        IDLE_JVMS.addFirst(jvm);
        if (reply.rejection() != null) {
            throw failed(reply.rejection());
        }
        return reply;
    }

    private static CostJvm idleOrNew(Map<String, String> properties) throws IOException {
        for (CostJvm jvm = IDLE_JVMS.pollFirst(); jvm != null; jvm = IDLE_JVMS.pollFirst()) {
            if (jvm.process.isAlive()
                    && jvm.properties.equals(properties)
                    && jvm.loader.refersTo(Thread.currentThread().getContextClassLoader())
                    && System.nanoTime() - jvm.idleSinceNanos < IDLE.toNanos() / 2) {
                return jvm;
            }
            jvm.process.destroyForcibly();
        }
        return new CostJvm(properties);
    }

    /** Polls, so that the run can be cancelled while it waits. */
    private Reply awaitReply(ProgressListener progress) throws IOException {
        BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
        StringBuilder output = new StringBuilder();
        while (true) {
            while (!lines.ready() && process.isAlive()) {
                LockSupport.parkNanos(POLL.toNanos());
                ProgressListener.interruptible(progress).poll();
            }
            String line = lines.readLine();
            if (line == null) {
                progress.poll();
                throw failed("it ended" + output);
            } else if (line.startsWith(REPLY)) {
                return LockstepMapper.json().read(line.substring(REPLY.length()), Reply.class);
            } else if (output.length() < MAX_OUTPUT) {
                output.append('\n').append(line);
            }
        }
    }

    private static InvalidInputException failed(String reason) {
        return new InvalidInputException(
                SUBJECT + " are measured in a second HotSpot JVM, which needs the scenario as data, and its"
                        + " classes in a jar or directory. That failed: " + reason);
    }
}
