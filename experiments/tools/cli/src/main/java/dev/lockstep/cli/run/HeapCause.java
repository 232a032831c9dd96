package dev.lockstep.cli.run;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.engine.HeapDemand;
import java.util.function.Consumer;

/** Keeps the cause of an exhausted heap up to date during a run, because nothing can be computed once the heap is full. */
final class HeapCause {
    private final Runtime runtime = Runtime.getRuntime();
    private final HeapDemand demand;
    private final Consumer<String> blame;

    /** Blames the set-up of the run, which is about to begin. */
    HeapCause(Scenario scenario, Consumer<String> blame) {
        this.demand = new HeapDemand(scenario, runtime.maxMemory());
        this.blame = blame;
        blame.accept(demand.causeInSetUp());
    }

    /** Wording the cause takes a twentieth of a short run, so it waits until an eighth of the heap is used. */
    private boolean isFilling() {
        return runtime.totalMemory() - runtime.freeMemory() > runtime.maxMemory() / 8;
    }

    ProgressListener following(Run run) {
        return ProgressListener.atEveryPosition(new ProgressListener() {
            private long nextEvents;

            @Override
            public void reached(long nowNanos, long endNanos, long events) {
                if (events >= nextEvents && isFilling()) {
                    nextEvents = events + events / 64;
                    blame.accept(demand.causeAt(nowNanos, run.operationsSoFar()));
                }
            }
        });
    }
}
