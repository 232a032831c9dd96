package dev.lockstep.threads.jdk;

import com.google.common.base.Throwables;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.scheduler.Incarnation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The guest's own SLF4J binding, which starts only when the guest asks for its factory or casts a logger. The binding's loggers can
 * be configured, but pass their lines to {@link Slf4jLoggers} instead of their appenders.
 */
public final class Slf4jBinding {
    private static final int INFO = 20;
    private static final int WARN = 30;
    private static final int ERROR = 40;

    private @Nullable Class<?> loggerClass;

    private Slf4jBinding() {}

    /** Returns the binding's counterpart of one of Lockstep's loggers or factories. Returns any other object unchanged. */
    public static @Nullable Object real(@Nullable Object object) throws ReflectiveOperationException {
        Object handler =
                object != null && Proxy.isProxyClass(object.getClass()) ? Proxy.getInvocationHandler(object) : null;
        if (!(handler instanceof Slf4jLoggers || handler instanceof Slf4jLoggers.Factory)) {
            return object;
        }
        Object factory = start();
        if (factory == null) {
            return object;
        }
        return handler instanceof Slf4jLoggers logger ? loggerOf(factory, logger.name()) : factory;
    }

    /** Returns whether a logger is the binding's. Other implementations are wrappers, whose lines arrive through their delegates. */
    public static boolean isDiverted(Object logger) {
        return logger.getClass() == ofIncarnation().loggerClass;
    }

    /** Returns the logger that receives the calls of one of the binding's. */
    public static Object standIn(Object logger) throws ReflectiveOperationException {
        return Slf4jLoggers.getLogger(nameOf(logger));
    }

    /** Implements {@code LocationAwareLogger.log}. */
    public static void log(
            Object logger, int level, @Nullable String pattern, Object @Nullable [] values, @Nullable Throwable thrown)
            throws ReflectiveOperationException {
        if (level >= INFO) {
            Object[] given = Objects.requireNonNullElse(values, new Object[0]);
            Logging.log(
                    level >= ERROR ? LogLine.Level.ERROR : level >= WARN ? LogLine.Level.WARN : LogLine.Level.INFO,
                    nameOf(logger),
                    Slf4jLoggers.format(String.valueOf(pattern), given, given.length),
                    thrown);
        }
    }

    /** Returns the binding's factory, or null if there is none that logs. */
    private static @Nullable Object start() throws ReflectiveOperationException {
        ClassLoader loader = Incarnation.current().loader();
        if (SystemProperties.getProperty("slf4j.provider") == null
                && loader.getResource("org/slf4j/impl/StaticLoggerBinder.class") == null
                && loader.getResource("META-INF/services/org.slf4j.spi.SLF4JServiceProvider") == null) {
            return null;
        }
        Object factory = call(loader.loadClass("org.slf4j.LoggerFactory"), "getILoggerFactory", null);
        // SLF4J has its own factories for the time in which the binding starts, and for a missing binding
        if (factory.getClass().getName().startsWith("org.slf4j.helpers.")) {
            return null;
        }
        ofIncarnation().loggerClass = loggerOf(factory, "ROOT").getClass();
        return factory;
    }

    private static Object loggerOf(Object factory, String name) throws ReflectiveOperationException {
        return call(Incarnation.current().loader().loadClass("org.slf4j.ILoggerFactory"), "getLogger", factory, name);
    }

    private static String nameOf(Object logger) throws ReflectiveOperationException {
        return (String) call(Incarnation.current().loader().loadClass("org.slf4j.Logger"), "getName", logger);
    }

    /** Calls a method of a logging framework, whose types only the guest's class path has. */
    static Object call(Class<?> type, String name, @Nullable Object receiver, String... arguments)
            throws ReflectiveOperationException {
        try {
            return (arguments.length == 0 ? type.getMethod(name) : type.getMethod(name, String.class))
                    .invoke(receiver, (Object[]) arguments);
        } catch (InvocationTargetException e) {
            Throwables.throwIfUnchecked(Objects.requireNonNull(e.getCause()));
            throw e;
        }
    }

    private static Slf4jBinding ofIncarnation() {
        return Incarnation.current().service(Slf4jBinding.class, Slf4jBinding::new);
    }
}
