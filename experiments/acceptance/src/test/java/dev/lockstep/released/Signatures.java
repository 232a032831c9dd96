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

    private Signatures() {}

    /** The signatures of the {@link SupportedApi} in a module. */
    static SortedSet<String> of(Path module) {
        Signatures signatures = new Signatures();
        types(module).stream()
                .filter(type -> SupportedApi.contains(type.getName()))
                .forEach(signatures::add);
        return signatures.lines;
    }

    /** The signatures of one type and its nested types, except those marked internal. */
    static SortedSet<String> of(Class<?> type) {
        Signatures signatures = new Signatures();
        signatures.add(type);
        return signatures.lines;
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

    private void add(Class<?> type) {
        if (!isSeen(type.getModifiers(), type) || isInternal(type)) {
            return;
        }
        String name = type.getTypeName();
        lines.add(heading(type));
        Stream.concat(Stream.ofNullable(supportedSuperclass(type)), Arrays.stream(type.getGenericInterfaces()))
                .filter(above -> above != Object.class && above != Record.class && !isInternalInterface(above))
                .forEach(above -> lines.add(name + " is " + above.getTypeName()));
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            addMember(constructor, type, name + ".new" + parameters(constructor));
        }
        addMembers(type, type);
        for (Class<?> inner : type.getDeclaredClasses()) {
            add(inner);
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
    private void addMembers(Class<?> type, Class<?> declaring) {
        String name = type.getTypeName() + ".";
        for (Field field : declaring.getDeclaredFields()) {
            addMember(
                    field,
                    type,
                    name + field.getName() + ": " + field.getGenericType().getTypeName());
        }
        for (Method method : declaring.getDeclaredMethods()) {
            if (!OF_EACH_OBJECT.contains(method.getName())) {
                addMember(method, type, name + line(method));
            }
        }
        Stream.concat(Stream.ofNullable(declaring.getSuperclass()), Arrays.stream(declaring.getInterfaces()))
                .filter(above ->
                        above.getName().startsWith("dev.lockstep.") && !Modifier.isPublic(above.getModifiers()))
                .forEach(above -> addMembers(type, above));
    }

    private <M extends Member & AnnotatedElement> void addMember(M member, Class<?> type, String line) {
        if (!member.isSynthetic()
                && isSeen(member.getModifiers(), type)
                && !member.isAnnotationPresent(Internal.class)) {
            lines.add(line);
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
