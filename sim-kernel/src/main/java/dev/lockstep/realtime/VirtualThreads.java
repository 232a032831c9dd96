package dev.lockstep.realtime;

import java.lang.reflect.Method;
import java.util.concurrent.ThreadFactory;

/** Makes virtual threads where there are any. Found by reflection, as this is compiled for Java 17. */
final class VirtualThreads {

    private VirtualThreads() {}

    static void requireAvailable() {
        if (Runtime.version().feature() < 21) {
            throw new IllegalArgumentException(
                    "Java " + Runtime.version().feature() + " has no virtual threads: they require Java 21");
        }
    }

    /** Makes threads of this name. */
    static ThreadFactory named(String name) {
        requireAvailable();
        try {
            Class<?> builderType = Class.forName("java.lang.Thread$Builder");
            Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
            Method setName = builderType.getMethod("name", String.class);
            return (ThreadFactory) builderType.getMethod("factory").invoke(setName.invoke(builder, name));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JVM should have virtual threads", e);
        }
    }
}
