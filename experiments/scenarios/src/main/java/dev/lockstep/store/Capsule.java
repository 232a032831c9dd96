package dev.lockstep.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.FilesBeside;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckpointText;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file that reproduces a failure.
 *
 * @param format {@code lockstep-capsule}
 * @param formatVersion version of the format, counted from 1
 * @param lockstepVersion version that wrote the file, followed by the JDK if the run depends on it
 * @param scenario the scenario
 * @param seed the seed
 * @param faults the faults of the run, those drawn from the seed included
 * @param administration the administrative actions of the run, those drawn from the seed included, as they stand in a
 *     scenario; null if they are those of the scenario
 * @param violation the check that did not hold, and where
 * @param fingerprint the fingerprint when it showed, 16 hexadecimal digits
 * @param checkpoints fingerprints on the way
 * @param anchors when faults and administrative actions begin in the words of the protocol, for replays after changes of
 *     the code; null, and not written, if there are none
 */
public record Capsule(
        String format,
        int formatVersion,
        String lockstepVersion,
        JsonNode scenario,
        long seed,
        FaultPlan faults,
        @Nullable JsonNode administration,
        Violation violation,
        String fingerprint,
        List<CheckpointText> checkpoints,
        @Nullable List<Anchor> anchors)
        implements RecordedRun {

    private static final FileFormat FORMAT = new FileFormat("lockstep-capsule", 1);
    /** The name of the check that stands for a failed assertion. */
    @Internal
    public static final String ASSERTION = "assertion of a test";

    private static final Pattern SAYS_CAPSULE = Pattern.compile("\"format\"\\s*:\\s*\"" + FORMAT.name() + "\"");

    /** A capsule without anchors. */
    public Capsule(
            String format,
            int formatVersion,
            String lockstepVersion,
            JsonNode scenario,
            long seed,
            FaultPlan faults,
            @Nullable JsonNode administration,
            Violation violation,
            String fingerprint,
            List<CheckpointText> checkpoints) {
        this(
                format,
                formatVersion,
                lockstepVersion,
                scenario,
                seed,
                faults,
                administration,
                violation,
                fingerprint,
                checkpoints,
                null);
    }

    /**
     * What reproduces a failed run.
     *
     * @throws IllegalArgumentException if all checks held
     */
    public static Capsule of(Run run, RunResult result) {
        if (result.held()) {
            throw new IllegalArgumentException("violations=[] must not be empty: a capsule reproduces a violation");
        }
        return of(run, result.violations().get(0));
    }

    /**
     * What reproduces a run whose checks held, and in whose result a test found something else. To replay it is to run the same
     * again; only the test can say whether its assertion fails again.
     *
     * @param message what the test said
     */
    public static Capsule ofAssertion(Run run, RunResult result, String message) {
        long endNanos = Math.round(result.virtualSeconds() * 1e9);
        return of(run, new Violation(ASSERTION, message, result.events(), endNanos, -1));
    }

    /** What reproduces a run that has ended with this violation. */
    @Internal
    public static Capsule of(Run run, Violation violation) {
        return new Capsule(
                FORMAT.name(),
                FORMAT.version(),
                Jdk.lockstepVersion(run.dependsOnJdk()),
                LockstepMapper.json().toTree(run.scenario()),
                run.seed(),
                run.resolvedFaults(),
                LockstepMapper.json().toTree(run.administration()),
                violation,
                run.fingerprint(),
                run.checkpoints(),
                Anchoring.of(run));
    }

    /** This capsule with anchors of its faults. */
    public Capsule anchored(List<Anchor> anchors) {
        return new Capsule(
                format,
                formatVersion,
                lockstepVersion,
                scenario,
                seed,
                faults,
                administration,
                violation,
                fingerprint,
                checkpoints,
                List.copyOf(anchors));
    }

    /**
     * Reads a capsule.
     *
     * @throws InvalidInputException if there is none, or it is none that can be used
     */
    public static Capsule read(Path file) {
        Capsule capsule = FORMAT.read(file, Capsule.class);
        FilesBeside.resolve(capsule.scenario, file);
        return capsule;
    }

    /** Whether the file says that it is a capsule, wherever in it an editor has put that. */
    static boolean isCapsule(Path file) {
        return Files.isRegularFile(file)
                && SAYS_CAPSULE.matcher(AtomicFiles.read(file)).find();
    }

    /**
     * Writes the capsule into a folder, which is made if need be, under a name that tells scenario and seed. Returns its
     * path.
     *
     * @throws InvalidInputException if it cannot be written
     */
    public Path write(Path folder) {
        return write(folder, "");
    }

    /**
     * Writes the capsule as {@link #write(Path)} does, under a name that also tells which of several scenarios of one name
     * it was, such as {@code cell-3}.
     */
    public Path write(Path folder, String which) {
        Path file = file(folder, scenario.path("name").asText(), which, seed);
        writeTo(file);
        return file;
    }

    /**
     * Where tests and Java experiments write capsules: the system property {@code lockstep.capsules}, or else {@code
     * target/lockstep-capsules}. It is absolute, because a build runs tests in their module's directory.
     */
    @Internal
    public static Path defaultDirectory() {
        return Path.of(System.getProperty("lockstep.capsules", "target/lockstep-capsules"))
                .toAbsolutePath()
                .normalize();
    }

    /** Where {@link #write(Path, String)} puts the capsule of a scenario of this name. */
    @Internal
    public static Path file(Path folder, String scenario, String which, long seed) {
        String suffix = (which.isEmpty() ? "" : "-" + which) + "-seed-" + seed + ".json";
        // cell numbers are unique, and listing the directory for every capsule of a sweep would take quadratic time
        return which.startsWith("cell-")
                ? folder.resolve(FileNames.of("capsule-", scenario, suffix))
                : FileNames.in(folder, "capsule-", scenario, suffix);
    }

    /**
     * Writes the capsule into this file.
     *
     * @throws InvalidInputException if it cannot be written
     */
    @Internal
    public void writeTo(Path file) {
        AtomicFiles.write(file, LockstepMapper.json().write(this) + "\n");
    }

    /** Whether all checks held, and a test found something else: {@link #ofAssertion}. */
    public boolean showsAssertion() {
        return violation.invariant().equals(ASSERTION);
    }

    @Override
    public Scenario resolvedScenario() {
        return Resolved.scenario(scenario, faults, administration);
    }

    /**
     * Checks that this JDK can repeat the run.
     *
     * @throws InvalidInputException if the run depends on a JDK of another feature version
     */
    @Internal
    public void requireCompatibleJdk() {
        Jdk.in(lockstepVersion)
                .ifPresent(jdk -> jdk.requireSameFeature("the capsule", "search for the failure again on this one"));
    }

    /** Names both JDKs if the run depends on another one than this. */
    @Internal
    public Optional<String> jdkDifference() {
        return Jdk.in(lockstepVersion)
                .filter(jdk -> !jdk.equals(Jdk.current()))
                .map(jdk -> jdk.difference("the capsule"));
    }

    /**
     * Runs the failed run again.
     *
     * @throws InvalidInputException if the run depends on a JDK of another feature version
     */
    public Replay replay(ProgressListener progress) {
        requireCompatibleJdk();
        Run run = Runner.prepare(resolvedScenario(), seed);
        RunResult result = run.execute(progress);
        return Replay.compare(this, result, run.checkpoints());
    }
}
