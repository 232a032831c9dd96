package dev.lockstep.threads.jdk;

import dev.lockstep.hosting.LogLine;
import org.jspecify.annotations.Nullable;

/** Receives the lines of Log4j 2's loggers, in place of their configured levels and appenders. */
public final class Log4j2Loggers {
    // a more severe level has a smaller number
    private static final int ERROR = 200;
    private static final int WARN = 300;
    private static final int INFO = 400;

    private Log4j2Loggers() {}

    /** Returns false for the logger through which Log4j reports on itself. */
    public static boolean isDiverted(Object logger) throws ReflectiveOperationException {
        return !logger.getClass().getName().endsWith(".SimpleLogger")
                || !nameOf(logger).equals("StatusLogger");
    }

    public static boolean isEnabled(Object level) throws ReflectiveOperationException {
        return numberOf(level) <= INFO;
    }

    public static void log(Object logger, Object level, @Nullable Object message, @Nullable Throwable thrown)
            throws ReflectiveOperationException {
        int number = numberOf(level);
        if (number <= INFO) {
            Class<?> api = level.getClass().getClassLoader().loadClass("org.apache.logging.log4j.message.Message");
            Logging.log(
                    number <= ERROR ? LogLine.Level.ERROR : number <= WARN ? LogLine.Level.WARN : LogLine.Level.INFO,
                    nameOf(logger),
                    message == null ? "" : String.valueOf(Slf4jBinding.call(api, "getFormattedMessage", message)),
                    thrown);
        }
    }

    private static int numberOf(Object level) throws ReflectiveOperationException {
        return (int) Slf4jBinding.call(level.getClass(), "intLevel", level);
    }

    private static String nameOf(Object logger) throws ReflectiveOperationException {
        Class<?> api = logger.getClass().getClassLoader().loadClass("org.apache.logging.log4j.Logger");
        return (String) Slf4jBinding.call(api, "getName", logger);
    }
}
