package dev.lockstep.calibration;

import dev.lockstep.node.Internal;
import dev.lockstep.store.Capsule;

/** A check failed under the load of a calibration, so its costs are not those of a working protocol. */
@Internal
public final class CalibrationFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Capsule capsule;

    CalibrationFailedException(Capsule capsule) {
        super(capsule.violation().text());
        this.capsule = capsule;
    }

    /** Reproduces the failure. */
    public Capsule capsule() {
        return capsule;
    }
}
