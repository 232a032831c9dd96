package dev.lockstep.threads.defined;

import static java.lang.invoke.MethodType.methodType;

import dev.lockstep.threads.http.Urls;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLStreamHandlerFactory;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.SecureClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** The class loaders that a guest creates or extends; see {@link OwnLoader}. The guest's loader is their system class loader. */
public final class ClassLoaders {
    private ClassLoaders() {}

    @Replaces(URLClassLoader.class)
    public static URLClassLoader newInstance(URL[] urls) {
        return new GuestUrlClassLoader(urls);
    }

    @Replaces(URLClassLoader.class)
    public static URLClassLoader newInstance(URL[] urls, @Nullable ClassLoader parent) {
        return new GuestUrlClassLoader(urls, parent);
    }

    @Replaces(ClassLoader.class)
    public static Class<?> findSystemClass(ClassLoader loader, String name) throws ClassNotFoundException {
        return GuestLoader.current().loadClass(name);
    }

    /** Counts all classes of the class path as loaded, because other incarnations may have loaded any of them. */
    @Replaces(ClassLoader.class)
    public static @Nullable Class<?> findLoadedClass(ClassLoader loader, String name) {
        if (loader instanceof OwnLoader.Holder) {
            return LoaderInternals.findLoadedClass(loader, name);
        }
        try {
            return loader.loadClass(name);
        } catch (ClassNotFoundException absent) {
            return null;
        }
    }

    @Replaces(value = ClassLoader.class, delegates = true)
    public static Object getClassLoadingLock(ClassLoader loader, String name) {
        return loader instanceof OwnLoader.Holder ? LoaderInternals.loadingLock(loader, name) : loader;
    }

    @Replaces(value = ClassLoader.class, delegates = true)
    public static @Nullable Package getPackage(ClassLoader loader, String name) {
        return (Package) LoaderInternals.call(loader, "getPackage", methodType(Package.class, String.class), name);
    }

    /** Leaves out the attributes for the shared loader, whose packages all incarnations see. */
    @Replaces(value = ClassLoader.class, delegates = true)
    public static @Nullable Package definePackage(
            ClassLoader loader,
            String name,
            @Nullable String specificationTitle,
            @Nullable String specificationVersion,
            @Nullable String specificationVendor,
            @Nullable String title,
            @Nullable String version,
            @Nullable String vendor,
            @Nullable URL sealBase) {
        if (!(loader instanceof OwnLoader.Holder)) {
            GuestLoader shared = GuestLoader.current();
            MethodType unlessDefined = methodType(Package.class, String.class, Module.class);
            return (Package)
                    LoaderInternals.call(shared, "definePackage", unlessDefined, name, shared.getUnnamedModule());
        }
        MethodType type =
                methodType(Package.class, Collections.nCopies(7, String.class)).appendParameterTypes(URL.class);
        return (Package) LoaderInternals.call(
                loader,
                "definePackage",
                type,
                name,
                specificationTitle,
                specificationVersion,
                specificationVendor,
                title,
                version,
                vendor,
                sealBase);
    }

    @Replaces(ClassLoader.class)
    public static @Nullable URL getSystemResource(String name) {
        return GuestLoader.current().getResource(name);
    }

    @Replaces(ClassLoader.class)
    public static Enumeration<URL> getSystemResources(String name) throws IOException {
        return GuestLoader.current().getResources(name);
    }

    @Replaces(ClassLoader.class)
    public static @Nullable InputStream getSystemResourceAsStream(String name) {
        return GuestLoader.current().getResourceAsStream(name);
    }

    /** Returns the guest's loader instead of the host's, which a guest can reach through the class of a substitute. */
    static @Nullable ClassLoader visible(@Nullable ClassLoader loader) {
        boolean isVisible = loader == null
                || loader instanceof OwnLoader.Holder
                || ClassLoader.getPlatformClassLoader().equals(loader);
        return isVisible ? loader : GuestLoader.current();
    }

    private static @Nullable InputStream openOrNull(@Nullable URL url) {
        try {
            return url == null ? null : Urls.openStream(url);
        } catch (IOException unreadable) {
            return null;
        }
    }

    @Replaces(ClassLoader.class)
    @SuppressWarnings("this-escape") // the state only configures the JDK's part of the loader
    public static class GuestClassLoader extends ClassLoader implements OwnLoader.Holder {
        static {
            var _ = registerAsParallelCapable();
        }

        private final OwnLoader state = new OwnLoader(this);

        protected GuestClassLoader() {
            super(GuestLoader.current());
        }

        protected GuestClassLoader(@Nullable ClassLoader parent) {
            super(visible(parent));
        }

        protected GuestClassLoader(@Nullable String name, @Nullable ClassLoader parent) {
            super(name, visible(parent));
        }

        @Override
        public final OwnLoader lockstepState() {
            return state;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return state.loadClass(name);
        }

        @Override
        protected Object getClassLoadingLock(String name) {
            return state.lockFor(name);
        }

        @Override
        public @Nullable InputStream getResourceAsStream(String name) {
            return openOrNull(getResource(name));
        }
    }

    @Replaces(SecureClassLoader.class)
    @SuppressWarnings("this-escape") // the state only configures the JDK's part of the loader
    public static class GuestSecureClassLoader extends SecureClassLoader implements OwnLoader.Holder {
        static {
            var _ = registerAsParallelCapable();
        }

        private final OwnLoader state = new OwnLoader(this);

        protected GuestSecureClassLoader() {
            super(GuestLoader.current());
        }

        protected GuestSecureClassLoader(@Nullable ClassLoader parent) {
            super(visible(parent));
        }

        protected GuestSecureClassLoader(@Nullable String name, @Nullable ClassLoader parent) {
            super(name, visible(parent));
        }

        @Override
        public final OwnLoader lockstepState() {
            return state;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return state.loadClass(name);
        }

        @Override
        protected Object getClassLoadingLock(String name) {
            return state.lockFor(name);
        }

        @Override
        public @Nullable InputStream getResourceAsStream(String name) {
            return openOrNull(getResource(name));
        }
    }

    /** Reads from the node's disk. The JDK's part of this loader has no URL. */
    @Replaces(URLClassLoader.class)
    @SuppressWarnings("this-escape") // the state only configures the JDK's part of the loader
    public static class GuestUrlClassLoader extends URLClassLoader implements OwnLoader.Holder {
        static {
            var _ = registerAsParallelCapable();
        }

        private final OwnLoader state = new OwnLoader(this);
        private final SearchPath path;

        public GuestUrlClassLoader(URL[] urls) {
            this(urls, GuestLoader.current());
        }

        public GuestUrlClassLoader(URL[] urls, @Nullable ClassLoader parent) {
            this(null, urls, parent);
        }

        public GuestUrlClassLoader(
                URL[] urls, @Nullable ClassLoader parent, @Nullable URLStreamHandlerFactory factory) {
            this(null, urls, parent);
        }

        public GuestUrlClassLoader(
                @Nullable String name,
                URL[] urls,
                @Nullable ClassLoader parent,
                @Nullable URLStreamHandlerFactory factory) {
            this(name, urls, parent);
        }

        public GuestUrlClassLoader(@Nullable String name, URL[] urls, @Nullable ClassLoader parent) {
            super(name, new URL[0], visible(parent));
            path = new SearchPath(urls);
        }

        @Override
        public final OwnLoader lockstepState() {
            return state;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return state.loadClass(name);
        }

        @Override
        protected Object getClassLoadingLock(String name) {
            return state.lockFor(name);
        }

        @Override
        public @Nullable InputStream getResourceAsStream(String name) {
            return openOrNull(getResource(name));
        }

        @Override
        protected void addURL(@Nullable URL url) {
            if (url != null) {
                path.add(url);
            }
        }

        @Override
        public URL[] getURLs() {
            return path.urls();
        }

        @Override
        public @Nullable URL findResource(String name) {
            SearchPath.Resource found = path.first(name);
            return found == null ? null : found.url();
        }

        @Override
        public Enumeration<URL> findResources(String name) throws IOException {
            return Collections.enumeration(
                    path.all(name).stream().map(SearchPath.Resource::url).toList());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            SearchPath.Resource found = path.first(name.replace('.', '/') + ".class");
            if (found == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes;
            try {
                bytes = found.read();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
            String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
            Manifest manifest = found.root().manifest();
            if (manifest != null && !packageName.isEmpty() && getDefinedPackage(packageName) == null) {
                var _ = super.definePackage(packageName, manifest, found.root().url());
            }
            return DefinedClasses.defineClass(
                    this,
                    name,
                    bytes,
                    0,
                    bytes.length,
                    new CodeSource(found.root().url(), (CodeSigner[]) null));
        }

        @Override
        public void close() throws IOException {
            path.close();
        }
    }
}
