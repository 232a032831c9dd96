package dev.lockstep.coverage;

import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A copy of a protocol's classes that records hit counts in the array of a
 * {@link dev.lockstep.execution.CountingThread}.
 *
 * @param loader the loader of the copy; scenarios use the copy while it is the context class loader
 * @param codeHash identifies the instrumented classes and the selection of branches
 * @param counters the length of the counter array
 * @param branches the branches of node code
 * @param messages the index of the creation counter for each message type that node code can create
 * @param assertions the names of the "sometimes" assertions in node code, where those names are constants
 */
public record InstrumentedProtocol(
        ClassLoader loader,
        String codeHash,
        int counters,
        List<Branch> branches,
        Map<String, Integer> messages,
        List<String> assertions) {

    /**
     * One outcome of a condition or switch. Its hit count is {@code hits[plus] - hits[minus]}.
     *
     * @param name the source file, line and method, and the branch's number at that location
     * @param id an identifier that is unaffected by changes to other methods
     */
    public record Branch(String name, long id, int plus, int minus) {}

    /**
     * Returns the branch coverage of one run.
     *
     * @param features receives a value for each taken branch, derived from the branch and its hit-count bucket
     */
    public CoverageSummary.Branches evaluate(int[] hits, Set<Long> features) {
        List<String> unreached = new ArrayList<>();
        for (Branch branch : branches) {
            int count = hits[branch.plus] - hits[branch.minus];
            if (count == 0) {
                unreached.add(branch.name);
            } else {
                features.add(Mix.mix(branch.id, bucket(count)));
            }
        }
        return new CoverageSummary.Branches(codeHash, 1, branches.size(), unreached);
    }

    /** Returns the lower bound of AFL's hit-count bucket: 1, 2, 3, 4, 8, 16, 32 or 128. */
    private static int bucket(int count) {
        if (count < 0 || count >= 128) {
            return 128;
        }
        return count < 4 ? count : Math.min(32, Integer.highestOneBit(count));
    }
}
