package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Collects the validation errors of a sweep so that they can be reported together. */
@Internal
public final class Mistakes {

    private final List<String> problems = new ArrayList<>();

    /** Creates an empty collector. */
    public Mistakes() {}

    /** Runs a step and returns its result. If the step rejects its input, records the errors and returns empty. */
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

    /** Runs a step that has no result and records its errors. */
    public void check(Runnable step) {
        attempt(() -> {
            step.run();
            return step;
        });
    }

    /** Records an error. */
    public void add(String problem) {
        problems.add(problem);
    }

    /** Records several errors. */
    public void addAll(Collection<String> more) {
        problems.addAll(more);
    }

    /** Returns whether no error has been recorded. */
    public boolean isEmpty() {
        return problems.isEmpty();
    }

    /** Returns an exception that lists all errors. At least one error must have been recorded. */
    public InvalidSweepException exception() {
        return new InvalidSweepException(problems);
    }
}
