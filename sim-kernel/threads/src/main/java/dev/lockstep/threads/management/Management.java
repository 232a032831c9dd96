package dev.lockstep.threads.management;

import com.google.common.base.Defaults;
import dev.lockstep.threads.jdk.ProcessCalls;
import dev.lockstep.threads.net.Hosts;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.OperatingSystemMXBean;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * The JMX stubs of the revisions before {@code COMPLETE_JDK}, which the package {@code management} supersedes. Beans that a guest
 * registers are discarded, and platform beans return constants.
 */
public final class Management {
    private Management() {}

    @Replaces(ManagementFactory.class)
    public static MBeanServer getPlatformMBeanServer() {
        return inert(MBeanServer.class);
    }

    @Replaces(ManagementFactory.class)
    public static RuntimeMXBean getRuntimeMXBean() {
        return inert(RuntimeMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static ThreadMXBean getThreadMXBean() {
        return inert(ThreadMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static MemoryMXBean getMemoryMXBean() {
        return inert(MemoryMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static OperatingSystemMXBean getOperatingSystemMXBean() {
        return inert(OperatingSystemMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static ClassLoadingMXBean getClassLoadingMXBean() {
        return inert(ClassLoadingMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static List<GarbageCollectorMXBean> getGarbageCollectorMXBeans() {
        return List.of();
    }

    @Replaces(ManagementFactory.class)
    public static List<MemoryPoolMXBean> getMemoryPoolMXBeans() {
        return List.of();
    }

    @Replaces(ManagementFactory.class)
    public static List<?> getPlatformMXBeans(Class<?> type) {
        return List.of();
    }

    @Replaces(MBeanServerFactory.class)
    public static ArrayList<MBeanServer> findMBeanServer(@Nullable String agentId) {
        return new ArrayList<>();
    }

    private static <T> T inert(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(Management.class.getClassLoader(), new Class<?>[] {type}, Management::resultOf));
    }

    private static @Nullable Object resultOf(Object proxy, Method method, @Nullable Object @Nullable [] arguments) {
        Object[] given = arguments == null ? new Object[0] : arguments;
        return switch (method.getName()) {
            case "equals" -> proxy == given[0];
            case "getName" -> "1@" + Hosts.localName();
            case "getAvailableProcessors" -> ProcessCalls.availableProcessors(Runtime.getRuntime());
            case "registerMBean" -> given[1] instanceof ObjectName name ? new ObjectInstance(name, "") : null;
            default -> emptyValueOf(method.getReturnType());
        };
    }

    private static @Nullable Object emptyValueOf(Class<?> type) {
        if (type.isArray()) {
            return Array.newInstance(type.getComponentType(), 0);
        }
        if (type.isPrimitive()) {
            return Defaults.defaultValue(type);
        }
        return Stream.of("", List.of(), Set.of(), Map.of(), new MemoryUsage(0, 0, 0, 0))
                .filter(type::isInstance)
                .findFirst()
                .orElse(null);
    }
}
