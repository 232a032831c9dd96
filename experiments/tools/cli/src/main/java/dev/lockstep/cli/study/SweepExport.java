package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandEntryPoint;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.Exports;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Shard;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;

/** Exports the runs of a sweep in grid order. It records those that execute here, and repeats those that are stored or remote. */
final class SweepExport implements SweepSink {
    private final Exports exports;
    private final CommandSession session;
    private final OrderedExecutor<Ended> ordered;
    private final int workers;
    private final List<String> parameters;

    /** By identity, because two arms may be equal. */
    private final IdentityHashMap<Scenario, Cell> cells = new IdentityHashMap<>();

    private final Map<Key, Exports.Capture> captures = new ConcurrentHashMap<>();
    private int repeated;

    private record Key(int cell, long seed) {}

    private record Ended(Exports.Capture capture, RunResult result) {}

    private SweepExport(SweepPlan plan, Exports exports, int workers, CommandSession session) {
        this.exports = exports;
        this.session = session;
        this.workers = workers;
        this.ordered = new OrderedExecutor<>("export-worker", workers);
        this.parameters = plan.varying().stream().map(Axis::path).toList();
        // a run of a shared instance cannot be attributed to its cell, so it is repeated
        List<Cell> shared = new ArrayList<>();
        plan.cells()
                .forEach(cell ->
                        Optional.ofNullable(cells.put(cell.scenario(), cell)).ifPresent(shared::add));
        shared.forEach(cell -> cells.remove(cell.scenario()));
    }

    /** Returns the exports of a sweep, and claims its {@code --out} directory, which must have no sweep unless that is resumed or replaced. */
    static Exports claim(SweepPlan plan, boolean mayHaveSweep, ExperimentOptions inputs, CommandSession session) {
        if (plan.choice().experiment() != null) {
            inputs.rejectExportsWith("a sweep of experiment parameters");
        }
        Path out = inputs.out();
        Exports exports = inputs.export().parse(session, out, List.of());
        session.claimOutput(out);
        if (out != null && !mayHaveSweep) {
            SweepFolder.requireFree(out);
        }
        return exports;
    }

    /** Runs a sweep as {@link CommandEntryPoint#run} does, then writes and closes the exports. */
    static Outcome run(
            SweepTask task,
            SweepPlan plan,
            Exports exports,
            List<String> measures,
            int workers,
            CommandSession session) {
        if (!exports.isRequested()) {
            return CommandEntryPoint.run(task, session);
        }
        SweepExport export = new SweepExport(plan, exports, workers, session);
        try (exports;
                export.ordered) {
            exports.begin(plan.cells().stream().map(Cell::scenario).toList(), plan.runs(), export.parameters, measures);
            exports.awaitWith(() -> export.addAllBut(0));
            Outcome outcome =
                    CommandEntryPoint.run(task.preparing(export::prepare).notifying(export), session);
            export.addAllBut(0);
            if (!plan.shard().equals(Shard.WHOLE)) {
                exports.hasOnly("this shard's " + NumberFormats.counted(plan.runs(), "run"));
            }
            if (plan.cells().size() == 1
                    && plan.choice().until() == null
                    && task.result().leftOut() > 0) {
                exports.hasOnly("the first " + task.result().runs() + " of " + plan.runs() + " seeds");
            }
            if (export.repeated > 0) {
                exports.note("the export repeated " + NumberFormats.counted(export.repeated, "run"));
            }
            exports.write();
            return outcome;
        }
    }

    private void prepare(Run run) {
        Cell cell = cells.get(run.scenario());
        if (cell != null) {
            captures.put(new Key(cell.index(), run.seed()), attach(cell, run));
        }
    }

    private Exports.Capture attach(Cell cell, Run run) {
        Map<String, String> labels = new LinkedHashMap<>(cell.parameters());
        labels.keySet().retainAll(parameters);
        return exports.attach(labels, cell.scenario(), run::record);
    }

    @Override
    public void completed(SweepRun run) {
        if (session.isInterrupted()) {
            return;
        }
        Exports.Capture capture =
                captures.remove(new Key(run.cell().index(), run.result().seed()));
        repeated += capture == null ? 1 : 0;
        ordered.submit(() -> capture == null ? repeat(run.cell(), run.result()) : new Ended(capture, run.result()));
        addAllBut(workers - 1);
    }

    private void addAllBut(int pending) {
        try {
            while (ordered.pending() > pending) {
                Ended ended = ordered.takeUnless(session::isInterrupted);
                ended.capture.add(ended.result);
            }
        } catch (CancellationException e) {
            // after Ctrl-C, the sweep still saves and prints its runs
            if (!session.isInterrupted()) {
                throw e;
            }
        }
    }

    private Ended repeat(Cell cell, RunResult first) {
        Run run = Runner.prepare(cell.scenario(), first.seed()).threads(1);
        Exports.Capture capture = attach(cell, run);
        RunResult result = run.execute(ProgressListener.cancellingWhen(Thread.currentThread()::isInterrupted));
        if (!result.fingerprint().equals(first.fingerprint())) {
            throw new InvalidInputException("--export must repeat " + cell.text() + " with seed " + first.seed()
                    + ", but its fingerprint is now " + result.fingerprint() + ", not " + first.fingerprint()
                    + ": the code has changed, or is not deterministic");
        }
        return new Ended(capture, result);
    }
}
