package dev.lockstep.threads.management;

import com.google.common.reflect.TypeToken;
import dev.lockstep.threads.jdk.Clocks;
import dev.lockstep.threads.net.Hosts;
import dev.lockstep.threads.process.GuestProcess;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.CompilationMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryManagerMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.OperatingSystemMXBean;
import java.lang.management.PlatformManagedObject;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.management.InstanceNotFoundException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerConnection;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerFactory;
import javax.management.MalformedObjectNameException;
import javax.management.NotificationEmitter;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** The platform beans and the MBean servers of an incarnation. */
public final class PlatformBeans {
    private static final String DEFAULT_DOMAIN = "DefaultDomain";

    private final List<PlatformBean> beans = new ArrayList<>(List.of(
            new JvmBeans.Launch(),
            new JvmBeans.Machine(),
            new JvmBeans.ClassLoading(),
            new JvmBeans.Compilation(),
            new JvmBeans.Loggers(),
            new ThreadsBean(),
            new VmOptions()));
    private final List<GuestMBeanServer> findable = new ArrayList<>();
    private @Nullable GuestMBeanServer platformServer;
    private int servers;

    private PlatformBeans() {
        beans.addAll(MemoryBeans.create());
    }

    @Replaces(ManagementFactory.class)
    public static RuntimeMXBean getRuntimeMXBean() {
        return getPlatformMXBean(RuntimeMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static OperatingSystemMXBean getOperatingSystemMXBean() {
        return getPlatformMXBean(OperatingSystemMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static ThreadMXBean getThreadMXBean() {
        return getPlatformMXBean(ThreadMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static MemoryMXBean getMemoryMXBean() {
        return getPlatformMXBean(MemoryMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static ClassLoadingMXBean getClassLoadingMXBean() {
        return getPlatformMXBean(ClassLoadingMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static CompilationMXBean getCompilationMXBean() {
        return getPlatformMXBean(CompilationMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static List<MemoryPoolMXBean> getMemoryPoolMXBeans() {
        return getPlatformMXBeans(MemoryPoolMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static List<MemoryManagerMXBean> getMemoryManagerMXBeans() {
        return getPlatformMXBeans(MemoryManagerMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static List<GarbageCollectorMXBean> getGarbageCollectorMXBeans() {
        return getPlatformMXBeans(GarbageCollectorMXBean.class);
    }

    @Replaces(ManagementFactory.class)
    public static <T extends PlatformManagedObject> T getPlatformMXBean(Class<T> type) {
        List<T> all = getPlatformMXBeans(type);
        if (all.size() > 1) {
            throw new IllegalArgumentException(type.getName() + " can have zero or more than one instances");
        }
        return all.get(0);
    }

    @Replaces(ManagementFactory.class)
    public static <T extends PlatformManagedObject> T getPlatformMXBean(MBeanServerConnection connection, Class<T> type)
            throws IOException {
        return newPlatformMXBeanProxy(
                connection, getPlatformMXBean(type).getObjectName().toString(), type);
    }

    @Replaces(ManagementFactory.class)
    public static <T extends PlatformManagedObject> List<T> getPlatformMXBeans(Class<T> type) {
        List<T> all = current().beans.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .collect(Collectors.toCollection(ArrayList::new));
        if (all.isEmpty()) {
            throw new IllegalArgumentException(type.getName() + " is not a platform management interface");
        }
        return all;
    }

    @Replaces(ManagementFactory.class)
    public static <T extends PlatformManagedObject> List<T> getPlatformMXBeans(
            MBeanServerConnection connection, Class<T> type) throws IOException {
        List<T> proxies = new ArrayList<>();
        for (T bean : getPlatformMXBeans(type)) {
            proxies.add(newPlatformMXBeanProxy(connection, bean.getObjectName().toString(), type));
        }
        return proxies;
    }

    @Replaces(ManagementFactory.class)
    public static <T> T newPlatformMXBeanProxy(MBeanServerConnection connection, String name, Class<T> type)
            throws IOException {
        try {
            ObjectName objectName = new ObjectName(name);
            if (!connection.isInstanceOf(objectName, type.getName())) {
                throw new IllegalArgumentException(name + " is not an instance of " + type);
            }
            return JMX.newMXBeanProxy(
                    connection,
                    objectName,
                    type,
                    connection.isInstanceOf(objectName, NotificationEmitter.class.getName()));
        } catch (MalformedObjectNameException | InstanceNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Replaces(ManagementFactory.class)
    public static Set<Class<?>> getPlatformManagementInterfaces() {
        return current().beans.stream()
                .flatMap(bean -> TypeToken.of(bean.getClass()).getTypes().interfaces().rawTypes().stream())
                .filter(JMX::isMXBeanInterface)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Replaces(ManagementFactory.class)
    public static MBeanServer getPlatformMBeanServer() {
        PlatformBeans own = current();
        if (own.platformServer == null) {
            own.platformServer = createMBeanServer();
            own.beans.forEach(own.platformServer::add);
        }
        return own.platformServer;
    }

    @Replaces(MBeanServerFactory.class)
    public static GuestMBeanServer createMBeanServer() {
        return createMBeanServer(null);
    }

    @Replaces(MBeanServerFactory.class)
    public static GuestMBeanServer createMBeanServer(@Nullable String domain) {
        GuestMBeanServer server = newMBeanServer(domain);
        current().findable.add(server);
        return server;
    }

    @Replaces(MBeanServerFactory.class)
    public static GuestMBeanServer newMBeanServer() {
        return newMBeanServer(null);
    }

    @Replaces(MBeanServerFactory.class)
    public static GuestMBeanServer newMBeanServer(@Nullable String domain) {
        long stamp = GuestProcess.current().startTime().toEpochMilli() + current().servers++;
        return new GuestMBeanServer(Hosts.localName() + "_" + stamp, domain == null ? DEFAULT_DOMAIN : domain);
    }

    @Replaces(MBeanServerFactory.class)
    public static ArrayList<MBeanServer> findMBeanServer(@Nullable String id) {
        return current().findable.stream()
                .filter(server -> id == null || id.equals(server.id()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Replaces(MBeanServerFactory.class)
    public static void releaseMBeanServer(MBeanServer server) {
        if (!current().findable.removeIf(server::equals)) {
            throw new IllegalArgumentException("MBeanServer was not in list!");
        }
    }

    @Replaces(MBeanServerBuilder.class)
    public static GuestMBeanServer newMBeanServer(
            MBeanServerBuilder builder,
            @Nullable String domain,
            @Nullable MBeanServer outer,
            MBeanServerDelegate delegate) {
        return newMBeanServer(domain);
    }

    @Replaces(MBeanServerBuilder.class)
    public static MBeanServerDelegate newMBeanServerDelegate(MBeanServerBuilder builder) {
        return newMBeanServer().delegate;
    }

    /** Returns the host of a JMX address that is created with the given one. The JDK would look up the machine's name for null. */
    public static String hostOrLocal(@Nullable String host) {
        return host == null ? Hosts.localName() : host;
    }

    /** Sets the id of a new {@code javax.management.MBeanServerDelegate}, which names the host and the time. */
    public static void stampServerId(Object delegate) {
        Privileged.write(delegate, "mbeanServerId", Hosts.localName() + "_" + Clocks.epochMillis());
    }

    private static PlatformBeans current() {
        return Incarnation.current().service(PlatformBeans.class, PlatformBeans::new);
    }
}
