package dev.lockstep.threads.reflection;

import dev.lockstep.threads.loader.ClassNames;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.objectweb.asm.Type;

/**
 * Maps between JDK classes and their substitutes. A substitute that extends its original is hidden: guests see the original's
 * {@code Class}. Any other substitute is the {@code Class} that guests see, and only goes by the original's name.
 */
public final class Originals {
    private static final ClassValue<Class<?>> NAMESAKES = new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> type) {
            return findNamesake(type);
        }
    };

    private static final ClassValue<Class<?>> VISIBLE = new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> type) {
            Class<?> original = findNamesake(type);
            return !type.isArray() && original.isAssignableFrom(type) ? original : type;
        }
    };

    private static final Pattern SUBSTITUTE =
            Pattern.compile("(?<![\\w.$])(simulated\\.(?=java|sun|jdk|com\\.sun)|dev\\.lockstep\\.threads\\.[\\w.$]+)");

    private Originals() {}

    /** Replaces the names of substitutes in a text that the JDK has built. */
    public static String withJdkNames(String text) {
        return SUBSTITUTE.matcher(text).replaceAll(name -> Matcher.quoteReplacement(jdkNameOf(name.group())));
    }

    /** Takes the prefix of a copy, or the name of a class that the name of a member may follow. */
    private static String jdkNameOf(String name) {
        if (name.equals(CallSites.COPY_PREFIX)) {
            return "";
        }
        Class<?> type = Class.forName(Originals.class.getModule(), name);
        int member = name.lastIndexOf('.');
        if (type == null) {
            return member < 0 ? name : jdkNameOf(name.substring(0, member)) + name.substring(member);
        }
        return namesakeOf(type).getName();
    }

    /** Returns the class that guests see in place of the given one. */
    public static Class<?> visible(Class<?> type) {
        return VISIBLE.get(type);
    }

    /** Returns the JDK class whose name a substitute or an array of substitutes goes by. Any other class is its own namesake. */
    public static Class<?> namesakeOf(Class<?> type) {
        return NAMESAKES.get(type);
    }

    /** Returns the class that guests know by the name of the given one. */
    public static Class<?> inGuest(Class<?> type) {
        if (type == null || !type.getModule().isNamed()) {
            return type;
        }
        if (type.isArray()) {
            return inGuest(type.getComponentType()).arrayType();
        }
        String name = Type.getInternalName(type);
        String substitute = ClassNames.isNestedInHashTable(name)
                ? ClassNames.COPY_PREFIX + name
                : GuestLoader.currentPath().substitutions().typeFor(name);
        return substitute.equals(name) ? type : load(substitute);
    }

    /** Returns the copy of a hash table's class, and any other class unchanged. */
    static Class<?> copyOfHashTable(Class<?> type) {
        return isHashTable(type) ? load(ClassNames.COPY_PREFIX + Type.getInternalName(type)) : type;
    }

    /** Returns whether this is the JDK's class of a hash table that has a copy. */
    static boolean isHashTable(Class<?> type) {
        return type.getClassLoader() == null && ClassNames.isSubclassed(Type.getInternalName(type));
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(
                    name.replace('/', '.'), false, Incarnation.current().loader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Class<?> findNamesake(Class<?> type) {
        if (type.isArray()) {
            Class<?> element = namesakeOf(type.getComponentType());
            return element == type.getComponentType() ? type : element.arrayType();
        }
        String name = type.getName();
        if (name.startsWith(CallSites.COPY_PREFIX)) {
            try {
                return Class.forName(
                        name.substring(CallSites.COPY_PREFIX.length()), false, ClassLoader.getPlatformClassLoader());
            } catch (ClassNotFoundException ofLambda) {
                return type;
            }
        }
        Replaces replaces = name.startsWith("dev.lockstep.") ? type.getDeclaredAnnotation(Replaces.class) : null;
        return replaces == null ? type : replaces.value();
    }
}
