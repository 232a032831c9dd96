package dev.lockstep.threads.process;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Keeps a guest's loggers and listeners out of the JVM's {@link LogManager}, and the host's loggers out of the guest's sight. */
public final class LogManagers {
    private final Set<String> names = new LinkedHashSet<>(List.of("", Logger.GLOBAL_LOGGER_NAME));

    private LogManagers() {}

    @Replaces(value = LogManager.class, delegates = true)
    public static boolean addLogger(LogManager manager, Logger logger) {
        return current().names.add(logger.getName());
    }

    @Replaces(value = LogManager.class, delegates = true)
    public static Enumeration<String> getLoggerNames(LogManager manager) {
        return Collections.enumeration(List.copyOf(current().names));
    }

    /** Ignores the listener, because a guest's logging configuration never changes. */
    @Replaces(value = LogManager.class, delegates = true)
    public static LogManager addConfigurationListener(LogManager manager, Runnable listener) {
        return manager;
    }

    /** Returns null, because the machine's logging configuration does not apply to a guest. */
    @Replaces(value = LogManager.class, delegates = true)
    public static @Nullable String getProperty(LogManager manager, String name) {
        return null;
    }

    private static LogManagers current() {
        return Incarnation.current().service(LogManagers.class, LogManagers::new);
    }
}
