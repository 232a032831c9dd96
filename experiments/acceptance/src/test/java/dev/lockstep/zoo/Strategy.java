package dev.lockstep.zoo;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import java.util.List;

/** A way of searching for bugs. */
interface Strategy {

    /** Its name in the results. */
    String name();

    /**
     * Searches in these scenarios until the budget is spent.
     *
     * @param stopsAtFailure whether the first failure ends the search
     */
    Search search(List<Scenario> scenarios, Hunt.Budget budget, boolean stopsAtFailure);

    /** The cost of a search, and the failures that it found. */
    record Search(int runs, double cpuSeconds, List<Capsule> failures) {}
}
