package dev.lockstep.threads.jdk;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.ProcessLaunch;
import dev.lockstep.threads.substitution.Replaces;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The system properties of one incarnation, and the defaults derived from them.
 */
public final class SystemProperties {
    /** The properties copied from the host. They describe the JDK, on which a run depends anyway. */
    private static final List<String> OF_JDK = List.of(
            "java.version", "java.specification.version", "java.vm.specification.version", "java.class.version");

    private static final Map<String, String> FIXED = Map.ofEntries(
            Map.entry("java.vendor", "Lockstep"),
            Map.entry("java.vm.vendor", "Lockstep"),
            Map.entry("java.vm.name", "OpenJDK 64-Bit Server VM"),
            Map.entry("os.name", "Linux"),
            Map.entry("os.arch", "amd64"),
            Map.entry("os.version", "6.1"),
            Map.entry("sun.arch.data.model", "64"),
            Map.entry("file.encoding", "UTF-8"),
            Map.entry("file.separator", "/"),
            Map.entry("path.separator", ":"),
            Map.entry("line.separator", "\n"),
            Map.entry("java.io.tmpdir", "/tmp"),
            Map.entry("java.home", "/jdk"),
            Map.entry("java.class.path", ""),
            Map.entry("user.dir", "/"),
            Map.entry("user.home", "/"),
            Map.entry("user.name", "lockstep"),
            Map.entry("user.language", "en"),
            Map.entry("user.country", "US"));

    /** The further properties that every JVM has. */
    private static final Map<String, String> OF_JVM = Map.ofEntries(
            Map.entry("java.runtime.name", "OpenJDK Runtime Environment"),
            Map.entry("java.specification.name", "Java Platform API Specification"),
            Map.entry("java.specification.vendor", "Oracle Corporation"),
            Map.entry("java.vm.specification.name", "Java Virtual Machine Specification"),
            Map.entry("java.vm.specification.vendor", "Oracle Corporation"),
            Map.entry("java.vm.info", "mixed mode"),
            Map.entry("java.vendor.url", "https://openjdk.org/"),
            Map.entry("java.library.path", "/usr/lib"),
            Map.entry("sun.boot.library.path", "/jdk/lib"),
            Map.entry("sun.java.launcher", "SUN_STANDARD"),
            Map.entry("sun.management.compiler", "HotSpot 64-Bit Tiered Compilers"),
            Map.entry("sun.cpu.endian", "little"),
            Map.entry("sun.io.unicode.encoding", "UnicodeLittle"),
            Map.entry("sun.jnu.encoding", "UTF-8"),
            Map.entry("native.encoding", "UTF-8"),
            Map.entry("jdk.debug", "release"));

    private Properties properties = new Properties();

    /** Creates the standard properties and applies the given overrides. */
    public SystemProperties(Map<String, String> given) {
        OF_JDK.forEach(name -> properties.setProperty(name, System.getProperty(name)));
        new TreeMap<>(FIXED).forEach(properties::setProperty);
        given.forEach(properties::setProperty);
    }

    /** Adds the standard properties, unless they were given. */
    public void addDescriptionOfJvm() {
        new TreeMap<>(OF_JVM).forEach(properties::putIfAbsent);
        String version = properties.getProperty("java.version") + "+1";
        properties.putIfAbsent("java.runtime.version", version);
        properties.putIfAbsent("java.vm.version", version);
    }

    @Replaces(System.class)
    public static Properties getProperties() {
        return ofIncarnation().properties;
    }

    @Replaces(System.class)
    public static void setProperties(Properties properties) {
        ofIncarnation().properties = properties;
    }

    @Replaces(System.class)
    public static @Nullable String getProperty(String name) {
        return getProperties().getProperty(name);
    }

    @Replaces(System.class)
    public static @Nullable String getProperty(String name, @Nullable String fallback) {
        return getProperties().getProperty(name, fallback);
    }

    @Replaces(System.class)
    public static @Nullable String setProperty(String name, String value) {
        return (String) getProperties().setProperty(name, value);
    }

    @Replaces(System.class)
    public static @Nullable String clearProperty(String name) {
        return (String) getProperties().remove(name);
    }

    @Replaces(Boolean.class)
    public static boolean getBoolean(String name) {
        return Boolean.parseBoolean(getProperty(name));
    }

    @Replaces(Integer.class)
    public static @Nullable Integer getInteger(String name) {
        return getInteger(name, null);
    }

    @Replaces(Integer.class)
    public static @Nullable Integer getInteger(String name, int fallback) {
        return getInteger(name, (Integer) fallback);
    }

    @Replaces(Integer.class)
    public static @Nullable Integer getInteger(String name, @Nullable Integer fallback) {
        return decoded(name, Integer::decode, fallback);
    }

    @Replaces(Long.class)
    public static @Nullable Long getLong(String name) {
        return getLong(name, null);
    }

    @Replaces(Long.class)
    public static @Nullable Long getLong(String name, long fallback) {
        return getLong(name, (Long) fallback);
    }

    @Replaces(Long.class)
    public static @Nullable Long getLong(String name, @Nullable Long fallback) {
        return decoded(name, Long::decode, fallback);
    }

    @Replaces(System.class)
    public static @Nullable String getenv(String name) {
        return getenv().get(name);
    }

    @Replaces(System.class)
    public static Map<String, String> getenv() {
        return ProcessLaunch.current().environment();
    }

    @Replaces(System.class)
    public static String lineSeparator() {
        return "\n";
    }

    @Replaces(Charset.class)
    public static Charset defaultCharset() {
        return StandardCharsets.UTF_8;
    }

    @Replaces(Locale.class)
    public static Locale getDefault() {
        return Localization.locale();
    }

    @Replaces(Locale.class)
    public static Locale getDefault(Locale.Category category) {
        return category == Locale.Category.DISPLAY ? Localization.displayLocale() : Localization.formatLocale();
    }

    @Replaces(String.class)
    @SuppressWarnings("AnnotateFormatMethod") // it is never called from source code
    public static String format(String format, Object... values) {
        return String.format(Localization.formatLocale(), format, values);
    }

    @Replaces(String.class)
    public static String formatted(String format, Object... values) {
        return format(format, values);
    }

    private static <T> @Nullable T decoded(String name, Function<String, T> decoder, @Nullable T fallback) {
        String text = getProperty(name);
        try {
            return text == null ? fallback : decoder.apply(text);
        } catch (NumberFormatException notANumber) {
            return fallback;
        }
    }

    private static SystemProperties ofIncarnation() {
        return Incarnation.current().service(SystemProperties.class, () -> new SystemProperties(Map.of()));
    }
}
