package dev.lockstep.threads.process;

import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import java.util.Optional;

/** Creates the objects whose classes a setting names. The JDK would look for them on the host's class path. */
final class Plugins {
    private Plugins() {}

    /** Returns the context class loader of the calling guest thread. */
    static ClassLoader loader() {
        ClassLoader context = GuestThread.currentThread().getContextClassLoader();
        return context == null ? Incarnation.current().loader() : context;
    }

    static <T> T create(String className, Class<T> type) throws ReflectiveOperationException {
        return loader().loadClass(className).asSubclass(type).getConstructor().newInstance();
    }

    /** Returns an instance of the guest's copy of a JDK class. */
    static <T> T createCopy(String className, Class<T> type) {
        try {
            return Class.forName(
                            CallSites.COPY_PREFIX + className,
                            true,
                            Incarnation.current().loader())
                    .asSubclass(type)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("cannot copy " + className, e);
        }
    }

    /** Returns an instance, unless the class is absent or is the JDK's. */
    static <T> Optional<T> createIfPresent(String className, Class<T> type) {
        try {
            return isOfJdk(className) ? Optional.empty() : Optional.of(create(className, type));
        } catch (ReflectiveOperationException | ClassCastException skippedAsByTheJdk) {
            // reflection also wraps the error that unwinds a crashed process
            Incarnation.current().caught(skippedAsByTheJdk);
            return Optional.empty();
        }
    }

    static boolean isOfJdk(String className) throws ClassNotFoundException {
        return loader().loadClass(className).getModule().isNamed();
    }
}
