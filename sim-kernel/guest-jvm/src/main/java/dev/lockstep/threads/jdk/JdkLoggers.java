package dev.lockstep.threads.jdk;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.InputStream;
import java.text.MessageFormat;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.logging.ConsoleHandler;
import java.util.logging.FileHandler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends the lines of {@code java.util.logging} and {@code System.Logger} to {@link Logging}. Handlers are never called,
 * and a guest's configuration is ignored, because it would be that of the whole JVM.
 */
public final class JdkLoggers {
    private static final Pattern PARAMETER = Pattern.compile("\\{\\d");

    private final Map<String, Logger> byName = new HashMap<>();

    private JdkLoggers() {}

    private static Logger named(String name) {
        return Incarnation.current()
                .service(JdkLoggers.class, JdkLoggers::new)
                .byName
                .computeIfAbsent(name, key -> {
                    Logger logger = new JulLogger(name);
                    logger.setLevel("".equals(name) ? Level.INFO : null);
                    return logger;
                });
    }

    @Replaces(Logger.class)
    public static Logger getLogger(String name) {
        return named(name);
    }

    @Replaces(Logger.class)
    public static Logger getLogger(String name, @Nullable String bundle) {
        return named(name);
    }

    @Replaces(value = LogManager.class, delegates = true)
    public static @Nullable Logger getLogger(LogManager manager, String name) {
        return named(name);
    }

    @Replaces(Logger.class)
    public static Logger getGlobal() {
        return named(Logger.GLOBAL_LOGGER_NAME);
    }

    @Replaces(Logger.class)
    public static Logger getAnonymousLogger() {
        return getAnonymousLogger(null);
    }

    @Replaces(Logger.class)
    public static Logger getAnonymousLogger(@Nullable String bundle) {
        return new JulLogger("anonymous");
    }

    @Replaces(value = LogManager.class, delegates = true)
    public static void reset(LogManager manager) {}

    @Replaces(value = LogManager.class, delegates = true)
    public static void readConfiguration(LogManager manager) {}

    @Replaces(value = LogManager.class, delegates = true)
    public static void readConfiguration(LogManager manager, InputStream in) {}

    @Replaces(value = LogManager.class, delegates = true)
    public static void updateConfiguration(
            LogManager manager, Function<String, BiFunction<String, String, String>> mapper) {}

    @Replaces(value = LogManager.class, delegates = true)
    public static void updateConfiguration(
            LogManager manager, InputStream in, Function<String, BiFunction<String, String, String>> mapper) {}

    /** Replaces the file handler by one that opens no file. */
    @Replaces(FileHandler.class)
    @SuppressWarnings("unused") // the constructors of FileHandler
    public static class NoFileHandler extends StreamHandler {
        public NoFileHandler() {}

        public NoFileHandler(String pattern) {}

        public NoFileHandler(String pattern, boolean append) {}

        public NoFileHandler(String pattern, int limit, int count) {}

        public NoFileHandler(String pattern, int limit, int count, boolean append) {}

        public NoFileHandler(String pattern, long limit, int count, boolean append) {}
    }

    /** A {@code System.Logger}. */
    public static final class SystemLogger implements System.Logger {
        private final JulLogger target;

        private SystemLogger(String name) {
            target = new JulLogger(name);
        }

        @Replaces(System.class)
        public static System.Logger getLogger(String name) {
            return new SystemLogger(name);
        }

        @Replaces(System.class)
        public static System.Logger getLogger(String name, ResourceBundle bundle) {
            return new SystemLogger(name);
        }

        @Override
        public String getName() {
            return target.getName();
        }

        @Override
        public boolean isLoggable(System.Logger.Level level) {
            return target.isLoggable(levelOf(level));
        }

        @Override
        public void log(System.Logger.Level level, @Nullable ResourceBundle bundle, String message, Throwable thrown) {
            target.logrb(levelOf(level), bundle, message, thrown);
        }

        @Override
        public void log(
                System.Logger.Level level, @Nullable ResourceBundle bundle, String format, Object... parameters) {
            target.logrb(levelOf(level), bundle, format, parameters);
        }

        private static java.util.logging.Level levelOf(System.Logger.Level level) {
            return switch (level) {
                case ERROR -> java.util.logging.Level.SEVERE;
                case WARNING -> java.util.logging.Level.WARNING;
                case INFO -> java.util.logging.Level.INFO;
                default -> java.util.logging.Level.FINE;
            };
        }
    }

    private static final class JulLogger extends Logger {
        private @Nullable Logger root;

        JulLogger(String name) {
            super(name, null);
            if ("".equals(name)) {
                // programs configure the root's default handler without checking that there is one
                addHandler(new ConsoleHandler());
            }
        }

        @Override
        public @Nullable Logger getParent() {
            if (root == null && !"".equals(getName())) {
                root = named("");
            }
            return root;
        }

        @Override
        public boolean isLoggable(Level level) {
            return level.intValue() >= Level.INFO.intValue();
        }

        @Override
        public void log(LogRecord record) {
            int value = record.getLevel().intValue();
            if (isLoggable(record.getLevel())) {
                LogLine.Level level = value >= Level.SEVERE.intValue()
                        ? LogLine.Level.ERROR
                        : value >= Level.WARNING.intValue() ? LogLine.Level.WARN : LogLine.Level.INFO;
                Logging.log(level, getName(), textOf(record), record.getThrown());
            }
        }

        /** Formats as {@code Formatter.formatMessage} does, but in the guest's locale. */
        private static String textOf(LogRecord record) {
            String format = String.valueOf(record.getMessage());
            ResourceBundle bundle = record.getResourceBundle();
            if (bundle != null && bundle.containsKey(format)) {
                format = String.valueOf(bundle.getObject(format));
            }
            Object[] parameters = record.getParameters();
            if (parameters == null
                    || parameters.length == 0
                    || !PARAMETER.matcher(format).find()) {
                return format;
            }
            try {
                return new MessageFormat(format, Locale.US)
                        .format(Texts.areReplaced() ? Texts.arguments(parameters) : parameters);
            } catch (RuntimeException malformed) {
                return format;
            }
        }
    }
}
