package dev.lockstep.runner;

import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scorecard.ScorecardExecution;
import dev.lockstep.scorecard.ScorecardPlan;
import dev.lockstep.scorecard.ScorecardResult;
import dev.lockstep.study.scorecard.ScorecardFrames;
import dev.lockstep.study.scorecard.ScorecardReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The experiments of a scorecard. */
public final class ScorecardTask implements StudyTask {

    private final ScorecardPlan plan;
    private final int workers;
    private final @Nullable Path capsules;
    private volatile boolean isStopped;
    private @Nullable ScorecardResult result;

    /** Creates a task. {@code capsules} is their directory, or null for that of the entry point. */
    public ScorecardTask(ScorecardPlan plan, int workers, @Nullable Path capsules) {
        this.plan = plan;
        this.workers = workers;
        this.capsules = capsules;
    }

    @Override
    public Plan plan() {
        return new Plan("scorecard", ScorecardReport.setUp(plan), plan.cells(), 0);
    }

    @Override
    public Optional<Frame> tableColumns(List<String> metrics) {
        return Optional.of(ScorecardFrames.columns(plan, metrics));
    }

    @Override
    public Outcome run(RunLog log, EntryPoint entry) {
        if (capsules != null) {
            log.savingTo(capsules);
        }
        ScorecardExecution execution = new ScorecardExecution(plan, log, entry.recorder());
        result = entry.expendable(() -> execution.run(workers, () -> isStopped));
        return new ScorecardReport(result)
                .outcome(log.checks())
                .tabulated(names -> ScorecardFrames.of(result(), log, names));
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    /** Returns the scores of the finished task. */
    public ScorecardResult result() {
        return Objects.requireNonNull(result);
    }
}
