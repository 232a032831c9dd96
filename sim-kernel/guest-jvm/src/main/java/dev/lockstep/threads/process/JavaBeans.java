package dev.lockstep.threads.process;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.beans.BeanInfo;
import java.beans.IntrospectionException;
import java.beans.Introspector;
import java.beans.PropertyEditor;
import java.beans.PropertyEditorManager;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The caches and registries of {@code java.beans}, which the JDK keeps for each group of real threads. */
public final class JavaBeans {
    private final Map<Class<?>, BeanInfo> infos = new IdentityHashMap<>();
    private final Map<Class<?>, Class<?>> editors = new IdentityHashMap<>();
    private String[] infoPackages = {"sun.beans.infos"};
    private String[] editorPackages = {"sun.beans.editors"};

    private JavaBeans() {}

    @Replaces(Introspector.class)
    public static BeanInfo getBeanInfo(Class<?> type) throws IntrospectionException {
        BeanInfo info = current().infos.get(type);
        if (info == null) {
            info = getBeanInfo(type, null, Introspector.USE_ALL_BEANINFO);
            current().infos.put(type, info);
        }
        return info;
    }

    @Replaces(Introspector.class)
    public static BeanInfo getBeanInfo(Class<?> type, int flags) throws IntrospectionException {
        return getBeanInfo(type, null, flags);
    }

    @Replaces(Introspector.class)
    public static BeanInfo getBeanInfo(Class<?> type, @Nullable Class<?> stop) throws IntrospectionException {
        return getBeanInfo(type, stop, Introspector.USE_ALL_BEANINFO);
    }

    /** Leaves nothing in the JVM's cache, because descriptors are mutable and may come from guest code. */
    @Replaces(Introspector.class)
    public static BeanInfo getBeanInfo(Class<?> type, @Nullable Class<?> stop, int flags)
            throws IntrospectionException {
        try {
            return Introspector.getBeanInfo(type, stop, flags);
        } finally {
            for (Class<?> cached = type; cached != null && cached != Object.class; cached = cached.getSuperclass()) {
                Introspector.flushFromCaches(cached);
            }
        }
    }

    @Replaces(Introspector.class)
    public static void flushCaches() {
        current().infos.clear();
    }

    @Replaces(Introspector.class)
    public static void flushFromCaches(Class<?> type) {
        current().infos.remove(Objects.requireNonNull(type));
    }

    @Replaces(Introspector.class)
    public static void setBeanInfoSearchPath(String @Nullable [] packages) {
        current().infoPackages = packages == null ? new String[0] : packages.clone();
    }

    @Replaces(Introspector.class)
    public static String[] getBeanInfoSearchPath() {
        return current().infoPackages.clone();
    }

    @Replaces(PropertyEditorManager.class)
    public static void setEditorSearchPath(String @Nullable [] packages) {
        current().editorPackages = packages == null ? new String[0] : packages.clone();
    }

    @Replaces(PropertyEditorManager.class)
    public static String[] getEditorSearchPath() {
        return current().editorPackages.clone();
    }

    @Replaces(PropertyEditorManager.class)
    public static void registerEditor(Class<?> type, @Nullable Class<?> editor) {
        current().editors.compute(type, (key, earlier) -> editor);
    }

    @Replaces(PropertyEditorManager.class)
    public static @Nullable PropertyEditor findEditor(Class<?> type) {
        return Stream.concat(
                        Stream.ofNullable(current().editors.get(type)).map(Class::getName),
                        Arrays.stream(current().editorPackages)
                                .map(prefix -> prefix + "." + type.getSimpleName() + "Editor"))
                .flatMap(name -> Plugins.createIfPresent(name, PropertyEditor.class).stream())
                .findFirst()
                .orElseGet(() -> PropertyEditorManager.findEditor(type));
    }

    private static JavaBeans current() {
        return Incarnation.current().service(JavaBeans.class, JavaBeans::new);
    }
}
