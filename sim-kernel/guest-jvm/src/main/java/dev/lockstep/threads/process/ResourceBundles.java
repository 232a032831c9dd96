package dev.lockstep.threads.process;

import dev.lockstep.threads.jdk.Localization;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** Finds resource bundles with the guest's locale as the default and the fallback, and caches them for each incarnation. */
public final class ResourceBundles {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final ResourceBundle.Control STANDARD = new Uncached(null);

    private final Map<Key, ResourceBundle> bundles = new HashMap<>();

    private record Key(String name, Locale locale, ClassLoader loader) {
        /** Omits the loader, whose hash code could draw an identity hash. */
        @Override
        public int hashCode() {
            return Objects.hash(name, locale);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key
                    && key.name.equals(name)
                    && key.locale.equals(locale)
                    && key.loader.equals(loader);
        }
    }

    private ResourceBundles() {}

    @Replaces(ResourceBundle.class)
    public static ResourceBundle getBundle(String name) {
        return getBundle(name, Localization.locale(), loaderOfCaller());
    }

    @Replaces(ResourceBundle.class)
    public static ResourceBundle getBundle(String name, Locale locale) {
        return getBundle(name, locale, loaderOfCaller());
    }

    @Replaces(ResourceBundle.class)
    public static ResourceBundle getBundle(String name, Locale locale, ClassLoader loader) {
        return find(name, locale, loader, STANDARD);
    }

    @Replaces(ResourceBundle.class)
    public static ResourceBundle getBundle(String name, Module module) {
        return getBundle(name, Localization.locale(), module);
    }

    @Replaces(ResourceBundle.class)
    public static ResourceBundle getBundle(String name, Locale locale, Module module) {
        return module.isNamed()
                ? ResourceBundle.getBundle(name, locale, module)
                : getBundle(name, locale, module.getClassLoader());
    }

    @Replaces(ResourceBundle.class)
    public static ResourceBundle getBundle(String name, ResourceBundle.Control control) {
        return getBundle(name, Localization.locale(), loaderOfCaller(), control);
    }

    @Replaces(ResourceBundle.class)
    public static ResourceBundle getBundle(String name, Locale locale, ResourceBundle.Control control) {
        return getBundle(name, locale, loaderOfCaller(), control);
    }

    @Replaces(ResourceBundle.class)
    public static ResourceBundle getBundle(
            String name, Locale locale, ClassLoader loader, ResourceBundle.Control control) {
        return find(name, locale, loader, new Uncached(Objects.requireNonNull(control)));
    }

    @Replaces(ResourceBundle.class)
    public static void clearCache() {
        clearCache(loaderOfCaller());
    }

    @Replaces(ResourceBundle.class)
    public static void clearCache(ClassLoader loader) {
        current().bundles.keySet().removeIf(key -> key.loader.equals(loader));
    }

    private static ResourceBundle find(String name, Locale locale, ClassLoader loader, ResourceBundle.Control control) {
        Key key = new Key(name, locale, loader);
        ResourceBundle bundle = current().bundles.get(key);
        if (bundle == null) {
            bundle = ResourceBundle.getBundle(name, locale, loader, control);
            current().bundles.put(key, bundle);
        }
        return bundle;
    }

    private static ClassLoader loaderOfCaller() {
        return STACK.walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type ->
                        type != ResourceBundles.class && !type.getModule().isNamed())
                .findFirst()
                .map(Class::getClassLoader)
                .orElseGet(() -> Incarnation.current().loader()));
    }

    private static ResourceBundles current() {
        return Incarnation.current().service(ResourceBundles.class, ResourceBundles::new);
    }

    /** Follows the guest's control, if there is one, but keeps bundles out of the JVM's cache. */
    private static final class Uncached extends ResourceBundle.Control {
        private final ResourceBundle.Control control;

        Uncached(ResourceBundle.@Nullable Control given) {
            control = given == null ? getControl(FORMAT_DEFAULT) : given;
        }

        @Override
        public List<String> getFormats(String name) {
            return control.getFormats(name);
        }

        @Override
        public List<Locale> getCandidateLocales(String name, Locale locale) {
            return control.getCandidateLocales(name, locale);
        }

        @Override
        public @Nullable Locale getFallbackLocale(String name, Locale locale) {
            try {
                if (control.getClass()
                                .getMethod("getFallbackLocale", String.class, Locale.class)
                                .getDeclaringClass()
                        != ResourceBundle.Control.class) {
                    return control.getFallbackLocale(name, locale);
                }
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("a control has no getFallbackLocale", e);
            }
            return locale.equals(Localization.locale()) ? null : Localization.locale();
        }

        @Override
        public @Nullable ResourceBundle newBundle(
                String name, Locale locale, String format, ClassLoader loader, boolean reloads)
                throws IllegalAccessException, InstantiationException, IOException {
            return control.newBundle(name, locale, format, loader, reloads);
        }

        @Override
        public long getTimeToLive(String name, Locale locale) {
            return TTL_DONT_CACHE;
        }
    }
}
