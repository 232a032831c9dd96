package dev.lockstep.threads.jdk;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.scheduler.ClassLoading;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * SLF4J loggers that write to {@link Logging}. They are dynamic proxies, so they work with any version of SLF4J on the
 * guest's class path.
 */
public final class Slf4jLoggers implements InvocationHandler {
    private static final String FACTORY = "org/slf4j/LoggerFactory";

    private final String name;
    private final Logging.Sink sink;

    private Slf4jLoggers(String name, Logging.Sink sink) {
        this.sink = sink;
        this.name = name;
    }

    @ReplacesInternal(FACTORY)
    public static Object getLogger(Object nameOrClass) throws ClassNotFoundException {
        return proxy(
                ClassLoading.callersLoader(),
                "org.slf4j.Logger",
                new Slf4jLoggers(
                        nameOrClass instanceof Class<?> type ? type.getName() : (String) nameOrClass, Logging::log));
    }

    @ReplacesInternal(FACTORY)
    public static Object getILoggerFactory() throws ClassNotFoundException {
        return factory(ClassLoading.callersLoader(), Logging::log);
    }

    /** Returns an {@code ILoggerFactory} of a class loader's SLF4J, whose loggers write to a sink. */
    public static Object factory(ClassLoader loader, Logging.Sink sink) throws ClassNotFoundException {
        return proxy(loader, "org.slf4j.ILoggerFactory", new Factory(loader, sink));
    }

    record Factory(ClassLoader loader, Logging.Sink sink) implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            return method.getName().equals("getLogger")
                    ? proxy(loader, "org.slf4j.Logger", new Slf4jLoggers((String) arguments[0], sink))
                    : new Slf4jLoggers("factory", sink).invoke(proxy, method, arguments);
        }
    }

    String name() {
        return name;
    }

    private static Object proxy(ClassLoader loader, String type, InvocationHandler handler)
            throws ClassNotFoundException {
        return Proxy.newProxyInstance(loader, new Class<?>[] {loader.loadClass(type)}, handler);
    }

    @SuppressWarnings("ReferenceEquality")
    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "debug", "trace" -> null;
            case "isDebugEnabled", "isTraceEnabled" -> false;
            case "isInfoEnabled", "isWarnEnabled", "isErrorEnabled" -> true;
            case "info" -> log(LogLine.Level.INFO, method.getParameterTypes(), arguments);
            case "warn" -> log(LogLine.Level.WARN, method.getParameterTypes(), arguments);
            case "error" -> log(LogLine.Level.ERROR, method.getParameterTypes(), arguments);
            case "getName", "toString" -> name;
            case "hashCode" -> name.hashCode();
            case "equals" -> proxy == arguments[0];
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    }

    /**
     * Logs one call. Its parameters are an optional marker, the pattern, and the pattern's arguments, the last of which
     * may be an exception.
     */
    private @Nullable Void log(LogLine.Level level, Class<?>[] types, Object[] arguments) {
        int first = types[0] == String.class ? 0 : 1;
        Object[] values = types[types.length - 1] == Object[].class && arguments[types.length - 1] != null
                ? (Object[]) arguments[types.length - 1]
                : Arrays.copyOfRange(arguments, first + 1, arguments.length);
        Throwable thrown = values.length > 0 && values[values.length - 1] instanceof Throwable last ? last : null;
        sink.log(
                level,
                name,
                format(String.valueOf(arguments[first]), values, values.length - (thrown == null ? 0 : 1)),
                thrown);
        return null;
    }

    static String format(String pattern, Object[] values, int count) {
        StringBuilder text = new StringBuilder();
        int from = 0;
        for (int i = 0, at = pattern.indexOf("{}"); i < count && at >= 0; i++, at = pattern.indexOf("{}", from)) {
            text.append(pattern, from, at).append(describe(values[i]));
            from = at + 2;
        }
        return text.append(pattern, from, pattern.length()).toString();
    }

    private static String describe(@Nullable Object value) {
        try {
            value = Texts.areReplaced() ? Objects.requireNonNull(Texts.deepArguments(new Object[] {value}))[0] : value;
            if (value != null && value.getClass().isArray()) {
                String nested = Arrays.deepToString(new Object[] {value});
                return nested.substring(1, nested.length() - 1);
            }
            return String.valueOf(value);
        } catch (RuntimeException e) {
            return "[toString() threw " + e + "]";
        }
    }
}
