package dev.lockstep.scenario;

import dev.lockstep.kernel.Checkpoint;
import java.util.HexFormat;

/**
 * The fingerprint of a run after a number of events, in the form in which files store it. The fingerprint is a string
 * because many JSON parsers cannot represent 64-bit integers.
 *
 * @param events the number of events so far
 * @param timeNanos the virtual time of the last of those events
 * @param fingerprint 16 hexadecimal digits
 */
public record CheckpointText(long events, long timeNanos, String fingerprint) {

    static CheckpointText of(Checkpoint checkpoint) {
        return new CheckpointText(
                checkpoint.events(), checkpoint.timeNanos(), HexFormat.of().toHexDigits(checkpoint.fingerprint()));
    }
}
