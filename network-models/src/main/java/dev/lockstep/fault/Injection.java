package dev.lockstep.fault;

import java.util.function.BooleanSupplier;

/**
 * A fault that has been applied.
 *
 * @param undo ends the fault; runs after its window is closed
 * @param hasEffect whether the fault has affected anything so far, or true if unknown; last evaluated just before
 *     {@code undo}
 * @param whyNoEffect the reason to report otherwise. It names no node, so that runs can be grouped by reason
 */
record Injection(Runnable undo, BooleanSupplier hasEffect, String whyNoEffect) {

    /** Returns an injection with nothing to undo. */
    static Injection instant(boolean hadEffect, String whyNoEffect) {
        return new Injection(() -> {}, () -> hadEffect, whyNoEffect);
    }

    /** Combines two parts of one fault. It has an effect if either has. */
    Injection and(Injection other) {
        return new Injection(
                () -> {
                    undo.run();
                    other.undo.run();
                },
                () -> hasEffect.getAsBoolean() || other.hasEffect.getAsBoolean(),
                whyNoEffect);
    }

    /** Returns a copy marked as having no effect if {@code isIneffective} is true, or else this injection. */
    Injection unless(boolean isIneffective, String reason) {
        return isIneffective ? new Injection(undo, () -> false, reason) : this;
    }
}
