package dev.lockstep.released;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What code outside of Lockstep can name in a module, one signature a line: types, what they are, and their members. Only what
 * breaks a caller when it changes is in a line; so a record may become a class, and a type may get another supertype.
 */
final class Signatures {

    private static final Set<String> OF_EACH_OBJECT = Set.of("equals", "hashCode", "toString");

    private final SortedSet<String> lines = new TreeSet<>();
    private final Set<String> released;

    private Signatures(Set<String> released) {
        this.released = released;
    }

    /** The signatures of a module. Those outside the {@link SupportedApi} are included only if they have been released. */
    static SortedSet<String> of(Path module, Set<String> released) {
        Signatures signatures = new Signatures(released);
        types(module).forEach(type -> signatures.add(type, !SupportedApi.contains(type.getName())));
        return signatures.lines;
    }

    /** The signatures of one type and its nested types, except those marked internal. */
    static SortedSet<String> of(Class<?> type) {
        Signatures signatures = new Signatures(Set.of());
        signatures.add(type, false);
        return signatures.lines;
    }

    /** Whether a type is a released record whose canonical constructor is neither released nor internal. */
    static boolean isWidened(Class<?> type, Set<String> released) {
        if (!type.isRecord() || !released.contains(heading(type))) {
            return false;
        }
        Class<?>[] components = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        return Arrays.stream(type.getConstructors())
                .filter(constructor -> Arrays.equals(constructor.getParameterTypes(), components))
                .filter(canonical -> !canonical.isAnnotationPresent(Internal.class))
                .anyMatch(canonical -> !released.contains(type.getTypeName() + ".new" + parameters(canonical)));
    }

    private static String heading(Class<?> type) {
        return type.getTypeName() + " " + kind(type) + variables(type.getTypeParameters());
    }

    /** The types that stand in files of their own in a module. */
    static List<Class<?>> types(Path module) {
        Path sources = module.resolve(Path.of("src", "main", "java"));
        try (Stream<Path> files = Files.walk(sources)) {
            return files.map(file -> sources.relativize(file).toString())
                    .filter(name -> name.endsWith(".java") && !name.endsWith("-info.java"))
                    .sorted()
                    .<Class<?>>map(name -> load(name.replaceAll("\\.java$", "").replaceAll("[/\\\\]", ".")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Class<?> load(String name) {
        try {
            return Class.forName(name, false, Signatures.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(name + " has a source but no class: compile again", e);
        }
    }

    /** Whether a type is public only for other packages of Lockstep. */
    static boolean isInternal(Class<?> type) {
        return type.isAnnotationPresent(Internal.class) || type.getPackage().isAnnotationPresent(Internal.class);
    }

    private void add(Class<?> type, boolean isWithinInternal) {
        if (!isSeen(type.getModifiers(), type)) {
            return;
        }
        boolean isInternal = isWithinInternal || isInternal(type);
        String name = type.getTypeName();
        add(heading(type), isInternal);
        Stream.concat(Stream.ofNullable(supportedSuperclass(type)), Arrays.stream(type.getGenericInterfaces()))
                .filter(above -> above != Object.class && above != Record.class)
                .forEach(above -> add(name + " is " + above.getTypeName(), isInternal || isInternalInterface(above)));
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            addMember(constructor, type, name + ".new" + parameters(constructor), isInternal);
        }
        addMembers(type, type, isInternal);
        for (Class<?> inner : type.getDeclaredClasses()) {
            add(inner, isInternal);
        }
    }

    /** An internal exception may be inserted between a released one and its superclass. */
    private static Type supportedSuperclass(Class<?> type) {
        return Throwable.class.isAssignableFrom(type) && isInternal(type.getSuperclass())
                ? supportedSuperclass(type.getSuperclass())
                : type.getGenericSuperclass();
    }

    /** Implementing an internal interface is no guarantee to users. Its methods must be marked separately. */
    private static boolean isInternalInterface(Type type) {
        return type instanceof Class<?> plain && plain.isInterface() && plain.isAnnotationPresent(Internal.class);
    }

    private void add(String line, boolean isInternal) {
        if (!isInternal || released.contains(line)) {
            lines.add(line);
        }
    }

    private static String kind(Class<?> type) {
        int modifiers = type.getModifiers();
        if (type.isAnnotation()) {
            return "annotation";
        }
        if (type.isInterface()) {
            return type.isSealed() ? "sealed interface" : "interface";
        }
        if (Modifier.isAbstract(modifiers) && !type.isEnum()) {
            return type.isSealed() ? "sealed class" : "abstract class";
        }
        // The constants of an enum may have bodies, which makes it a class that is not final.
        return Modifier.isFinal(modifiers) || type.isEnum() ? "final class" : "class";
    }

    /** Members of supertypes that nobody outside can name are members of the type itself. */
    private void addMembers(Class<?> type, Class<?> declaring, boolean isInternal) {
        String name = type.getTypeName() + ".";
        for (Field field : declaring.getDeclaredFields()) {
            addMember(
                    field,
                    type,
                    name + field.getName() + ": " + field.getGenericType().getTypeName(),
                    isInternal);
        }
        for (Method method : declaring.getDeclaredMethods()) {
            if (!OF_EACH_OBJECT.contains(method.getName())) {
                addMember(method, type, name + line(method), isInternal);
            }
        }
        Stream.concat(Stream.ofNullable(declaring.getSuperclass()), Arrays.stream(declaring.getInterfaces()))
                .filter(above ->
                        above.getName().startsWith("dev.lockstep.") && !Modifier.isPublic(above.getModifiers()))
                .forEach(above -> addMembers(type, above, isInternal));
    }

    private <M extends Member & AnnotatedElement> void addMember(
            M member, Class<?> type, String line, boolean isInternal) {
        if (!member.isSynthetic() && isSeen(member.getModifiers(), type)) {
            add(line, isInternal || member.isAnnotationPresent(Internal.class));
        }
    }

    private static String line(Method method) {
        String kind = Modifier.isStatic(method.getModifiers())
                ? " static"
                : Modifier.isAbstract(method.getModifiers()) ? " abstract" : "";
        String returned = method.getGenericReturnType().getTypeName();
        return method.getName() + variables(method.getTypeParameters()) + parameters(method) + ": " + returned + kind;
    }

    private static String parameters(Executable member) {
        return names(member.getGenericParameterTypes(), "(", ")")
                + (member.getExceptionTypes().length == 0
                        ? ""
                        : names(member.getGenericExceptionTypes(), " throws ", ""));
    }

    private static String names(Type[] types, String before, String after) {
        return Arrays.stream(types).map(Type::getTypeName).collect(Collectors.joining(", ", before, after));
    }

    private static String variables(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Arrays.stream(variables)
                        .map(variable -> variable.getName() + bounds(variable))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    private static String bounds(TypeVariable<?> variable) {
        Type[] bounds = variable.getBounds();
        return bounds[0] == Object.class ? "" : names(bounds, " extends ", "");
    }

    /** Protected members are for those who extend the type, if anybody can. */
    private static boolean isSeen(int modifiers, Class<?> type) {
        return Modifier.isPublic(modifiers)
                || (Modifier.isProtected(modifiers) && !Modifier.isFinal(type.getModifiers()));
    }
}
