package dev.lockstep.threads.scheduler;

import dev.lockstep.threads.substitution.Replaces;
import java.lang.reflect.Member;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names under which guests see substitutes and generated classes. */
public final class VisibleNames {
    private static final ClassValue<Class<?>> NAMESAKES = new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> type) {
            return findNamesake(type);
        }
    };

    private static final Pattern SUBSTITUTE =
            Pattern.compile("(?<![\\w.$])(simulated\\.(?=java|sun|jdk|com\\.sun)|dev\\.lockstep\\.threads\\.[\\w.$]+)");

    private static final Pattern NUMBERS_IN_TEXT = Pattern.compile(
            "(?<=\\$\\$Lambda)(\\$\\d+)?/0x\\p{XDigit}+|(?<=jdk\\.proxy|\\$Proxy)\\d+|\\$\\$Variant\\d+");

    private VisibleNames() {}

    /** Returns the JDK class whose name a substitute or an array of substitutes goes by. Any other class is its own namesake. */
    public static Class<?> namesakeOf(Class<?> type) {
        return NAMESAKES.get(type);
    }

    /** Returns whether the JDK names classes in the text of an object of this class. */
    public static boolean namesClasses(Class<?> type) {
        return type.getModule() == Object.class.getModule()
                && (Member.class.isAssignableFrom(type)
                        || (Type.class.isAssignableFrom(type) && type != Class.class)
                        || type == Parameter.class
                        || type == ClassCastException.class
                        || type == NullPointerException.class
                        || ReflectiveOperationException.class.isAssignableFrom(type));
    }

    /** Removes the numbers from the names of generated classes, which depend on what the JVM has run before. */
    public static String withoutNumbers(String text) {
        return NUMBERS_IN_TEXT.matcher(text).replaceAll("");
    }

    /** Replaces the names of substitutes in a text that the JDK has built. */
    public static String withJdkNames(String text) {
        return SUBSTITUTE.matcher(text).replaceAll(name -> Matcher.quoteReplacement(jdkNameOf(name.group())));
    }

    /** Takes the prefix of a copy, or the name of a class that the name of a member may follow. */
    private static String jdkNameOf(String name) {
        if (name.equals(CallSites.COPY_PREFIX)) {
            return "";
        }
        Class<?> type = Class.forName(VisibleNames.class.getModule(), name);
        int member = name.lastIndexOf('.');
        if (type == null) {
            return member < 0 ? name : jdkNameOf(name.substring(0, member)) + name.substring(member);
        }
        return namesakeOf(type).getName();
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
