package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Knows other machines that carry out runs. Implementations register through {@link ServiceLoader}.
 */
@Internal
public interface RunPlaces {

    /** Whether an address is one of theirs, such as {@code spark://HOST:PORT}. */
    boolean know(String address);

    /**
     * Opens a place.
     *
     * @param added jars and folders with protocols of somebody else, which are needed there, too
     * @throws InvalidInputException within seconds, if nobody answers
     */
    RunPlace open(String address, List<Path> added);

    /**
     * Finds who knows an address.
     *
     * @throws InvalidInputException if nobody does
     */
    static RunPlaces of(String address) {
        for (RunPlaces places : ServiceLoader.load(RunPlaces.class)) {
            if (places.know(address)) {
                return places;
            }
        }
        throw new InvalidInputException(
                "--on " + address + " must be an address such as spark://HOST:7077 or local[*]");
    }
}
