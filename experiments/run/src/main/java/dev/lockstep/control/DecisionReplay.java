package dev.lockstep.control;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;

/** Repeats the decisions of an earlier run, whatever the metrics are. */
final class DecisionReplay implements Controller {

    private final Queue<Decision> remaining;

    DecisionReplay(List<Decision> decisions) {
        remaining = new ArrayDeque<>(
                decisions.stream().sorted(Comparator.comparing(Decision::at)).toList());
    }

    @Override
    public void control(Window window, Controls controls) {
        while (!remaining.isEmpty() && remaining.element().at().compareTo(window.end()) <= 0) {
            ((DecisionBuilder) controls).add(remaining.remove());
        }
    }
}
