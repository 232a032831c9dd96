package dev.lockstep.threads.reflection;

import dev.lockstep.threads.jdk.rewritten.ThreadBuilders;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets a guest look up the methods of {@link Thread} that {@link ThreadBuilders} has. Libraries detect virtual threads in this way. */
public final class ThreadMethods {
    private static final List<String> OF_BUILDERS = List.of("ofVirtual", "ofPlatform", "startVirtualThread");

    private ThreadMethods() {}

    /** Returns the class in which to look up a method of the given class. */
    public static Class<?> declarerOf(Class<?> type, @Nullable String name) {
        if (type != GuestThread.class || name == null || !OF_BUILDERS.contains(name)) {
            return type;
        }
        try {
            return Class.forName(
                    ThreadBuilders.class.getName(), false, Incarnation.current().loader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
