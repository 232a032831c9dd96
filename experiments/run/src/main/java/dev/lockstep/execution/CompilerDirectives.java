package dev.lockstep.execution;

import dev.lockstep.node.Internal;
import dev.lockstep.realtime.DiagnosticCommands;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.JMException;
import org.jspecify.annotations.Nullable;

/**
 * Limits inlining in Lockstep's own classes, in a JVM that was started without the launcher's options. By default,
 * HotSpot's optimizing compiler inlines the kernel, the network and the observers into every handler of a node, and does so
 * again whenever a fault takes a new branch. That costs more CPU time than the simulation.
 *
 * <p>Directives (JEP 165) apply to the whole JVM, so this state is static. It affects only speed, and every failure is
 * ignored.
 *
 * <p>The limit applies from 1 to 40 million events. The runs of a study count together, and the limit ends with the study.
 * After a single run, it lasts until the JVM exits or starts real threads. Commands that measure real threads set no limit.
 * In a program that simulates first, the JVM recompiles the nodes during the warm-up.
 */
@Internal
public final class CompilerDirectives {

    /** Setting this system property to {@code false} disables the directives. */
    static final String PROPERTY = "lockstep.compilerDirectives";

    /** A run with fewer events does not recover the cost of starting the MBean server. */
    static final long LONG_RUN_EVENTS = 1_000_000;

    /** A run with more events recovers the cost of full inlining, whose code is about a tenth faster. */
    static final long MAX_EVENTS = 40_000_000;

    /** The length of a run is extrapolated from at least this many events, or from half of it. Little has been optimized by then. */
    static final long SAMPLE_EVENTS = 1 << 14;

    /** The number of runs that is assumed for a search, which cannot know it in advance. */
    private static final int RUNS_OF_SEARCH = 20;

    /** The methods through which one layer calls another, and large or rare ones within a layer, as patterns below {@code dev/lockstep/}. */
    private static final String BOUNDARIES = """
            *.dispatch* *.handleMessage *.handleTimer *.serve* *.perform *.finish *.arrive* *.schedule* *.input
            *.send* *.emit *.setTimer *.sync *.transmit* *.carry *.pass *.sample* *.operation *.invoke*
            kernel/queue/EventQueue.add  kernel/queue/SortedRun.fill kernel/Prefetcher.*
            *.receive *.timeout *.on* *.advance *.apply *.execute* *.respond* *.append *.commitTo *.slice *.store
            *.propose *.isMajority *.check* *.draw* *.contentHash
            *.publish *.observe *.follow* *.complete* *.ended *.record *.step *.update *.explains*
            raft/measures/RaftMilestones.* *.put *.take* *.grow *.resize *.setSlow *.getSlow
            """;

    /**
     * Code that replicas also execute on real threads. It rarely calls the host, so unlike a node's handlers, it is not recompiled
     * when the host changes. The first matching directive applies, so this one exempts it.
     */
    private static final String EXEMPTION = """
            {match: ["dev/lockstep/statemachine/*.*", "dev/lockstep/node/*.*"], c2: {Enable: true}}
            """;

    /** JVM options that show that the launcher or the user has configured the compiler. */
    private static final Pattern COMPILER_OPTION = Pattern.compile(
            "-Xint|-XX:.*(Inlin|CompileCommand|CompilerDirectives|TieredStopAtLevel=[0-3]|CompilationMode=quick).*");

    private static final CompilerDirectives OF_JVM = new CompilerDirectives(
            () -> areWanted(
                    System.getProperty(PROPERTY),
                    ManagementFactory.getRuntimeMXBean().getInputArguments()),
            DiagnosticCommands::execute);

    private final BooleanSupplier areWanted;
    private final Commands commands;
    private volatile boolean isDecided;
    private boolean areInstalled;

    /** The number of runs in the studies that are in progress. */
    private volatile long studyRuns;

    /** Executes diagnostic commands. */
    @FunctionalInterface
    interface Commands {
        String execute(String operation, String... arguments) throws JMException;
    }

    CompilerDirectives(BooleanSupplier areWanted, Commands commands) {
        this.areWanted = areWanted;
        this.commands = commands;
    }

    /** Returns the directives of this JVM. */
    public static CompilerDirectives ofJvm() {
        return OF_JVM;
    }

    static boolean areWanted(@Nullable String property, List<String> jvmOptions) {
        return !"false".equalsIgnoreCase(property) && jvmOptions.stream().noneMatch(COMPILER_OPTION.asMatchPredicate());
    }

    /**
     * Executes a study, whose runs count as one long run. The directives end with it.
     *
     * @param runs the number of its runs, or 0 if that is unknown
     */
    public <T> T duringStudy(int runs, Supplier<T> study) {
        int assumed = runs == 0 ? RUNS_OF_SEARCH : runs;
        addStudyRuns(assumed);
        try {
            return study.get();
        } finally {
            addStudyRuns(-assumed);
        }
    }

    private synchronized void addStudyRuns(int runs) {
        studyRuns += runs;
        if (studyRuns == 0 && areInstalled) {
            remove();
            isDecided = false;
        }
    }

    /** Installs the directives if a simulation with this many events so far, or its study, is going to be long, but not very long. */
    public void installIfLong(long events, long nowNanos, long endNanos) {
        if (isDecided || (events < SAMPLE_EVENTS && nowNanos < endNanos / 2)) {
            return;
        }
        double projectedEvents = (double) events * endNanos / Math.max(1, nowNanos) * Math.max(1, studyRuns);
        if (projectedEvents >= LONG_RUN_EVENTS && projectedEvents <= MAX_EVENTS) {
            install();
        }
    }

    /**
     * Keeps the directives out of this JVM from now on, because it measures nodes on real threads. Methods that were already
     * compiled stay as they are, so call this before any simulation that precedes such a measurement.
     */
    public synchronized void disable() {
        isDecided = true;
        if (areInstalled) {
            remove();
        }
    }

    private void remove() {
        areInstalled = false;
        try {
            // the exemption, and then the boundaries
            commands.execute("compilerDirectivesRemove");
            commands.execute("compilerDirectivesRemove");
        } catch (JMException | RuntimeException unavailable) {
            // they affect only speed
        }
    }

    private synchronized void install() {
        if (isDecided) {
            return;
        }
        isDecided = true;
        try {
            if (areWanted.getAsBoolean()) {
                add();
            }
        } catch (IOException | JMException | RuntimeException | LinkageError unavailable) {
            // this JVM is not HotSpot, lacks the management module, or has no writable temporary directory
        }
    }

    private void add() throws IOException, JMException {
        Path file = Files.createTempFile("lockstep-directives", ".json");
        try {
            file.toFile().deleteOnExit();
            Files.writeString(file, json());
            // the command splits an unquoted argument at spaces
            areInstalled = commands.execute("compilerDirectivesAdd", "\"" + file + "\"")
                    .contains("directives added");
        } finally {
            Files.delete(file);
        }
    }

    private static String json() {
        return Pattern.compile("\\s+")
                .splitAsStream(BOUNDARIES)
                .map(method -> "\"-dev/lockstep/" + method + "\"")
                .collect(Collectors.joining(
                        ", ", "[" + EXEMPTION + ", {match: \"dev/lockstep/*.*\", c2: {inline: [", "]}}]"));
    }
}
