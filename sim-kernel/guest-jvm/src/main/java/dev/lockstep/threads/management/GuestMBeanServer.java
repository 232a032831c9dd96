package dev.lockstep.threads.management;

import com.google.common.base.Throwables;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.Incarnation;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.InstanceAlreadyExistsException;
import javax.management.InstanceNotFoundException;
import javax.management.InvalidAttributeValueException;
import javax.management.ListenerNotFoundException;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.MBeanRegistration;
import javax.management.MBeanRegistrationException;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerNotification;
import javax.management.MalformedObjectNameException;
import javax.management.NotCompliantMBeanException;
import javax.management.Notification;
import javax.management.NotificationBroadcaster;
import javax.management.NotificationEmitter;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import javax.management.QueryEval;
import javax.management.QueryExp;
import javax.management.ReflectionException;
import javax.management.RuntimeOperationsException;
import javax.management.loading.ClassLoaderRepository;
import org.jspecify.annotations.Nullable;

/** An MBean server for simulated threads. Unlike the JDK's, it takes no real lock and does not read the machine's name or clock. */
public final class GuestMBeanServer implements MBeanServer {
    final Delegate delegate = new Delegate();

    private final String id;
    private final String defaultDomain;
    private final Map<ObjectName, RegisteredBean> beans = new LinkedHashMap<>();

    GuestMBeanServer(String id, String defaultDomain) {
        this.id = id;
        this.defaultDomain = defaultDomain;
        beans.put(MBeanServerDelegate.DELEGATE_NAME, new RegisteredBean(MBeanServerDelegate.DELEGATE_NAME, delegate));
    }

    String id() {
        return id;
    }

    void add(PlatformBean bean) {
        ObjectName name = bean.getObjectName();
        beans.put(name, new RegisteredBean(name, bean));
    }

    @Override
    public ObjectInstance registerMBean(Object object, @Nullable ObjectName proposed)
            throws InstanceAlreadyExistsException, MBeanRegistrationException, NotCompliantMBeanException {
        require(object != null, "Cannot add null object");
        RegisteredBean.requireCompliant(object);
        MBeanRegistration callbacks = object instanceof MBeanRegistration own ? own : null;
        ObjectName chosen = callbacks == null ? null : callBack(() -> callbacks.preRegister(this, proposed));
        boolean isRegistered = false;
        ObjectName name;
        try {
            name = qualified(chosen == null ? proposed : chosen);
            require(!name.isPattern(), "Repository: cannot add mbean for pattern name " + name);
            if (beans.putIfAbsent(name, new RegisteredBean(name, object)) != null) {
                throw new InstanceAlreadyExistsException(name.toString());
            }
            isRegistered = true;
            delegate.announce(MBeanServerNotification.REGISTRATION_NOTIFICATION, name);
        } finally {
            // nothing may run while a crash unwinds the thread
            if (callbacks != null && !Incarnation.current().hasEnded()) {
                callbacks.postRegister(isRegistered);
            }
        }
        return new ObjectInstance(
                name, new RegisteredBean(name, object).resource().getClass().getName());
    }

    @Override
    public void unregisterMBean(ObjectName name) throws InstanceNotFoundException, MBeanRegistrationException {
        RegisteredBean bean = find(name);
        require(
                !bean.name.equals(MBeanServerDelegate.DELEGATE_NAME),
                "The MBeanServerDelegate MBean cannot be unregistered");
        MBeanRegistration callbacks = bean.object instanceof MBeanRegistration own ? own : null;
        if (callbacks != null) {
            var _ = callBack(() -> {
                callbacks.preDeregister();
                return name;
            });
        }
        if (beans.remove(bean.name) == null) {
            throw new InstanceNotFoundException(name.toString());
        }
        delegate.announce(MBeanServerNotification.UNREGISTRATION_NOTIFICATION, bean.name);
        if (callbacks != null) {
            callbacks.postDeregister();
        }
    }

    @Override
    public ObjectInstance createMBean(String className, ObjectName name)
            throws ReflectionException, InstanceAlreadyExistsException, MBeanException, NotCompliantMBeanException {
        return registerMBean(instantiate(className), name);
    }

    @Override
    public ObjectInstance createMBean(String className, ObjectName name, ObjectName loader)
            throws ReflectionException, InstanceAlreadyExistsException, MBeanException, NotCompliantMBeanException,
                    InstanceNotFoundException {
        return registerMBean(instantiate(className, loader), name);
    }

    @Override
    public ObjectInstance createMBean(String className, ObjectName name, Object[] arguments, String[] signature)
            throws ReflectionException, InstanceAlreadyExistsException, MBeanException, NotCompliantMBeanException {
        return registerMBean(instantiate(className, arguments, signature), name);
    }

    @Override
    public ObjectInstance createMBean(
            String className, ObjectName name, ObjectName loader, Object[] arguments, String[] signature)
            throws ReflectionException, InstanceAlreadyExistsException, MBeanException, NotCompliantMBeanException,
                    InstanceNotFoundException {
        return registerMBean(instantiate(className, loader, arguments, signature), name);
    }

    @Override
    public Object instantiate(String className) throws ReflectionException, MBeanException {
        return instantiate(className, null, null);
    }

    @Override
    public Object instantiate(String className, ObjectName loader)
            throws ReflectionException, MBeanException, InstanceNotFoundException {
        return instantiate(className, loader, null, null);
    }

    @Override
    public Object instantiate(String className, Object @Nullable [] arguments, String @Nullable [] signature)
            throws ReflectionException, MBeanException {
        return construct(Incarnation.current().loader(), className, arguments, signature);
    }

    @Override
    public Object instantiate(
            String className, ObjectName loader, Object @Nullable [] arguments, String @Nullable [] signature)
            throws ReflectionException, MBeanException, InstanceNotFoundException {
        return construct(getClassLoader(loader), className, arguments, signature);
    }

    @Override
    public ObjectInstance getObjectInstance(ObjectName name) throws InstanceNotFoundException {
        return find(name).instance();
    }

    @Override
    public Set<ObjectInstance> queryMBeans(@Nullable ObjectName pattern, @Nullable QueryExp query) {
        return matching(pattern, query).map(RegisteredBean::instance).collect(Collectors.toCollection(HashSet::new));
    }

    @Override
    public Set<ObjectName> queryNames(@Nullable ObjectName pattern, @Nullable QueryExp query) {
        return matching(pattern, query).map(bean -> bean.name).collect(Collectors.toCollection(HashSet::new));
    }

    @Override
    public boolean isRegistered(ObjectName name) {
        return beans.containsKey(qualified(name));
    }

    @Override
    public Integer getMBeanCount() {
        return beans.size();
    }

    @Override
    public Object getAttribute(ObjectName name, String attribute)
            throws MBeanException, AttributeNotFoundException, InstanceNotFoundException, ReflectionException {
        return find(name).call(bean -> bean.getAttribute(attribute));
    }

    @Override
    public AttributeList getAttributes(ObjectName name, String[] attributes) throws InstanceNotFoundException {
        return find(name).dynamic().getAttributes(attributes);
    }

    @Override
    public void setAttribute(ObjectName name, Attribute attribute)
            throws InstanceNotFoundException, AttributeNotFoundException, InvalidAttributeValueException,
                    MBeanException, ReflectionException {
        try {
            find(name).dynamic().setAttribute(attribute);
        } catch (RuntimeException e) {
            throw RegisteredBean.wrapped(e);
        }
    }

    @Override
    public AttributeList setAttributes(ObjectName name, AttributeList attributes) throws InstanceNotFoundException {
        return find(name).dynamic().setAttributes(attributes);
    }

    @Override
    public Object invoke(ObjectName name, String operation, Object[] arguments, String[] signature)
            throws InstanceNotFoundException, MBeanException, ReflectionException {
        return find(name).call(bean -> bean.invoke(operation, arguments, signature));
    }

    @Override
    public String getDefaultDomain() {
        return defaultDomain;
    }

    @Override
    public String[] getDomains() {
        return beans.keySet().stream().map(ObjectName::getDomain).distinct().toArray(String[]::new);
    }

    @Override
    public void addNotificationListener(
            ObjectName name, NotificationListener listener, NotificationFilter filter, Object handback)
            throws InstanceNotFoundException {
        find(name, NotificationBroadcaster.class).addNotificationListener(relay(name, listener), filter, handback);
    }

    @Override
    public void addNotificationListener(
            ObjectName name, ObjectName listener, NotificationFilter filter, Object handback)
            throws InstanceNotFoundException {
        addNotificationListener(name, find(listener, NotificationListener.class), filter, handback);
    }

    @Override
    public void removeNotificationListener(ObjectName name, ObjectName listener)
            throws InstanceNotFoundException, ListenerNotFoundException {
        removeNotificationListener(name, find(listener, NotificationListener.class));
    }

    @Override
    public void removeNotificationListener(
            ObjectName name, ObjectName listener, NotificationFilter filter, Object handback)
            throws InstanceNotFoundException, ListenerNotFoundException {
        removeNotificationListener(name, find(listener, NotificationListener.class), filter, handback);
    }

    @Override
    public void removeNotificationListener(ObjectName name, NotificationListener listener)
            throws InstanceNotFoundException, ListenerNotFoundException {
        find(name, NotificationBroadcaster.class).removeNotificationListener(relay(name, listener));
    }

    @Override
    public void removeNotificationListener(
            ObjectName name, NotificationListener listener, NotificationFilter filter, Object handback)
            throws InstanceNotFoundException, ListenerNotFoundException {
        find(name, NotificationEmitter.class).removeNotificationListener(relay(name, listener), filter, handback);
    }

    @Override
    public MBeanInfo getMBeanInfo(ObjectName name) throws InstanceNotFoundException {
        return find(name).info();
    }

    @Override
    public boolean isInstanceOf(ObjectName name, String className) throws InstanceNotFoundException {
        return find(name).isInstanceOf(className);
    }

    @Override
    public @Nullable ClassLoader getClassLoaderFor(ObjectName name) throws InstanceNotFoundException {
        Object resource = find(name).resource();
        return resource instanceof PlatformBean || resource instanceof Delegate
                ? null
                : resource.getClass().getClassLoader();
    }

    @Override
    public ClassLoader getClassLoader(@Nullable ObjectName name) throws InstanceNotFoundException {
        return name == null ? Incarnation.current().loader() : find(name, ClassLoader.class);
    }

    @Override
    public ClassLoaderRepository getClassLoaderRepository() {
        return new SystemClasses();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    private RegisteredBean find(ObjectName name) throws InstanceNotFoundException {
        RegisteredBean bean = beans.get(qualified(name));
        if (bean == null) {
            throw new InstanceNotFoundException(name.toString());
        }
        return bean;
    }

    private <T> T find(ObjectName name, Class<T> type) throws InstanceNotFoundException {
        Object object = find(name).object;
        require(type.isInstance(object), "MBean " + name + " does not implement " + type.getName());
        return type.cast(object);
    }

    private NotificationListener relay(ObjectName name, NotificationListener listener)
            throws InstanceNotFoundException {
        return find(name).relayTo(listener);
    }

    private ObjectName qualified(@Nullable ObjectName name) {
        if (name == null) {
            throw new RuntimeOperationsException(new IllegalArgumentException("No object name specified"));
        }
        try {
            return name.getDomain().isEmpty() ? new ObjectName(defaultDomain + name) : name;
        } catch (MalformedObjectNameException e) {
            throw new RuntimeOperationsException(new IllegalArgumentException("Unexpected: " + e));
        }
    }

    private Stream<RegisteredBean> matching(@Nullable ObjectName given, @Nullable QueryExp query) {
        ObjectName pattern =
                given == null || given.getCanonicalName().isEmpty() ? ObjectName.WILDCARD : qualified(given);
        Collection<RegisteredBean> candidates = pattern.isPattern()
                ? List.copyOf(beans.values())
                : Stream.ofNullable(beans.get(pattern)).toList();
        return candidates.stream()
                .filter(bean -> pattern.apply(bean.name) && (query == null || satisfies(bean.name, query)));
    }

    private boolean satisfies(ObjectName name, QueryExp query) {
        MBeanServer previous = QueryEval.getMBeanServer();
        query.setMBeanServer(this);
        try {
            return query.apply(name);
        } catch (Exception doesNotApply) {
            return false;
        } finally {
            query.setMBeanServer(previous);
        }
    }

    private static Object construct(
            ClassLoader loader, String className, Object @Nullable [] arguments, String @Nullable [] signature)
            throws ReflectionException, MBeanException {
        List<String> wanted = signature == null ? List.of() : List.of(signature);
        try {
            for (Constructor<?> constructor : loader.loadClass(className).getConstructors()) {
                if (Arrays.stream(constructor.getParameterTypes())
                        .map(Class::getName)
                        .toList()
                        .equals(wanted)) {
                    return constructor.newInstance(arguments);
                }
            }
            throw new NoSuchMethodException("No such constructor");
        } catch (InvocationTargetException e) {
            Throwables.throwIfInstanceOf(e.getTargetException(), Error.class);
            throw new MBeanException((Exception) e.getTargetException(), "Exception thrown in the MBean's constructor");
        } catch (ReflectiveOperationException e) {
            throw new ReflectionException(e);
        }
    }

    private static @Nullable ObjectName callBack(Callable<@Nullable ObjectName> callback)
            throws MBeanRegistrationException {
        try {
            return callback.call();
        } catch (RuntimeException e) {
            throw RegisteredBean.wrapped(e);
        } catch (Exception e) {
            throw e instanceof MBeanRegistrationException own ? own : new MBeanRegistrationException(e);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new RuntimeOperationsException(new IllegalArgumentException(message), message);
        }
    }

    /** The bean that represents the server. */
    public final class Delegate extends MBeanServerDelegate {
        private Delegate() {}

        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // the id is constant
        @Override
        public String getMBeanServerId() {
            return id;
        }

        @Override
        public String getImplementationVersion() {
            return Objects.toString(SystemProperties.getProperty("java.runtime.version"), "");
        }

        private void announce(String type, ObjectName name) {
            Notification notification = new MBeanServerNotification(type, DELEGATE_NAME, 0, name);
            notification.setTimeStamp(
                    TimeUnit.NANOSECONDS.toMillis(Incarnation.current().epochNanos()));
            sendNotification(notification);
        }
    }

    private static final class SystemClasses implements ClassLoaderRepository {
        @Override
        public Class<?> loadClass(String name) throws ClassNotFoundException {
            return Incarnation.current().loader().loadClass(name);
        }

        @Override
        public Class<?> loadClassWithout(ClassLoader excluded, String name) throws ClassNotFoundException {
            return loadClass(name);
        }

        @Override
        public Class<?> loadClassBefore(ClassLoader stop, String name) throws ClassNotFoundException {
            return loadClass(name);
        }
    }
}
