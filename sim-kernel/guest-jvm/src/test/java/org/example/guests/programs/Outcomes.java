package org.example.guests.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Collects what the steps of a program return or throw. */
final class Outcomes {
    private final List<String> seen = new ArrayList<>();

    interface Step {
        void run() throws Throwable;
    }

    /** Records a result or the class of an exception, whose message differs between JDKs. */
    Outcomes of(Callable<?> step) {
        try {
            seen.add(String.valueOf(step.call()));
        } catch (Exception e) {
            seen.add(e.getClass().getSimpleName());
        }
        return this;
    }

    Outcomes after(Step step) {
        try {
            step.run();
            seen.add("done");
        } catch (Throwable e) {
            seen.add(e.getClass().getSimpleName());
        }
        return this;
    }

    @Override
    public String toString() {
        return String.join(" | ", seen);
    }
}
