package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.store.ShardedExploration;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.study.explore.HuntReport;
import dev.lockstep.sweep.SweepFolder;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Implements {@code lockstep merge} for the shards of an exploration. */
@Internal
public final class ExplorationMerge {

    private ExplorationMerge() {}

    /**
     * Returns whether the directories hold an exploration rather than a sweep.
     *
     * @throws InvalidInputException if they hold both kinds
     */
    public static boolean appliesTo(List<Path> folders) {
        Optional<Path> sweep =
                folders.stream().filter(ExplorationMerge::hasSweep).findFirst();
        Optional<Path> exploration = folders.stream()
                .filter(folder -> !hasSweep(folder) && !HuntFile.list(folder).isEmpty())
                .findFirst();
        if (sweep.isPresent() && exploration.isPresent()) {
            throw new InvalidInputException("the directories must be shards of one sweep or of one exploration, but "
                    + sweep.get() + " has a sweep and " + exploration.get() + " an exploration");
        }
        return exploration.isPresent();
    }

    /** Writes and reports the merged exploration, and returns the exit code. */
    public static int run(List<Path> folders, Path out, CommandSession session) {
        ExplorationStore.requireNoOther(out, null);
        ShardedExploration shards = ShardedExploration.open(folders);
        HuntPlan plan = shards.plan();
        session.claimOutput(out);
        PrintStream messages = session.messages();
        messages.println("merge   scenario " + plan.scenario().name() + "   strategy "
                + plan.strategy().name().toLowerCase(Locale.ROOT) + "   shards " + folders.size());
        shards.versions().stream()
                .filter(version -> !version.equals(LockstepVersion.current()))
                .forEach(version -> messages.println("note: includes runs of lockstep " + version));
        if (shards.revision() != RuntimeRevision.LATEST) {
            messages.println("note: the runs are of " + RuntimeRevision.text(shards.revision()));
        }
        session.reportsRunsOf(shards.revision());
        shards.copyCorpora(out);
        ExplorationStore store = new ExplorationStore(plan, out, shards::code, shards.revision());
        for (Finding finding : shards.trail().hunt().findings()) {
            store.restore(finding.runs(), shards.stored(finding));
        }
        FailureArtifacts artifacts = new FailureArtifacts(store, session, plan.workers());
        session.onInterrupt(artifacts::stop);
        HuntReport report = artifacts.report(shards.trail(), true);
        return ExploreCommand.print(plan, report, artifacts.sequel(report, null), false, session);
    }

    private static boolean hasSweep(Path folder) {
        return Files.exists(folder.resolve(SweepFolder.SWEEP_JSON));
    }
}
