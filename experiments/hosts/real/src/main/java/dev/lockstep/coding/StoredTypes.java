package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.util.DefaultClassResolver;
import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Maps stored class and member names to current ones. A class that only changed its package is found. Renames are never
 * guessed, because two classes with the same fields can mean different things; any jar declares them in {@value #MIGRATIONS}:
 *
 * <pre>
 * # a renamed class or package
 * org.example.Vote=org.example.Ballot
 * # a renamed field or enum constant, and a dropped record component
 * org.example.Ballot#round=term
 * org.example.Ballot#comment=
 * # a new field of a plain class, for which zero or null is valid
 * org.example.Entry+flags
 * </pre>
 */
final class StoredTypes extends DefaultClassResolver {
    static final String MIGRATIONS = "META-INF/lockstep/storage-migrations.properties";

    private static final String FORMAT_1_LAYOUTS = "META-INF/lockstep/storage-format-1.properties";

    /** The loader that finds protocols. */
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    private final Map<String, Properties> resources = new LinkedHashMap<>();
    private final Map<Class<?>, String> storedNames = new LinkedHashMap<>();

    @Override
    protected Class<?> getTypeByName(String stored) {
        Class<?> type = load(stored);
        if (type == null && stored.startsWith("[")) {
            return getTypeByName(
                            stored.startsWith("[L") ? stored.substring(2, stored.length() - 1) : stored.substring(1))
                    .arrayType();
        }
        type = type != null ? type : relocated(stored);
        String other = storedNames.putIfAbsent(type, stored);
        if (other != null && !other.equals(stored)) {
            throw new IllegalArgumentException(
                    "the stored classes " + other + " and " + stored + " cannot both be read as " + type.getName());
        }
        return type;
    }

    private Class<?> relocated(String stored) {
        for (int end = stored.length(); end > 0; end = separatorBefore(stored, end)) {
            String renamed = resource(MIGRATIONS).getProperty(stored.substring(0, end));
            Class<?> type = renamed == null ? null : load(renamed.strip() + stored.substring(end));
            if (type != null) {
                return type;
            }
        }
        List<String> moved = namesakes(stored);
        if (moved.size() != 1) {
            throw new IllegalArgumentException("the stored class " + stored
                    + " is not on the class path; if it was renamed, add " + stored + "=NEW_NAME to " + MIGRATIONS
                    + (moved.isEmpty() ? "" : " (candidates: " + String.join(", ", moved) + ")"));
        }
        return Objects.requireNonNull(load(moved.get(0)));
    }

    /**
     * Returns the classes with the same simple name whose packages share the first two segments, such as
     * {@code org.example}.
     */
    private List<String> namesakes(String stored) {
        int first = stored.indexOf('.');
        String root = stored.substring(0, Math.max(first, stored.indexOf('.', first + 1)) + 1);
        try {
            return ClassPath.from(loader).getAllClasses().stream()
                    .map(ClassPath.ClassInfo::getName)
                    .filter(name ->
                            name.startsWith(root) && withoutPackage(name).equals(withoutPackage(stored)))
                    .distinct()
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String withoutPackage(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static int separatorBefore(String name, int end) {
        return Math.max(name.lastIndexOf('.', end - 1), name.lastIndexOf('$', end - 1));
    }

    String memberName(Class<?> type, String stored) {
        return resource(MIGRATIONS)
                .getProperty(type.getName() + "#" + stored, stored)
                .strip();
    }

    boolean isOptional(Class<?> type, String field) {
        return resource(MIGRATIONS).containsKey(type.getName() + "+" + field);
    }

    /** Returns the layout of a class in storage format 1, or null if none is declared. */
    @Nullable
    String format1Layout(Class<?> type) {
        Properties layouts = resource(FORMAT_1_LAYOUTS);
        String name = storedNames.get(type);
        if (name != null || layouts.containsKey(type.getName())) {
            return layouts.getProperty(name != null ? name : type.getName());
        }
        // the stream omits the name of a final class in a field of that type
        return layouts.stringPropertyNames().stream()
                .sorted()
                .filter(former -> load(former) == null && relocated(former) == type)
                .findFirst()
                .map(layouts::getProperty)
                .orElse(null);
    }

    private @Nullable Class<?> load(String name) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    private Properties resource(String name) {
        return resources.computeIfAbsent(name, absent -> {
            Properties merged = new Properties();
            try {
                for (URL url : Collections.list(loader.getResources(name))) {
                    try (Reader reader = new InputStreamReader(url.openStream(), StandardCharsets.UTF_8)) {
                        merged.load(reader);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return merged;
        });
    }
}
