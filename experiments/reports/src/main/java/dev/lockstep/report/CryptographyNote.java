package dev.lockstep.report;

import dev.lockstep.scenario.RealResult;
import java.util.List;

/** States whether a run on real threads executed the cryptography that its nodes charged. */
final class CryptographyNote {

    private CryptographyNote() {}

    /** Returns the note, or none if no node charged any. */
    static List<String> of(RealResult real) {
        return switch (real.cryptography()) {
            case NONE -> List.of();
            case OMITTED ->
                List.of("signatures, MACs and digests are omitted, also in virtual time; --cryptography executes them"
                        + " (in Java, withCryptography)");
            case EXECUTED ->
                List.of("signatures, MACs and digests were executed with the JDK's algorithms; the simulation charges"
                        + " replicas their modeled costs, which 'lockstep calibrate' measures, and clients nothing");
        };
    }
}
