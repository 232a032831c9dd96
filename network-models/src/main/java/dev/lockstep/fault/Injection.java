package dev.lockstep.fault;

import java.util.function.BooleanSupplier;

/**
 * A fault that has been applied.
 *
 * @param undo ends it; runs after its window was removed from the open ones
 * @param hasEffect whether it has affected anything so far; last evaluated just before {@code undo}. In doubt it is true
 * @param whyNoEffect the reason to report otherwise. It names no node, so that runs can be grouped by it
 */
record Injection(Runnable undo, BooleanSupplier hasEffect, String whyNoEffect) {

    /** A fault that leaves nothing to undo. */
    static Injection instant(boolean hadEffect, String whyNoEffect) {
        return new Injection(() -> {}, () -> hadEffect, whyNoEffect);
    }

    /** This injection, or the same without effect if a condition rules one out from the start. */
    Injection unless(boolean isIneffective, String reason) {
        return isIneffective ? new Injection(undo, () -> false, reason) : this;
    }
}
