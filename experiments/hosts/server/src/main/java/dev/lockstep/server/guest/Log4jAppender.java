package dev.lockstep.server.guest;

import dev.lockstep.check.FailedCode;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.GuestServices;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * Reports what a process logs directly through Log4j 1 or reload4j. It is a dynamic proxy, because only the guest's
 * class path has their types.
 */
final class Log4jAppender implements InvocationHandler {
    private static final int INFO = 20_000;
    private static final int WARN = 30_000;
    private static final int ERROR = 40_000;

    private final GuestServices services;

    private Log4jAppender(GuestServices services) {
        this.services = services;
    }

    /** Adds an appender to the root logger, unless the library is absent or only a bridge to another. */
    static void install(GuestServices services) {
        ClassLoader loader = ClassLoader.getSystemClassLoader();
        // the bridges to SLF4J and Log4j 2 lack this class
        if (loader.getResource("org/apache/log4j/ProvisionNode.class") == null
                || loader.getResource("org/apache/log4j/bridge/AppenderAdapter.class") != null) {
            return;
        }
        try {
            Class<?> appender = loader.loadClass("org.apache.log4j.Appender");
            Class<?> logger = loader.loadClass("org.apache.log4j.Logger");
            logger.getMethod("addAppender", appender)
                    .invoke(
                            logger.getMethod("getRootLogger").invoke(null),
                            Proxy.newProxyInstance(loader, new Class<?>[] {appender}, new Log4jAppender(services)));
        } catch (ReflectiveOperationException e) {
            System.err.println("the log of Log4j is not visible: " + e);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
            throws ReflectiveOperationException {
        return switch (method.getName()) {
            case "doAppend" -> append(arguments[0]);
            case "getName", "toString" -> "lockstep";
            case "requiresLayout" -> false;
            case "hashCode" -> 0;
            case "equals" -> proxy == arguments[0];
            default -> null;
        };
    }

    private @Nullable Void append(Object event) throws ReflectiveOperationException {
        int level = (int) call(call(event, "getLevel"), "toInt");
        String logger = (String) call(event, "getLoggerName");
        // JMX is not simulated, so Log4j's own beans report errors that a real process would not have
        if (level >= INFO && !logger.startsWith("org.apache.log4j.jmx.")) {
            Object information = call(event, "getThrowableInformation");
            Throwable thrown = information == null ? null : (Throwable) call(information, "getThrowable");
            if (thrown != null) {
                services.emit(FailedCode.logged(Thread.currentThread().getName(), thrown));
            }
            services.emit(new LogLine(
                    level >= ERROR ? LogLine.Level.ERROR : level >= WARN ? LogLine.Level.WARN : LogLine.Level.INFO,
                    logger,
                    Thread.currentThread().getName(),
                    call(event, "getRenderedMessage") + (thrown == null ? "" : ": " + thrown)));
        }
        return null;
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
