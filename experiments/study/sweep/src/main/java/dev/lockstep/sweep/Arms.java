package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/**
 * A sweep over a list of scenarios (arms) that run with the same seeds. Unlike the cells of a grid, the arms may differ
 * arbitrarily.
 */
public final class Arms {

    /** The name of the only axis. */
    private static final String AXIS = "arm";

    private final List<String> names = new ArrayList<>();
    private final List<Scenario> scenarios = new ArrayList<>();
    private final BitSet real = new BitSet();
    private final BitSet probed = new BitSet();

    /** The number of trailing arms that run with no other run in parallel. */
    private int alone;

    /**
     * Adds an arm.
     *
     * @throws InvalidInputException if the name is a duplicate
     */
    public Arms add(String name, Scenario scenario) {
        if (alone > 0) {
            throw new IllegalStateException("arm=" + name + " must precede the arms that run alone");
        }
        return append(name, scenario);
    }

    /**
     * Adds an arm that runs once, with the first seed and with no other run in parallel. All ordinary arms must be
     * added first.
     *
     * @throws InvalidInputException if the name is a duplicate
     */
    public Arms addAlone(String name, Scenario scenario) {
        append(name, scenario);
        alone++;
        return this;
    }

    /**
     * Adds an arm that runs on real threads or processes. All runs of the sweep then execute one at a time.
     *
     * @throws InvalidInputException if the name is a duplicate, or the scenario needs virtual time
     */
    @Internal
    public Arms addReal(String name, Scenario scenario, boolean probesHeap) {
        RealArms.requireSupported(scenario);
        add(name, scenario);
        real.set(names.size() - 1);
        probed.set(names.size() - 1, probesHeap);
        return this;
    }

    private Arms append(String name, Scenario scenario) {
        if (names.contains(name)) {
            throw new InvalidInputException("arm=" + name + " must appear only once");
        }
        names.add(name);
        scenarios.add(scenario);
        return this;
    }

    /**
     * Splits {@code path=value,path=value} into assignments. A comma inside brackets, braces or quotes is part of a
     * value.
     *
     * @throws InvalidInputException if brackets, braces or quotes are unbalanced
     */
    public static List<String> assignments(String text) {
        try {
            return ValueList.split(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--arm " + text + " " + e.getMessage(), e);
        }
    }

    /** Returns the number of arms. */
    public int count() {
        return names.size();
    }

    /**
     * Returns an execution that runs the arms in the order in which they were added.
     *
     * @param workers the number of concurrent runs, at least 1
     */
    public SweepExecution prepare(Seeds seeds, int workers) {
        seeds.requireRoom(names.size() - alone);
        List<Cell> cells = new ArrayList<>();
        for (int arm = 0; arm < names.size(); arm++) {
            cells.add(Cell.of(arm, Map.of(AXIS, names.get(arm)), scenarios.get(arm)));
        }
        SweepPlan plan =
                new SweepPlan(ScenarioTree.of(scenarios.get(0)), List.of(new Axis(AXIS, names)), seeds, cells, alone);
        return real.isEmpty()
                ? new SweepExecution(plan, workers, RunExecutor.SIMULATED)
                : new SweepExecution(plan, 1, new RealArms(real, probed));
    }
}
