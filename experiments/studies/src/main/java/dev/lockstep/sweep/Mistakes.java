package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Collects what is wrong with a sweep, so that all of it is told at once. */
@Internal
public final class Mistakes {

    private final List<String> problems = new ArrayList<>();

    /** No mistake is known. */
    public Mistakes() {}

    /** What a step gives, or nothing and further problems. */
    public <T> Optional<T> attempt(Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (InvalidSweepException e) {
            problems.addAll(e.problems());
            return Optional.empty();
        } catch (InvalidInputException e) {
            problems.add(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Runs a step without a result, and collects its problems. */
    public void check(Runnable step) {
        attempt(() -> {
            step.run();
            return step;
        });
    }

    /** Adds one. */
    public void add(String problem) {
        problems.add(problem);
    }

    /** Adds several. */
    public void addAll(Collection<String> more) {
        problems.addAll(more);
    }

    /** Whether nothing is wrong. */
    public boolean isEmpty() {
        return problems.isEmpty();
    }

    /** All of them; there is at least one. */
    public InvalidSweepException exception() {
        return new InvalidSweepException(problems);
    }
}
