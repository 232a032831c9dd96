package dev.lockstep.explore;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.ContentHash;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FileFormat;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.sweep.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The file that keeps how far a hunt has come. Its capsules lie beside it.
 *
 * @param format {@code lockstep-hunt}
 * @param formatVersion version of the format, counted from 1
 * @param lockstepVersion version that wrote the file
 * @param hunted names the scenario, what of it is fixed, and the strategy: 16 hexadecimal digits
 * @param seeds of the hunt; as many of them are done as there were runs
 * @param runs number of runs
 * @param events of all of them
 * @param wallSeconds time on the wall
 * @param cpuSeconds CPU time of all runs
 * @param states abstract states of the protocol that were seen
 * @param findings in the order in which they were found
 * @param checks the outcome of each check over all runs; null in files of versions that did not store it
 */
public record HuntFile(
        String format,
        int formatVersion,
        String lockstepVersion,
        String hunted,
        String seeds,
        long runs,
        long events,
        double wallSeconds,
        double cpuSeconds,
        List<Long> states,
        List<Found> findings,
        @Nullable CheckSummary checks) {

    private static final FileFormat FORMAT = new FileFormat("lockstep-hunt", 1);

    /** A file without check outcomes. */
    public HuntFile(
            String format,
            int formatVersion,
            String lockstepVersion,
            String hunted,
            String seeds,
            long runs,
            long events,
            double wallSeconds,
            double cpuSeconds,
            List<Long> states,
            List<Found> findings) {
        this(
                format,
                formatVersion,
                lockstepVersion,
                hunted,
                seeds,
                runs,
                events,
                wallSeconds,
                cpuSeconds,
                states,
                findings,
                null);
    }

    /**
     * A kind of failure.
     *
     * @param capsule name of the file that replays it
     * @param runs how many runs it took to find it
     * @param cpuSeconds CPU time that they took
     * @param times in how many runs it showed
     * @param steps of the simplest run that fails like this; null if nobody has looked for it to the end
     */
    public record Found(
            String capsule,
            long runs,
            double cpuSeconds,
            long times,
            @Nullable Integer steps) {}

    /** Where a hunt is kept in a folder. */
    public static Path in(Path folder, HuntPlan plan) {
        String name = plan.scenario().name().replaceAll("[^A-Za-z0-9._-]+", "-");
        return folder.resolve("hunt-" + name + ".json");
    }

    /** The file of a hunt that has come so far. */
    public static HuntFile of(HuntPlan plan, Trail trail, List<Found> findings) {
        Hunt hunt = trail.hunt();
        return new HuntFile(
                FORMAT.name(),
                FORMAT.version(),
                LockstepVersion.current(),
                hunted(plan, plan.scenario()),
                plan.seeds().text(),
                hunt.runs(),
                hunt.events(),
                hunt.wallSeconds(),
                hunt.cpuSeconds(),
                List.copyOf(new TreeSet<>(trail.states())),
                findings,
                hunt.checks());
    }

    /**
     * Reads the file of this hunt.
     *
     * @throws InvalidInputException if it cannot be read, or has another hunt
     */
    public static HuntFile read(Path file, HuntPlan plan) {
        HuntFile found = FORMAT.read(file, HuntFile.class);
        boolean isSame = found.hunted.equals(hunted(plan, plan.scenario()))
                || found.hunted.equals(hunted(plan, StartingPoint.asFormerlyBuilt(plan.scenario(), plan.pins())));
        if (!isSame || !found.beginsLike(plan.seeds())) {
            throw new InvalidInputException("--out " + file.toAbsolutePath().getParent()
                    + " must be another folder: " + file.getFileName()
                    + " there is of a hunt with another scenario, --set, --strategy or --seeds");
        }
        return found;
    }

    /** Writes it whole, or not at all. */
    public void write(Path file) {
        AtomicFiles.write(file, LockstepMapper.json().write(this) + "\n");
    }

    /** Where the hunt goes on. A failure whose capsule was deleted is no longer listed, but its runs still count as failed. */
    public Trail trail(Path folder) {
        List<Finding> known = new ArrayList<>();
        for (Found found : findings) {
            Path capsule = folder.resolve(found.capsule);
            if (Files.exists(capsule)) {
                known.add(new Finding(Capsule.read(capsule), found.runs, found.cpuSeconds, found.times));
            }
        }
        CheckSummary outcomes = checks != null
                ? checks
                : Hunt.unrecorded(
                        runs, findings.stream().mapToLong(Found::times).sum());
        return new Trail(
                new Hunt(runs, events, states.size(), wallSeconds, cpuSeconds, false, known, null, outcomes),
                new HashSet<>(states));
    }

    /** Whether the seeds that are done are the first ones of these. */
    private boolean beginsLike(Seeds asked) {
        Seeds before = Seeds.parse(seeds);
        if (runs > asked.count()) {
            return false;
        }
        for (int i = 0; i < runs; i++) {
            if (before.at(i) != asked.at(i)) {
                return false;
            }
        }
        return true;
    }

    private static String hunted(HuntPlan plan, Scenario scenario) {
        String text = LockstepMapper.json().write(scenario) + plan.pins().assignments() + plan.strategy();
        return String.format(Locale.ROOT, "%016x", ContentHash.hash(text));
    }
}
