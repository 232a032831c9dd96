package dev.lockstep.realtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads what Linux tells under {@code /proc} of the threads of this JVM and of the cores. A thread that has ended is no longer told
 * of; it counts with what it had used when it was last read.
 */
final class SystemMeter {

    /** Names as the system keeps them, cut off behind 15 characters. */
    private static final Pattern COMPILERS = Pattern.compile("C[12] Comp.*|JVMCI.*|libgraal.*");

    private static final Pattern COLLECTORS = Pattern.compile(
            "VM Thread|GC Thread.*|G1 .*|[XZ](Driver|Worker|Director|Stat|Uncommitter|Unmapper).*|Shenandoah.*");
    /** The unit of {@code /proc/stat} is the same on all machines that a JVM runs on. */
    private static final long NANOS_PER_TICK = 10_000_000;

    private static final int IDLE = 4;
    private static final int WAITING_FOR_DISK = 5;
    private static final int STOLEN = 8;

    private final Path proc;
    private final int cores;
    private final Map<String, Task> tasks = new HashMap<>();

    /** A thread, when it was last read. */
    private record Task(String name, long cpuNanos, long waitedNanos, long turns) {}

    /**
     * All that adds up since the JVM began. Null is what the system does not tell.
     *
     * @param turns how often a thread got a core
     * @param compilerWishNanos CPU time of compilers, and the time for which they wanted more
     */
    record Reading(
            @Nullable Long compilerNanos,
            @Nullable Long compilerWishNanos,
            @Nullable Long collectorNanos,
            @Nullable Long waitedNanos,
            @Nullable Long turns,
            @Nullable Long coresNanos) {

        static final Reading ZERO = new Reading(0L, 0L, 0L, 0L, 0L, 0L);

        Reading minus(Reading other) {
            return new Reading(
                    ThreadUse.difference(compilerNanos, other.compilerNanos),
                    ThreadUse.difference(compilerWishNanos, other.compilerWishNanos),
                    ThreadUse.difference(collectorNanos, other.collectorNanos),
                    ThreadUse.difference(waitedNanos, other.waitedNanos),
                    ThreadUse.difference(turns, other.turns),
                    ThreadUse.difference(coresNanos, other.coresNanos));
        }
    }

    SystemMeter() {
        this(Path.of("/proc"), Runtime.getRuntime().availableProcessors());
    }

    /**
     * A meter of another system than this one.
     *
     * @param proc where it tells
     * @param cores how many of its cores the JVM may use
     */
    SystemMeter(Path proc, int cores) {
        this.proc = proc;
        this.cores = cores;
    }

    Reading read() {
        readTasks();
        if (tasks.isEmpty()) {
            return new Reading(null, null, null, null, null, coresNanos());
        }
        long compilers = 0;
        long compilersWaited = 0;
        long collectors = 0;
        long waited = 0;
        long turns = 0;
        for (Task task : tasks.values()) {
            if (COMPILERS.matcher(task.name).matches()) {
                compilers += task.cpuNanos;
                compilersWaited += task.waitedNanos;
            }
            collectors += COLLECTORS.matcher(task.name).matches() ? task.cpuNanos : 0;
            waited += task.waitedNanos;
            turns += task.turns;
        }
        return new Reading(compilers, compilers + compilersWaited, collectors, waited, turns, coresNanos());
    }

    /**
     * What happened between two readings.
     *
     * @param processNanos CPU time of this JVM in between
     */
    static SystemUse use(Reading first, Reading last, @Nullable Long processNanos) {
        Long coresNanos = ThreadUse.difference(last.coresNanos, first.coresNanos);
        return new SystemUse(
                ThreadUse.difference(last.compilerNanos, first.compilerNanos),
                ThreadUse.difference(last.collectorNanos, first.collectorNanos),
                ThreadUse.difference(last.waitedNanos, first.waitedNanos),
                coresNanos == null || processNanos == null ? null : Math.max(0, coresNanos - processNanos));
    }

    private void readTasks() {
        try (DirectoryStream<Path> folders =
                Files.newDirectoryStream(proc.resolve("self").resolve("task"))) {
            for (Path folder : folders) {
                readTask(folder);
            }
        } catch (IOException notTold) {
            // another system, or one that keeps this to itself: there are no tasks then
        }
    }

    private void readTask(Path folder) {
        try {
            // CPU time, time of waiting for a core, number of turns
            String[] schedule = text(folder.resolve("schedstat")).split(" ");
            String id = folder.getFileName().toString();
            Task known = tasks.get(id);
            // a thread has the name of its parent at first; ours, of which there may be thousands, keep theirs
            String name = known != null && known.name.startsWith(NodeThreads.PREFIX)
                    ? known.name
                    : text(folder.resolve("comm"));
            tasks.put(
                    id,
                    new Task(
                            name,
                            Long.parseLong(schedule[0]),
                            Long.parseLong(schedule[1]),
                            Long.parseLong(schedule[2])));
        } catch (IOException ended) {
            // it counts as it was read before
        }
    }

    /** CPU time that anybody took of the cores; null if they are not the cores of this JVM. */
    private @Nullable Long coresNanos() {
        List<String> lines;
        try {
            lines = Files.readAllLines(proc.resolve("stat"), StandardCharsets.US_ASCII);
        } catch (IOException notTold) {
            return null;
        }
        if (lines.stream().filter(line -> line.matches("cpu\\d+ .*")).count() != cores) {
            return null;
        }
        String[] ticks = lines.get(0).split(" +");
        long busy = 0;
        for (int i = 1; i <= STOLEN && i < ticks.length; i++) {
            busy += i == IDLE || i == WAITING_FOR_DISK ? 0 : Long.parseLong(ticks[i]);
        }
        return busy * NANOS_PER_TICK;
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.UTF_8).strip();
    }
}
