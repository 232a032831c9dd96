package dev.lockstep.coverage;

import java.util.List;

/**
 * Adds branch counters to a protocol. It is found with {@link java.util.ServiceLoader}, so that this module needs no bytecode
 * library.
 */
public interface Instrumenter {

    /**
     * Returns an instrumented copy of a protocol that the context class loader provides.
     *
     * @param prefixes the packages or classes whose branches count; empty for the protocol and its specific libraries
     * @throws NotInstrumentedException if there can be no copy that behaves like the original
     * @throws dev.lockstep.data.InvalidInputException if a prefix matches no node code
     */
    InstrumentedProtocol instrument(Class<?> protocol, List<String> prefixes);

    /**
     * Thrown when a protocol cannot be instrumented, so that exploration continues without branch coverage. The message
     * explains why to the user.
     */
    final class NotInstrumentedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        public NotInstrumentedException(String reason) {
            super(reason);
        }
    }
}
