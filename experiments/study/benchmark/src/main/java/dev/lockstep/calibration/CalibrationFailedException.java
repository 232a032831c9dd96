package dev.lockstep.calibration;

import dev.lockstep.node.Internal;
import dev.lockstep.store.Capsule;

/**
 * Thrown when a check fails under a calibration load, since the measured costs would not be those of a correct
 * protocol.
 */
@Internal
public final class CalibrationFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Capsule capsule;

    public CalibrationFailedException(Capsule capsule) {
        super(capsule.violation().text());
        this.capsule = capsule;
    }

    /** Returns the capsule that reproduces the failure. */
    public Capsule capsule() {
        return capsule;
    }
}
