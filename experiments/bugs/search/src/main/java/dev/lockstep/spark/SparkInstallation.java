package dev.lockstep.spark;

import dev.lockstep.data.InvalidInputException;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The user's copy of Spark: on the class path, as under {@code spark-submit}, or else in {@code SPARK_HOME}.
 *
 * @param loader loads Spark's classes
 * @param defaults the settings in {@code spark-defaults.conf}, unless {@code spark-submit} has applied them
 * @param program Lockstep's class path, unless {@code spark-submit} sends it to the executors
 */
record SparkInstallation(ClassLoader loader, Map<String, String> defaults, List<Path> program) {

    private static final String MARKER = "org/apache/spark/SparkConf.class";
    private static final String LOG_PROPERTY = "log4j2.configurationFile";
    private static final String LOG_FILE = "log4j2.properties";

    /**
     * Locates Spark.
     *
     * @param home the value of {@code SPARK_HOME}
     * @throws InvalidInputException if Spark is not installed or this JVM cannot run it
     */
    static SparkInstallation find(@Nullable String home) {
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        if (own.getResource(MARKER) != null) {
            return new SparkInstallation(own, Map.of(), List.of());
        }
        if (home == null || home.isEmpty()) {
            throw new InvalidInputException("--on requires Apache Spark: set SPARK_HOME to its installation directory");
        }
        try {
            return load(Path.of(home), own);
        } catch (IOException e) {
            throw new InvalidInputException("SPARK_HOME=" + home + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static SparkInstallation load(Path home, ClassLoader own) throws IOException {
        ClassLoader loader = new SparkFirst(jars(home.resolve("jars")), own);
        if (loader.getResource(MARKER) == null) {
            throw new InvalidInputException(
                    "SPARK_HOME=" + home + " must be an Apache Spark installation, with spark-core in jars/");
        }
        if (!Object.class.getModule().isExported("sun.nio.ch", loader.getUnnamedModule())) {
            throw new InvalidInputException("--on requires the JVM option --add-opens=java.base/sun.nio.ch=ALL-UNNAMED:"
                    + " add it, or use the lockstep launcher or java -jar lockstep.jar");
        }
        String configured = System.getenv("SPARK_CONF_DIR");
        Path conf = configured == null ? home.resolve("conf") : Path.of(configured);
        if (System.getProperty(LOG_PROPERTY) == null) {
            Path log = conf.resolve(LOG_FILE);
            System.setProperty(
                    LOG_PROPERTY,
                    String.valueOf(Files.exists(log) ? log.toUri() : SparkInstallation.class.getResource(LOG_FILE)));
        }
        List<Path> program = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(Files::exists)
                .toList();
        return new SparkInstallation(loader, settings(conf.resolve("spark-defaults.conf")), program);
    }

    private static URL[] jars(Path directory) throws IOException {
        List<URL> jars = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.jar")) {
                for (Path file : files) {
                    jars.add(file.toUri().toURL());
                }
            }
        }
        jars.sort(Comparator.comparing(URL::toString));
        return jars.toArray(URL[]::new);
    }

    private static Map<String, String> settings(Path file) throws IOException {
        Properties properties = new Properties();
        if (Files.exists(file)) {
            try (Reader text = Files.newBufferedReader(file)) {
                properties.load(text);
            }
        }
        Map<String, String> settings = new TreeMap<>();
        properties
                .stringPropertyNames()
                .forEach(key -> settings.put(key, properties.getProperty(key).strip()));
        return settings;
    }

    /**
     * A class loader that gives Spark its own versions of Jackson, Netty and Kryo, and lets its in-process executor see
     * Lockstep.
     */
    private static final class SparkFirst extends URLClassLoader {

        private final ClassLoader lockstep;

        SparkFirst(URL[] jars, ClassLoader lockstep) {
            super(jars, ClassLoader.getPlatformClassLoader());
            this.lockstep = lockstep;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try {
                return super.findClass(name);
            } catch (ClassNotFoundException notSparks) {
                return lockstep.loadClass(name);
            }
        }

        @Override
        public Enumeration<URL> findResources(String name) throws IOException {
            List<URL> found = Collections.list(super.findResources(name));
            // Expose only Lockstep's own services; those of its libraries would conflict with Spark's versions.
            if (name.startsWith("META-INF/services/dev.lockstep.")) {
                found.addAll(Collections.list(lockstep.getResources(name)));
            }
            return Collections.enumeration(found);
        }
    }
}
