package dev.lockstep.explore.hunt;

import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.guided.RunFamily;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.RunPlace;
import org.jspecify.annotations.Nullable;

/** Runs an exploration. An instance can be used only once. */
public interface Hunter {

    /**
     * Returns a hunter for a plan.
     *
     * @param before the progress from which to resume; an exhaustive search always starts from scratch
     * @param listener notified on the thread that calls {@link #run}
     */
    static Hunter of(HuntPlan plan, Trail before, HuntListener listener) {
        return of(plan, before, CorpusStore.NONE, listener);
    }

    /** Returns a hunter that loads and saves its corpus in the given store. */
    static Hunter of(HuntPlan plan, Trail before, CorpusStore corpus, HuntListener listener) {
        return of(plan, before, corpus, null, listener);
    }

    /**
     * Returns a hunter that can execute its runs on other machines.
     *
     * @param place executes the runs, except those of an exhaustive search; null for this JVM
     */
    static Hunter of(HuntPlan plan, Trail before, CorpusStore corpus, @Nullable RunPlace place, HuntListener listener) {
        return plan.strategy() == StrategyName.EXHAUSTIVE
                ? new OrderSearch(plan, listener)
                : new Explorer(plan, before, corpus, place, listener, null);
    }

    /** Returns a hunter whose guided search leaves out a family of runs, or none if it is null, to measure what the family adds. */
    @Internal
    static Hunter without(@Nullable RunFamily omitted, HuntPlan plan, HuntListener listener) {
        return new Explorer(plan, Trail.NONE, CorpusStore.NONE, null, listener, omitted);
    }

    /** Explores until no runs are left or the budget expires. */
    Hunt run();

    /** Stops the exploration early; {@link #run} then returns the result so far. May be called from any thread. */
    void stop();

    /** Returns the progress so far. Must be called from the listener, or after {@link #run} has returned. */
    Trail trail();
}
