package dev.lockstep.threads.scheduler;

import dev.lockstep.threads.substitution.Replaces;
import java.lang.reflect.Executable;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An exception that the guest would not get from a real JVM with the right options. An exception that merely mentions a
 * substitute is none: the same cast or lookup must succeed with the JDK's own classes.
 *
 * @param what the operation that failed
 * @param remedy what the user can do
 */
record Gap(Throwable thrown, String what, String remedy) {
    private static final String RUNTIME = "dev.lockstep.threads.";
    private static final String NATIVE_REMEDY =
            "Native code is not simulated: configure the library to use its Java implementation, if it has one.";
    static final String RUNTIME_REMEDY =
            "This is a limit of Lockstep: turn off the feature that makes this call, or test on real processes.";

    private static final Pattern DENIED =
            Pattern.compile("module (\\S+) does not \"?(open|export)s? ([\\w.]+)\"? to unnamed module");

    /** The messages of {@code MethodHandles.Lookup}, which name only the class. */
    private static final Pattern DENIED_LOOKUP =
            Pattern.compile("access to public member failed: ([\\w.$]+)\\.[\\w$<>]+"
                    + "|symbolic reference class is not accessible: \\w+ ([\\w.$]+)");

    private static final Pattern CAST =
            Pattern.compile("(?:class|Cannot cast) (\\S+) (?:cannot be cast to class|to) (\\S+)");
    private static final Pattern METHOD = Pattern.compile("([\\w.$]+)\\.([\\w$<>]+)\\((.*)\\)");
    private static final Pattern HANDLE = Pattern.compile("no such \\w+: ([\\w.$]+)\\.([\\w$]+)[(/]");

    /** The substitutes' methods whose {@code UnsupportedOperationException} the JDK specifies. */
    private static final List<String> UNSUPPORTED_BY_JDK = List.of("close", "copy", "remove");

    /** Returns the gap that an exception itself shows, whatever its causes, or null. */
    static @Nullable Gap of(Throwable thrown, ClassLoader loader) {
        if (thrown instanceof UnsatisfiedLinkError) {
            String message = String.valueOf(thrown.getMessage());
            return new Gap(
                    thrown,
                    NativeCode.isAbsent(thrown) ? message : "it needs native code (" + message + ")",
                    NATIVE_REMEDY);
        }
        if (thrown instanceof VerifyError) {
            return new Gap(
                    thrown,
                    "the JVM refuses a class that Lockstep has rewritten ("
                            + String.valueOf(thrown.getMessage())
                                    .lines()
                                    .findFirst()
                                    .orElse("") + ")",
                    "If a real JVM refuses it too, the jars do not match. Otherwise this is a bug in Lockstep.");
        }
        if (!isCandidate(thrown) || thrown.getClass().getClassLoader() != null) {
            return null;
        }
        String message = String.valueOf(thrown.getMessage());
        PackageAccess missing = missingAccess(message, loader);
        if (missing != null) {
            return new Gap(
                    thrown,
                    "it uses the JDK's package " + missing.packageName() + ", which is not "
                            + (missing.isOpen() ? "open" : "exported"),
                    "Add '" + missing.option() + "' to jvmOptions; a real JVM needs it too.");
        }
        // the JVM keeps only the text of what an initializer has thrown
        if (message.startsWith("Exception " + UnsatisfiedLinkError.class.getName())) {
            return new Gap(thrown, "it needs native code (" + message + ")", NATIVE_REMEDY);
        }
        return isCertainlyFromSubstitute(thrown, message, loader)
                ? new Gap(
                        thrown,
                        "it needs more than Lockstep's substitute for a class offers ("
                                + thrown.getClass().getSimpleName() + ": "
                                + message.replaceFirst(" \\(\\S+ (and \\S+ are|is) in .*", "") + ")",
                        RUNTIME_REMEDY)
                : null;
    }

    /** Returns one line with the operation, its call site and the remedy. */
    String describe() {
        String site = CallSites.innermostMethod(CallSites.fromGuestCall(thrown.getStackTrace()));
        return what + (site.equals(CallSites.UNKNOWN) ? "" : ", in " + site) + (remedy.isEmpty() ? "." : ". " + remedy);
    }

    private static @Nullable PackageAccess missingAccess(String message, ClassLoader loader) {
        Matcher denied = DENIED.matcher(message);
        if (denied.find()) {
            return new PackageAccess(
                    denied.group(1), denied.group(3), denied.group(2).equals("open"));
        }
        Matcher lookup = DENIED_LOOKUP.matcher(message);
        Class<?> type = lookup.lookingAt() ? load(lookup.group(lookup.group(1) == null ? 2 : 1), loader) : null;
        return type == null || type.getModule().isExported(type.getPackageName(), loader.getUnnamedModule())
                ? null
                : new PackageAccess(type.getModule().getName(), type.getPackageName(), false);
    }

    private static boolean isCandidate(Throwable thrown) {
        return thrown instanceof LinkageError
                || thrown instanceof ReflectiveOperationException
                || thrown instanceof InaccessibleObjectException
                || thrown instanceof ClassCastException
                || thrown instanceof UnsupportedOperationException
                || thrown instanceof InternalError
                || (thrown instanceof IllegalStateException
                        && thrown.getCause() instanceof ReflectiveOperationException);
    }

    private static boolean isCertainlyFromSubstitute(Throwable thrown, String message, ClassLoader loader) {
        try {
            return isFromSubstitute(thrown, message, loader);
        } catch (LinkageError inSignatureOfMember) {
            return false;
        }
    }

    private static boolean isFromSubstitute(Throwable thrown, String message, ClassLoader loader) {
        if (thrown instanceof ClassCastException) {
            Matcher cast = CAST.matcher(message);
            return cast.lookingAt() && mayCastOnRealJvm(cast.group(1), cast.group(2), loader);
        } else if (thrown instanceof NoSuchMethodException || thrown instanceof NoSuchFieldException) {
            return namesSubstitute(message) ? existsOnRealJvm(message, loader) : arisesInCopy(thrown);
        } else if (thrown instanceof ClassNotFoundException || thrown instanceof NoClassDefFoundError) {
            return isSubstitute(message.replace('/', '.')) && load(message.replace('/', '.'), loader) != null;
        } else if (thrown instanceof IllegalAccessException) {
            return message.contains(RUNTIME) && message.contains("modifiers \"public");
        } else if (thrown instanceof LinkageError) {
            return (thrown instanceof IncompatibleClassChangeError && arisesInCopy(thrown))
                    || (message.contains("loader constraint") && namesSubstitute(message));
        }
        return !(thrown instanceof ReflectiveOperationException) && isThrownByRuntime(thrown);
    }

    /** Excludes the substitutes for collections, which refuse changes without a message, as the JDK's do. */
    private static boolean isThrownByRuntime(Throwable thrown) {
        StackTraceElement[] stack = thrown.getStackTrace();
        return stack.length > 0
                && stack[0].getClassName().startsWith(RUNTIME)
                && !(thrown instanceof UnsupportedOperationException
                        && (thrown.getMessage() == null || UNSUPPORTED_BY_JDK.contains(stack[0].getMethodName())));
    }

    private static boolean arisesInCopy(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(frame ->
                        frame.getModuleName() == null && !frame.getClassName().startsWith(RUNTIME))
                .findFirst()
                .filter(frame -> frame.getClassName().startsWith(CallSites.COPY_PREFIX + "java."))
                .isPresent();
    }

    private static boolean mayCastOnRealJvm(String fromName, String toName, ClassLoader loader) {
        if (fromName.contains("$Proxy")) {
            // the platform beans
            return toName.startsWith("com.sun.management.");
        }
        Class<?> from = isSubstitute(fromName) || isSubstitute(toName) ? load(fromName, loader) : null;
        Class<?> to = from == null ? null : load(toName, loader);
        if (from == null || to == null) {
            return false;
        }
        Class<?> source = originalOf(from);
        Class<?> target = originalOf(to);
        if (target.isAssignableFrom(source)) {
            return true;
        }
        // the real object would be of an unknown class that implements the same API
        boolean isImplementation =
                fromName.startsWith(RUNTIME) && (source.equals(from) || Modifier.isAbstract(source.getModifiers()));
        return isImplementation
                && (!target.getModule().isExported(target.getPackageName())
                        || apiOf(from).anyMatch(api -> api.isAssignableFrom(target)));
    }

    /** Returns the nearest supertypes outside Lockstep, except for general ones such as collections. */
    private static Stream<Class<?>> apiOf(Class<?> type) {
        if (!type.getName().startsWith(RUNTIME)) {
            return Stream.<Class<?>>of(type).filter(api -> !api.getPackageName().matches("java\\.(lang|io|util)"));
        }
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .flatMap(Gap::apiOf);
    }

    private static boolean existsOnRealJvm(String message, ClassLoader loader) {
        Matcher method = METHOD.matcher(message);
        Matcher member = method.matches() ? method : HANDLE.matcher(message);
        Class<?> owner = member.lookingAt() ? load(member.group(1), loader) : null;
        if (owner == null) {
            return false;
        }
        Class<?> original = originalOf(owner);
        String name = member.group(2);
        if (!method.matches()) {
            return !original.equals(owner) && !declares(owner, name) && declares(original, name);
        }
        List<Class<?>> wanted = Arrays.stream(method.group(3).split(", ?", -1))
                .map(parameter -> load(parameter, loader))
                .<Class<?>>map(type -> type == null ? void.class : originalOf(type))
                .filter(type -> type != void.class)
                .toList();
        long count = method.group(3).isEmpty() ? 0 : method.group(3).split(",", -1).length;
        Stream<Executable> candidates = name.equals("<init>")
                ? Arrays.<Executable>stream(original.getDeclaredConstructors())
                : Arrays.<Executable>stream(original.getDeclaredMethods())
                        .filter(candidate -> candidate.getName().equals(name));
        return candidates.anyMatch(candidate -> candidate.getParameterCount() == count
                && Arrays.stream(candidate.getParameterTypes())
                        .filter(type -> !type.isPrimitive())
                        .map(Gap::originalOf)
                        .toList()
                        .equals(wanted));
    }

    static boolean declares(Class<?> type, String name) {
        return Stream.concat(Arrays.stream(type.getDeclaredFields()), Arrays.stream(type.getDeclaredMethods()))
                .anyMatch(member -> member.getName().equals(name));
    }

    /** Returns the JDK's class that a copy or a substitute stands for, or else the class itself. */
    @SuppressWarnings("ReferenceEquality")
    static Class<?> originalOf(Class<?> type) {
        if (type.isArray()) {
            return originalOf(type.getComponentType()).arrayType();
        }
        if (type.getName().startsWith(CallSites.COPY_PREFIX)) {
            Class<?> copied = load(
                    type.getName().substring(CallSites.COPY_PREFIX.length()), ClassLoader.getPlatformClassLoader());
            return copied == null ? type : copied;
        }
        Replaces replaces = type.getName().startsWith(RUNTIME) && type.getClassLoader() == Gap.class.getClassLoader()
                ? type.getDeclaredAnnotation(Replaces.class)
                : null;
        return replaces == null ? type : replaces.value();
    }

    private static boolean isSubstitute(String className) {
        return className.startsWith(RUNTIME) || className.startsWith(CallSites.COPY_PREFIX);
    }

    private static boolean namesSubstitute(String message) {
        return message.contains(RUNTIME) || message.contains(CallSites.COPY_PREFIX + "java");
    }

    private static @Nullable Class<?> load(String name, ClassLoader loader) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException | LinkageError absent) {
            return null;
        }
    }
}
