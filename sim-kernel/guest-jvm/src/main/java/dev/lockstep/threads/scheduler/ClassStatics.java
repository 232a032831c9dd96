package dev.lockstep.threads.scheduler;

import org.jspecify.annotations.Nullable;

/** The static fields of one guest class in one incarnation. The rewriter generates a subclass for each class. */
public abstract class ClassStatics {
    @Nullable
    Throwable failure;

    /** Constructor for the generated subclasses. */
    protected ClassStatics() {}

    /** Initializes the superclass, then runs the static initializer. */
    protected abstract void initialize();

    /** Returns the name of the guest class. */
    String className() {
        return getClass().getName().replace(CallSites.STATICS_SUFFIX, "");
    }
}
