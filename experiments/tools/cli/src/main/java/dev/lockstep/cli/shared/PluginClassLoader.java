package dev.lockstep.cli.shared;

import dev.lockstep.check.Invariant;
import dev.lockstep.control.Controller;
import dev.lockstep.data.ClassFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.NodeLabel;
import dev.lockstep.network.LinkModel;
import dev.lockstep.node.Internal;
import dev.lockstep.probe.Probed;
import dev.lockstep.probe.Probes;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.threads.RuntimePool;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The class loader for the paths given with {@code --with}. It delegates to its parent first, so Lockstep's own classes
 * and libraries take precedence.
 */
@Internal
public final class PluginClassLoader extends URLClassLoader implements Probed {

    /** The name of this loader in stack traces. */
    static final String NAME = "added protocols";

    private static final Pattern CLASS_NAME = Pattern.compile("\\w+(?:[./]\\w+)+(?:\\$\\w+)*");

    private final List<String> typed;
    private final @Nullable Probes probes;
    /** Null unless this loader is {@link #reloadable}. */
    private volatile @Nullable Consumer<Path> resourceListener;

    private PluginClassLoader(List<String> typed, URL[] urls, ClassLoader parent, @Nullable Probes probes) {
        super(NAME, urls, parent);
        this.typed = typed;
        this.probes = probes;
    }

    /**
     * Opens jars, class directories, and Maven or Gradle project directories.
     *
     * @param probes the probes that count suspicious calls in the loaded classes, or null to load them unmodified
     * @throws InvalidInputException if a path is none of these
     */
    public static PluginClassLoader open(List<String> paths, ClassLoader parent, @Nullable Probes probes) {
        URL[] urls = paths.stream()
                .flatMap(place -> validFiles(place).stream())
                .map(PluginClassLoader::url)
                .toArray(URL[]::new);
        return new PluginClassLoader(List.copyOf(paths), urls, parent, probes);
    }

    /**
     * Prepares this loader to be replaced by one that loads newer classes. It then also loads the classes of a directory
     * that is on the parent's class path too, as under Maven, and clears all caches of its classes when it is closed.
     *
     * @param listener notified before a resource is looked up in a class directory
     */
    void reloadable(Consumer<Path> listener) {
        resourceListener = listener;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (resourceListener == null || !isInSharedDirectory(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    private boolean isInSharedDirectory(String className) {
        String file = className.replace('.', '/') + ".class";
        URL own = findResource(file);
        return own != null
                && own.getProtocol().equals("file")
                && own.toString().equals(String.valueOf(getParent().getResource(file)));
    }

    @Override
    public @Nullable URL findResource(String name) {
        reportLookup(name);
        return super.findResource(name);
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        reportLookup(name);
        return super.findResources(name);
    }

    private void reportLookup(String resource) {
        Consumer<Path> listener = resourceListener;
        if (listener == null || resource.endsWith(".class")) {
            return;
        }
        try {
            files().stream()
                    .filter(Files::isDirectory)
                    .forEach(directory -> listener.accept(directory.resolve(resource)));
        } catch (InvalidPathException e) {
            // no file can have this name
        }
    }

    /** Returns the paths as the user typed them. */
    List<String> typed() {
        return typed;
    }

    /** Returns the resolved jars and class directories. */
    List<Path> files() {
        return Arrays.stream(getURLs())
                .map(url -> Path.of(URI.create(url.toString())))
                .toList();
    }

    /**
     * Validates the loaded protocols before the command starts.
     *
     * @throws InvalidInputException if the paths provide no protocol, experiment, controller, link model, invariant or metric
     * @throws LinkageError if a protocol was built for an incompatible version of Java or Lockstep
     */
    void requireProtocol() {
        if (!providesService(Protocol.class) && !providesService(CatalogEntry.class) && !providesNamedClass()) {
            throw invalid(
                    String.join(" " + AddedProtocols.OPTION + " ", typed),
                    "must contain a protocol: a file META-INF/services/" + Protocol.class.getName()
                            + " that names its class; or a class that implements " + Controller.class.getName() + ", "
                            + LinkModel.class.getName() + " or "
                            + Invariant.class.getName() + "; or a constant of type Metric or NodeLabel");
        }
        for (Protocol<?> protocol : Protocols.all()) {
            for (Method method : protocol.getClass().getMethods()) {
                if (Modifier.isAbstract(method.getModifiers())) {
                    throw new AbstractMethodError(protocol.getClass().getName() + " has no method " + method.getName());
                }
            }
        }
    }

    /**
     * Returns the probes that count suspicious calls.
     *
     * @throws IllegalStateException if the classes are not instrumented
     */
    @Override
    public Probes probes() {
        if (probes == null) {
            throw new IllegalStateException("the classes have no probes");
        }
        return probes;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        URL url = probes == null ? null : findResource(file);
        if (probes == null || url == null) {
            return super.findClass(name);
        }
        try (InputStream in = url.openStream()) {
            byte[] type = probes.instrument(in.readAllBytes());
            return defineClass(name, type, 0, type.length, new CodeSource(place(url, file), (Certificate[]) null));
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Returns the names of the jars and directories that contain the classes mentioned in an error message. */
    Set<String> locationsOfClassesIn(@Nullable String text) {
        Set<String> providesService = new TreeSet<>();
        Matcher mentioned = CLASS_NAME.matcher(String.valueOf(text));
        while (mentioned.find()) {
            String name = mentioned.group().replace('.', '/');
            // the match may be a qualified method name
            String owner = name.substring(0, name.lastIndexOf('/'));
            String file = (findResource(name + ".class") == null ? owner : name) + ".class";
            URL url = findResource(file);
            if (url != null) {
                try {
                    Path place = Path.of(place(url, file).toURI());
                    int parts = place.getNameCount();
                    // for a directory, "target/classes" is more informative than "classes"
                    providesService.add(place.subpath(Math.max(0, parts - (Files.isDirectory(place) ? 2 : 1)), parts)
                            .toString());
                } catch (IOException | URISyntaxException e) {
                    throw new IllegalStateException("no place for " + url, e);
                }
            }
        }
        return providesService;
    }

    /** Returns the jar or directory that contains a class file. */
    private static URL place(URL url, String file) throws IOException {
        return url.openConnection() instanceof JarURLConnection jar
                ? jar.getJarFileURL()
                : new URL(url.toString().substring(0, url.toString().length() - file.length()));
    }

    @Override
    public void close() {
        try {
            super.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            if (resourceListener != null) {
                resourceListener = null;
                clearCaches();
            }
        }
    }

    private void clearCaches() {
        Protocols.forget(this);
        RuntimePool.forget(this);
        LockstepMapper.clearCaches();
        for (Path jar : ClassFiles.withManifestClassPath(files())) {
            try {
                // URL.openStream leaves the jar open in a JVM-wide cache, which would serve its old contents
                if (!Files.isDirectory(jar)
                        && URI.create("jar:" + url(jar) + "!/").toURL().openConnection()
                                instanceof JarURLConnection cached) {
                    cached.getJarFile().close();
                }
            } catch (IOException e) {
                // a jar that cannot be opened is not in the cache
            }
        }
    }

    /** Scenarios name controllers, link models and invariants by class, so they need no service file. */
    private boolean providesNamedClass() {
        return files().stream()
                        .anyMatch(location -> ClassFiles.anyRefersTo(Controller.class, location)
                                || ClassFiles.anyRefersTo(CatalogEntry.class, location)
                                || ClassFiles.anyRefersTo(Metric.class, location)
                                || ClassFiles.anyRefersTo(NodeLabel.class, location)
                                || ClassFiles.anyRefersTo(LinkModel.class, location))
                || files().stream()
                        .flatMap(main -> Stream.concat(Stream.of(main), ClassFiles.testClassesNextTo(main).stream()))
                        .anyMatch(location -> ClassFiles.anyRefersTo(Invariant.class, location));
    }

    private boolean providesService(Class<?> service) {
        return findResource("META-INF/services/" + service.getName()) != null;
    }

    private static List<Path> validFiles(String place) {
        List<Path> files = files(place);
        if (!Files.isDirectory(path(place))) {
            requireJar(place, path(place));
        }
        return files;
    }

    /**
     * Resolves one path to jars and class directories, without opening them.
     *
     * @throws InvalidInputException if the path is missing, or is a project that was not compiled
     */
    static List<Path> files(String place) {
        Path path = path(place);
        if (!Files.exists(path)) {
            throw invalid(
                    place, "must be a jar, a class directory or a Maven or Gradle project, but there is no such file");
        }
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        if (Files.exists(path.resolve("pom.xml"))) {
            return ofProject(place, path);
        }
        boolean isGradle = Files.exists(path.resolve("build.gradle")) || Files.exists(path.resolve("build.gradle.kts"));
        return isGradle && !Files.isDirectory(path.resolve("META-INF")) ? ofGradleProject(place, path) : List.of(path);
    }

    private static List<Path> ofGradleProject(String place, Path project) {
        Path classes = project.resolve("build/classes/java/main");
        if (!Files.isDirectory(classes)) {
            throw invalid(place, "must be a compiled Gradle project: run gradle classes there first");
        }
        return Stream.of(classes, project.resolve("build/resources/main"))
                .filter(Files::isDirectory)
                .toList();
    }

    /**
     * Returns a Maven project's classes, plus any jars in {@code target/dependency}, the default output of
     * {@code dependency:copy-dependencies}.
     */
    private static List<Path> ofProject(String place, Path project) {
        Path classes = project.resolve("target").resolve("classes");
        if (!Files.isDirectory(classes)) {
            throw invalid(place, "must be a compiled Maven project: run mvn compile there first");
        }
        List<Path> files = new ArrayList<>(List.of(classes));
        Path libraries = project.resolve("target").resolve("dependency");
        if (Files.isDirectory(libraries)) {
            try (Stream<Path> jars = Files.list(libraries)) {
                jars.filter(jar -> jar.toString().endsWith(".jar")).sorted().forEach(files::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }

    private static Path path(String place) {
        try {
            return Path.of(place);
        } catch (InvalidPathException e) {
            throw invalid(place, "must be a jar, a class directory or a Maven or Gradle project");
        }
    }

    private static void requireJar(String place, Path path) {
        try (ZipFile jar = new ZipFile(path.toFile())) {
            if (jar.size() == 0) {
                throw invalid(place, "must be a jar with classes, but is empty");
            }
        } catch (IOException e) {
            throw invalid(place, "must be a jar, but cannot be read as one");
        }
    }

    private static URL url(Path path) {
        try {
            return path.toAbsolutePath().normalize().toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException("no address for " + path, e);
        }
    }

    private static InvalidInputException invalid(String place, String reason) {
        return new InvalidInputException(AddedProtocols.OPTION + " " + place + " " + reason);
    }
}
