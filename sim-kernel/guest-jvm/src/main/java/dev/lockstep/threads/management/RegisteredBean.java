package dev.lockstep.threads.management;

import com.google.common.reflect.TypeToken;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.DynamicMBean;
import javax.management.JMX;
import javax.management.MBeanException;
import javax.management.MBeanFeatureInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanNotificationInfo;
import javax.management.NotCompliantMBeanException;
import javax.management.NotificationBroadcaster;
import javax.management.NotificationListener;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import javax.management.ReflectionException;
import javax.management.RuntimeErrorException;
import javax.management.RuntimeMBeanException;
import javax.management.RuntimeOperationsException;
import javax.management.StandardMBean;
import org.jspecify.annotations.Nullable;

/** An object in an MBean server. It is introspected at its first use, because servers register thousands of beans that nobody reads. */
final class RegisteredBean {
    private static final ClassValue<Kind> KINDS = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            return Kind.of(type);
        }
    };

    final ObjectName name;
    final Object object;

    /** The listeners that the bean knows, by the listeners that were added through the server. */
    private @Nullable Map<NotificationListener, NotificationListener> relays;

    private @Nullable DynamicMBean dynamic;

    private enum Kind {
        DYNAMIC,
        STANDARD,
        MXBEAN,
        NONE;

        static Kind of(Class<?> type) {
            if (DynamicMBean.class.isAssignableFrom(type)) {
                return DYNAMIC;
            }
            List<Class<?>> interfaces = new ArrayList<>();
            Set<String> standardNames = new HashSet<>();
            for (Class<?> parent = type; parent != null; parent = parent.getSuperclass()) {
                standardNames.add(parent.getName() + "MBean");
                interfaces.addAll(List.of(parent.getInterfaces()));
            }
            Kind kind = NONE;
            for (int i = 0; i < interfaces.size(); i++) {
                Class<?> candidate = interfaces.get(i);
                if (standardNames.contains(candidate.getName()) && Modifier.isPublic(candidate.getModifiers())) {
                    return STANDARD;
                }
                kind = JMX.isMXBeanInterface(candidate) ? MXBEAN : kind;
                interfaces.addAll(List.of(candidate.getInterfaces()));
            }
            return kind;
        }
    }

    /** A call of the bean's own code. */
    interface Call<T, E extends Exception> {
        T on(DynamicMBean bean) throws E, MBeanException, ReflectionException;
    }

    RegisteredBean(ObjectName name, Object object) {
        this.name = name;
        this.object = object;
    }

    static void requireCompliant(Object object) throws NotCompliantMBeanException {
        if (KINDS.get(object.getClass()) == Kind.NONE) {
            throw new NotCompliantMBeanException(
                    "MBean class " + object.getClass().getName()
                            + " does not implement DynamicMBean, and follows neither the Standard MBean nor the MXBean conventions");
        }
    }

    DynamicMBean dynamic() {
        if (dynamic == null) {
            dynamic = object instanceof DynamicMBean own ? own : introspected();
        }
        return dynamic;
    }

    private DynamicMBean introspected() {
        try {
            return new StandardMBean(object, null, KINDS.get(object.getClass()) == Kind.MXBEAN);
        } catch (IllegalArgumentException notCompliant) {
            throw new RuntimeOperationsException(notCompliant, name + " is not a compliant MBean");
        }
    }

    /** Makes a call, and wraps its unchecked exception as an MBean server must. */
    <T, E extends Exception> T call(Call<T, E> call) throws E, MBeanException, ReflectionException {
        try {
            return call.on(dynamic());
        } catch (RuntimeException e) {
            throw wrapped(e);
        }
    }

    static RuntimeException wrapped(RuntimeException thrown) {
        return thrown instanceof RuntimeOperationsException
                        || thrown instanceof RuntimeErrorException
                        || thrown instanceof RuntimeMBeanException
                ? thrown
                : new RuntimeMBeanException(thrown, thrown.toString());
    }

    /** Returns the description of the bean. What the JDK has found by reflection is sorted, because its order differs between JVMs. */
    MBeanInfo info() {
        MBeanInfo info = dynamic().getMBeanInfo();
        if (!(dynamic() instanceof StandardMBean)) {
            return info;
        }
        MBeanNotificationInfo[] notifications = object instanceof NotificationBroadcaster broadcaster
                ? broadcaster.getNotificationInfo()
                : info.getNotifications();
        return new MBeanInfo(
                info.getClassName(),
                info.getDescription(),
                sorted(info.getAttributes()),
                sorted(info.getConstructors()),
                sorted(info.getOperations()),
                notifications,
                info.getDescriptor());
    }

    ObjectInstance instance() {
        return new ObjectInstance(
                name,
                object instanceof DynamicMBean own
                        ? own.getMBeanInfo().getClassName()
                        : object.getClass().getName());
    }

    /** Returns the object that a {@code StandardMBean} wraps, or else the registered object. */
    Object resource() {
        return object instanceof StandardMBean standard ? standard.getImplementation() : object;
    }

    /** Returns the listener that passes notifications on with the bean's name as their source. */
    @SuppressWarnings("ReferenceEquality") // the source is compared by identity
    NotificationListener relayTo(NotificationListener listener) {
        if (relays == null) {
            relays = new IdentityHashMap<>();
        }
        return relays.computeIfAbsent(listener, key -> (notification, handback) -> {
            if (notification.getSource() == object || notification.getSource() == resource()) {
                notification.setSource(name);
            }
            listener.handleNotification(notification, handback);
        });
    }

    boolean isInstanceOf(String className) {
        return instance().getClassName().equals(className)
                || Stream.of(object, resource())
                        .flatMap(part -> TypeToken.of(part.getClass()).getTypes().rawTypes().stream())
                        .anyMatch(type -> type.getName().equals(className));
    }

    private static <T extends MBeanFeatureInfo> T[] sorted(T[] features) {
        Arrays.sort(features, Comparator.comparing(MBeanFeatureInfo::getName).thenComparing(Object::toString));
        return features;
    }
}
