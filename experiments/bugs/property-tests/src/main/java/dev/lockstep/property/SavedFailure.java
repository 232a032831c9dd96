package dev.lockstep.property;

import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.store.Capsule;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A capsule that serves as a regression test. */
final class SavedFailure {

    private final Path file;
    private final Capsule capsule;
    private final ConsoleProgress progress =
            new ConsoleProgress("replay", ConsoleProgress.Unit.VIRTUAL_TIME, System.err, false);

    SavedFailure(Path file) {
        this.file = file;
        this.capsule = Capsule.read(file);
    }

    /** Implements {@link Simulations#replay}. */
    RunResult replay() {
        if (capsule.showsAssertion()) {
            return replayForAssertion();
        }
        LastingReplay lasting = LastingReplay.of(capsule, ProgressListener.interruptible(progress), progress::update);
        RunResult result = lasting.replay().result();
        Verdict verdict = lasting.verdict();
        if (verdict.status() == CheckStatus.FAILED) {
            Capsule failed = failedRun(lasting);
            String note = "replayed " + file + ": " + lasting.outcome().words()
                    + (failed.seed() == capsule.seed() ? "" : " (" + failed.seed() + ")") + ", fingerprint "
                    + failed.fingerprint();
            // the page belongs in the build's directory, not among the sources next to the capsule
            throw SavedRun.of(failed, Capsule.defaultDirectory(), "replayed").fail(failed, List.of(note));
        }
        if (verdict.isOpen()) {
            throw undecided(verdict.causes().getFirst().text());
        }
        System.err.println("PASSED: the failure in " + file + " did not recur; "
                + lasting.otherSeeds().text());
        return result;
    }

    /** Only the calling test can evaluate its assertion, so an identical run is no failure here. */
    private RunResult replayForAssertion() {
        Run run = Runner.prepare(capsule.resolvedScenario(), capsule.seed()).likelyToFail();
        RunResult result = run.execute(ProgressListener.interruptible(progress));
        if (!result.held()) {
            Capsule failed = Capsule.of(run, result);
            throw SavedRun.of(failed, Capsule.defaultDirectory(), "replayed").fail(failed, List.of("replayed " + file));
        }
        // the assertion may hold in another run although nothing was fixed
        Optional<String> whyNotFixed = capsule.whyNotFixed();
        if (whyNotFixed.isPresent() && !result.fingerprint().equals(capsule.fingerprint())) {
            throw undecided(whyNotFixed.get());
        }
        System.err.println("note: " + file + " records a test's own assertion; repeat it on the returned result: "
                + Abridge.oneLine(capsule.violation().detail()));
        return result;
    }

    private AssertionError undecided(String reason) {
        return Abridge.withUsersFrames(new AssertionError(
                "UNDECIDED: no check failed in " + file + ", but that does not show that the bug is fixed: " + reason));
    }

    /** The capsule is recorded again if its file lacks something that a current one has. */
    private Capsule failedRun(LastingReplay lasting) {
        if (lasting.otherRun().isPresent()) {
            return lasting.otherRun().orElseThrow();
        } else if (lasting.replay().reproduced()
                && capsule.revision() == RuntimeRevision.LATEST
                && capsule.check() != null) {
            return capsule;
        }
        Run run = Runner.prepare(capsule.resolvedScenario(), capsule.seed()).likelyToFail();
        return Capsule.of(run, run.execute(ProgressListener.interruptible(ProgressListener.NONE)));
    }
}
