package dev.lockstep.threads.loader;

import com.google.common.io.Closer;
import dev.lockstep.threads.files.ClassPathFiles;
import dev.lockstep.threads.files.FileNames;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the class files and resources of a guest that has its own class path: in the JDK, then in its jars, then in the
 * user's code. Lockstep's libraries are hidden. It defines no classes.
 *
 * <p>The user's code is whatever the loaders between the user's and Lockstep's provide. On the class path that it shares
 * with Lockstep, as in a unit test, it is the class directories and the jars of the given user classes.
 *
 * <p>This loader is never closed, because a run may outlive its eviction from the cache. Its jars are closed when it is
 * garbage collected, or by {@link #closeJars}.
 */
final class JarsFirstLoader extends ClassLoader {
    private static final ClassLoader LOCKSTEP = JarsFirstLoader.class.getClassLoader();
    private static final Set<String> MODULE_PACKAGES = ModuleLayer.boot().modules().stream()
            .flatMap(module -> module.getPackages().stream())
            .collect(Collectors.toSet());

    private final List<Path> jarPaths;
    private URLClassLoader jars;
    private final Map<String, JarFile> openJars = new ConcurrentHashMap<>();
    private final ClassLoader user;
    private final Set<String> userRoots;

    JarsFirstLoader(List<Path> jars, ClassLoader user, List<Class<?>> userClasses) {
        super(ClassLoader.getPlatformClassLoader());
        this.jars = loaderOf(jars);
        jarPaths = List.copyOf(jars);
        this.user = user;
        userRoots = userClasses.stream()
                .flatMap(type -> rootsOf(user, type.getName().replace('.', '/') + ".class").stream())
                .collect(Collectors.toSet());
    }

    private static URLClassLoader loaderOf(List<Path> jars) {
        return new URLClassLoader(jars.stream().map(JarsFirstLoader::urlOf).toArray(URL[]::new), null);
    }

    /** Closes the jars, and any streams of resources other than classes. The next lookup opens the jars again. */
    synchronized void closeJars() {
        try (Closer closer = Closer.create()) {
            closer.register(jars);
            openJars.values().forEach(closer::register);
            openJars.clear();
            jars = loaderOf(jarPaths);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close " + jarPaths, e);
        }
    }

    List<Path> jarPaths() {
        return jarPaths;
    }

    /** Returns the jars and directories of the user's code. */
    List<Path> userPaths() {
        List<Path> shared = ClassPathEntries.of(LOCKSTEP);
        Set<Path> roots = userRoots.stream()
                .map(ClassPathFiles::hostFileOf)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        List<Path> added = user.equals(LOCKSTEP) ? List.of() : ClassPathEntries.declaredBy(user);
        return ClassPathEntries.of(user).stream()
                .filter(path -> !shared.contains(path)
                        || added.contains(path)
                        || roots.contains(path)
                        || Files.isDirectory(path))
                .toList();
    }

    /** Returns the host's class. Only classes that guests share with the host are requested. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return user.loadClass(name);
    }

    @Override
    protected synchronized @Nullable URL findResource(String name) {
        URL own = jars.findResource(name);
        return own != null ? own : userResources(name).stream().findFirst().orElse(null);
    }

    @Override
    protected synchronized Enumeration<URL> findResources(String name) throws IOException {
        List<URL> found = Collections.list(jars.findResources(name));
        Set<String> seen = found.stream().map(URL::toString).collect(Collectors.toSet());
        userResources(name).stream().filter(url -> seen.add(url.toString())).forEach(found::add);
        return Collections.enumeration(found);
    }

    /** Bypasses the JVM's cache of open jars, which never shrinks and would serve the old contents of a rebuilt jar. */
    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        URL url = isClassOutsideJdk(name) ? findResource(name) : getResource(name);
        if (url == null) {
            return null;
        }
        try {
            URLConnection connection = url.openConnection();
            connection.setUseCaches(false);
            return connection instanceof JarURLConnection entry && entry.getEntryName() != null
                    ? open(entry)
                    : connection.getInputStream();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + url, e);
        }
    }

    /** The JDK would search each of its modules for a class in a package that none of them has. */
    private static boolean isClassOutsideJdk(String name) {
        int slash = name.lastIndexOf('/');
        return slash > 0
                && name.endsWith(".class")
                && !MODULE_PACKAGES.contains(name.substring(0, slash).replace('/', '.'));
    }

    private synchronized InputStream open(JarURLConnection connection) throws IOException {
        String url = connection.getJarFileURL().toString();
        JarFile jar = openJars.get(url);
        if (jar == null) {
            jar = connection.getJarFile();
            openJars.put(url, jar);
        }
        InputStream entry = jar.getInputStream(jar.getEntry(connection.getEntryName()));
        if (!FileNames.IS_WINDOWS_HOST || !connection.getEntryName().endsWith(".class")) {
            return entry;
        }
        // the host may load a class after its run, while another worker closes the jars
        try (entry) {
            return new ByteArrayInputStream(entry.readAllBytes());
        }
    }

    private List<URL> userResources(String name) {
        List<URL> visible = resources(user, name);
        for (URL shared : resources(LOCKSTEP, name)) {
            if (!isUserCode(shared.toString()) && !isAdded(shared.toString(), name)) {
                visible.removeIf(url -> url.toString().equals(shared.toString()));
            }
        }
        return visible;
    }

    private boolean isUserCode(String url) {
        return url.startsWith("file:") || userRoots.stream().anyMatch(url::startsWith);
    }

    /** Returns whether the user added a jar explicitly that is also on Lockstep's class path. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isAdded(String url, String name) {
        return user != LOCKSTEP
                && user instanceof URLClassLoader added
                && url.equals(String.valueOf(added.findResource(name)));
    }

    /** Returns the URL prefixes of the jars and directories that contain a resource. */
    private static List<String> rootsOf(ClassLoader loader, String name) {
        return resources(loader, name).stream()
                .map(URL::toString)
                .filter(url -> url.endsWith(name))
                .map(url -> url.substring(0, url.length() - name.length()))
                .toList();
    }

    private static List<URL> resources(ClassLoader loader, String name) {
        try {
            return new ArrayList<>(Collections.list(loader.getResources(name)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look up " + name, e);
        }
    }

    private static URL urlOf(Path path) {
        try {
            return path.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException("no URL for " + path, e);
        }
    }
}
