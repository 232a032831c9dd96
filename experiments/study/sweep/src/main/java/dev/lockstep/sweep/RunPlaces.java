package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/** A provider of remote executors. Implementations register through {@link ServiceLoader}. */
@Internal
public interface RunPlaces {

    /** Returns whether this provider handles an address, such as {@code spark://HOST:PORT}. */
    boolean know(String address);

    /**
     * Connects to the machines at an address.
     *
     * @param added the jars and directories of third-party protocols, which the remote workers also need
     * @throws InvalidInputException within seconds, if the address does not respond
     */
    RunPlace open(String address, List<Path> added);

    /**
     * Returns the provider that handles an address.
     *
     * @throws InvalidInputException if there is none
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
