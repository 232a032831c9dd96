package dev.lockstep.coverage;

import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A copy of a protocol's classes that counts in the array of a {@link dev.lockstep.execution.CountingThread}.
 *
 * @param loader as the context class loader, it makes scenarios use the copy
 * @param codeHash identifies the instrumented classes and the selection of branches
 * @param counters the length of the array
 * @param branches the branches of node code
 * @param messages for each message type that node code can create, the counter of its creations
 * @param assertions the names of the "sometimes" assertions in node code, where they are constants
 */
public record InstrumentedProtocol(
        ClassLoader loader,
        String codeHash,
        int counters,
        List<Branch> branches,
        Map<String, Integer> messages,
        List<String> assertions) {

    /**
     * One outcome of a condition or switch. It was taken {@code hits[plus] - hits[minus]} times.
     *
     * @param name its source file, line and method, and its number among the branches there
     * @param id unaffected by changes to other methods
     */
    public record Branch(String name, long id, int plus, int minus) {}

    /**
     * The branch coverage of one run.
     *
     * @param features receives a value for each branch that was taken, which also depends on how often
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

    /** The lower bound of AFL's hit-count bucket: 1, 2, 3, 4, 8, 16, 32 or 128. */
    private static int bucket(int count) {
        if (count < 0 || count >= 128) {
            return 128;
        }
        return count < 4 ? count : Math.min(32, Integer.highestOneBit(count));
    }
}
