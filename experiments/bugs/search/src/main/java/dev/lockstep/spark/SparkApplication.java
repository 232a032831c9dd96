package dev.lockstep.spark;

import dev.lockstep.explore.hunt.RemoteRunner;
import dev.lockstep.sweep.RemoteRuns;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * The calls to a {@code JavaSparkContext} that Lockstep needs. They are reflective, so that every build of Lockstep can use Spark
 * without downloading it. A failed call throws an {@link IllegalStateException} with Spark's message.
 */
final class SparkApplication {

    private final ClassLoader loader;
    private final Object context;

    /** Starts an application. System properties override {@code defaults}. */
    SparkApplication(ClassLoader loader, String master, Map<String, String> defaults) {
        this.loader = loader;
        this.context = inSpark(() -> {
            Class<?> confType = loader.loadClass("org.apache.spark.SparkConf");
            Object conf = confType.getConstructor().newInstance();
            call(conf, "setMaster", String.class, master);
            Method setIfMissing = confType.getMethod("setIfMissing", String.class, String.class);
            for (Map.Entry<String, String> setting : defaults.entrySet()) {
                setIfMissing.invoke(conf, setting.getKey(), setting.getValue());
            }
            return loader.loadClass("org.apache.spark.api.java.JavaSparkContext")
                    .getConstructor(confType)
                    .newInstance(conf);
        });
    }

    void addJar(Path jar) {
        inSpark(() -> call(context, "addJar", String.class, jar.toUri().toString()));
    }

    /** Returns the number of registered executors, excluding the driver. */
    int executors() {
        Object tracker = inSpark(() -> call(call(context, "sc"), "statusTracker"));
        return inSpark(() -> ((Object[]) call(tracker, "getExecutorInfos")).length - 1);
    }

    int defaultParallelism() {
        return inSpark(() -> (Integer) call(context, "defaultParallelism"));
    }

    /** Runs {@code parallelize(List.of(request), 1).map(task).first()}. */
    String execute(String request) {
        return inSpark(() -> {
            Class<?> function = loader.loadClass("org.apache.spark.api.java.function.Function");
            Object task = Proxy.newProxyInstance(loader, new Class<?>[] {function}, new Task());
            Object requests = context.getClass()
                    .getMethod("parallelize", List.class, int.class)
                    .invoke(context, List.of(request), 1);
            return (String) call(call(requests, "map", function, task), "first");
        });
    }

    void cancelAllJobs() {
        // Otherwise Spark would log each cancelled job.
        inSpark(() -> call(context, "setLogLevel", String.class, "OFF"));
        inSpark(() -> call(call(context, "sc"), "cancelAllJobs"));
    }

    void close() {
        inSpark(() -> call(context, "close"));
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }

    private static Object call(Object target, String method, Class<?> type, Object argument)
            throws ReflectiveOperationException {
        return target.getClass().getMethod(method, type).invoke(target, argument);
    }

    /**
     * Runs calls with Spark's loader as the context class loader. Spark finds its classes that way, and its threads
     * inherit the setting.
     */
    private <T> T inSpark(Callable<T> calls) {
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return calls.call();
        } catch (Exception | LinkageError e) {
            Throwable cause = e instanceof InvocationTargetException && e.getCause() != null ? e.getCause() : e;
            throw new IllegalStateException(cause.toString(), cause);
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    /** The function that executors run. */
    private record Task() implements InvocationHandler, Serializable {

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws ReflectiveOperationException {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(this, arguments);
            }
            String request = (String) arguments[0];
            return RemoteRunner.accepts(request) ? RemoteRunner.execute(request) : RemoteRuns.carryOut(request);
        }
    }
}
