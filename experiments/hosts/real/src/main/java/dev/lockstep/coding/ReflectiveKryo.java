package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.util.Util;

/**
 * Makes Kryo access fields by reflection instead of {@code sun.misc.Unsafe}, of which the JVM warns (JEP 498). Both write
 * the same bytes.
 */
final class ReflectiveKryo {

    private static final String PROPERTY = "kryo.unsafe";

    private ReflectiveKryo() {}

    /**
     * Must precede the first use of Kryo. Its only switch is a system property, which it reads once. The property is removed
     * again, so that another copy of Kryo in the user's program keeps its default.
     */
    static synchronized void select() {
        if (System.getProperty(PROPERTY) == null) {
            System.setProperty(PROPERTY, "false");
            try {
                var _ = Util.isUnsafeAvailable();
            } finally {
                System.clearProperty(PROPERTY);
            }
        }
    }
}
