package dev.lockstep.threads.reflection;

import dev.lockstep.threads.jdk.rewritten.ThreadBuilders;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets a guest look up exactly those methods of {@link Thread} that the running JDK has. Libraries detect virtual threads in this way. */
public final class ThreadMethods {
    private static final List<String> OF_BUILDERS = List.of("ofVirtual", "ofPlatform", "startVirtualThread");
    private static final List<String> OF_LATER_JDKS = List.of("isVirtual", "threadId");

    private ThreadMethods() {}

    /** Returns the class in which to look up a method of the given class. */
    public static Class<?> declarerOf(Class<?> type, @Nullable String name) throws NoSuchMethodException {
        if (type != GuestThread.class
                || name == null
                || !(OF_BUILDERS.contains(name) || OF_LATER_JDKS.contains(name))) {
            return type;
        }
        if (Arrays.stream(Thread.class.getMethods()).map(Method::getName).noneMatch(name::equals)) {
            throw new NoSuchMethodException(Thread.class.getName() + "." + name + "()");
        }
        try {
            return OF_BUILDERS.contains(name)
                    ? Class.forName(
                            ThreadBuilders.class.getName(),
                            false,
                            Incarnation.current().loader())
                    : type;
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
