package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Loads and instantiates the classes that a scenario names in a field {@code type}, next to their {@code settings}. */
@Internal
public final class UserClasses {

    private UserClasses() {}

    /** Returns the loader of the class path and of the paths that were added to it. */
    public static ClassLoader contextLoader() {
        return Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader());
    }

    /**
     * Loads a class without running any of its code.
     *
     * @param searched the jars and directories of the loader, from which a similar name is suggested
     * @throws IllegalArgumentException if the class is missing, or does not implement the contract
     */
    public static <T> Class<? extends T> load(String name, Class<T> contract, ClassLoader loader, List<Path> searched) {
        try {
            Class<?> type = Class.forName(name, false, loader);
            if (!contract.isAssignableFrom(type)) {
                throw new IllegalArgumentException("type=" + name + " must implement " + contract.getName());
            }
            return type.asSubclass(contract);
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw new IllegalArgumentException(
                    "type=" + name + " must be a class on the class path; add its jar or directory with --with"
                            + suggestion(name, searched),
                    e);
        }
    }

    /** Compares simple names, because a shared package makes all names similar, and the package may be the mistake. */
    private static String suggestion(String name, List<Path> searched) {
        List<String> known = searched.stream()
                .filter(Files::isDirectory)
                .flatMap(root -> ClassFiles.below(root).stream().map(root::relativize))
                .map(file -> file.toString().replace(File.separatorChar, '.').replaceFirst("\\.class$", ""))
                .sorted()
                .toList();
        return Suggestions.closest(
                        simpleName(name),
                        known.stream().map(UserClasses::simpleName).toList())
                .map(simple -> known.stream()
                        .filter(other -> simpleName(other).equals(simple))
                        .toList())
                .map(similar ->
                        "; did you mean " + Suggestions.closest(name, similar).orElse(similar.get(0)) + "?")
                .orElse("");
    }

    public static String simpleName(String name) {
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }

    /**
     * Creates an instance whose constructor takes nothing, a record of settings, the cluster or both, or a record of settings itself.
     *
     * @param cluster null if a constructor may not take it
     * @param describer describes an exception of the constructor
     */
    public static <T> T create(
            Class<T> type,
            @Nullable ObjectNode settings,
            @Nullable Record cluster,
            Function<Throwable, String> describer) {
        Optional<Constructor<?>> usable = Arrays.stream(type.getDeclaredConstructors())
                .filter(candidate -> !candidate.isSynthetic() && !Modifier.isAbstract(type.getModifiers()))
                .filter(candidate ->
                        Arrays.stream(candidate.getParameterTypes()).allMatch(Class::isRecord))
                .max(Comparator.<Constructor<?>, Boolean>comparing(
                                one -> takesSettings(one, cluster) == (settings != null))
                        .thenComparing(Constructor::getParameterCount)
                        .thenComparing(Constructor::toString));
        if (usable.isEmpty() && type.isRecord()) {
            return bind(type, settings);
        }
        Constructor<?> constructor = usable.orElseThrow(() -> new IllegalArgumentException("type=" + type.getName()
                + " must be a concrete top-level or static class with a constructor that takes nothing"
                + (cluster == null ? " or a record of settings" : ", a Cluster, a record of settings, or both")));
        if (settings != null && !takesSettings(constructor, cluster)) {
            throw new IllegalArgumentException(
                    "settings must be omitted, because no constructor of " + type.getName() + " takes a record");
        }
        Object[] arguments = Arrays.stream(constructor.getParameterTypes())
                .map(parameter -> parameter.isInstance(cluster) ? cluster : bind(parameter, settings))
                .toArray();
        try {
            constructor.setAccessible(true);
            return type.cast(constructor.newInstance(arguments));
        } catch (ReflectiveOperationException | ExceptionInInitializerError e) {
            throw new IllegalArgumentException(
                    "type=" + type.getName() + " cannot be created: it threw "
                            + describer.apply(Objects.requireNonNullElse(e.getCause(), e)),
                    e);
        }
    }

    private static boolean takesSettings(Constructor<?> constructor, @Nullable Record cluster) {
        return Arrays.stream(constructor.getParameterTypes()).anyMatch(parameter -> !parameter.isInstance(cluster));
    }

    /** Creates a record from its settings, which may be omitted if all have defaults. */
    public static <T> T bind(Class<T> type, @Nullable ObjectNode settings) {
        try {
            return LockstepMapper.settings()
                    .bind(settings == null ? JsonNodeFactory.instance.objectNode() : settings, type);
        } catch (InvalidInputException e) {
            IllegalArgumentException failure = new IllegalArgumentException("settings." + e.getMessage(), e);
            throw SettingTypes.isCause(e) ? SettingTypes.explain(type, failure) : failure;
        }
    }

    /**
     * Returns the settings from which {@link #bind} creates a record again.
     *
     * @throws IllegalArgumentException if a component cannot be written or read
     */
    public static ObjectNode settingsOf(Record record) {
        ObjectNode settings = components(record.getClass(), toTree(record));
        try {
            bind(record.getClass(), settings);
        } catch (IllegalArgumentException e) {
            throw SettingTypes.explain(record.getClass(), e);
        }
        return settings;
    }

    /** Returns the components in the tree of a record. The field {@code type} names it, so the name in a sealed interface is dropped. */
    public static ObjectNode components(Class<?> record, JsonNode tree) {
        return (ObjectNode)
                (ValueModule.isNamed(record) ? tree.values().iterator().next() : tree);
    }

    /**
     * Converts a user's value to a tree.
     *
     * @throws IllegalArgumentException if a component cannot be written
     */
    public static JsonNode toTree(Object value) {
        try {
            return LockstepMapper.settings().toTree(value);
        } catch (IllegalArgumentException e) {
            throw SettingTypes.explain(value.getClass(), e);
        }
    }
}
