package dev.lockstep.threads.scheduler;

import com.google.common.base.Throwables;
import dev.lockstep.threads.substitution.Replaces;
import org.jspecify.annotations.Nullable;

/**
 * Makes native code appear to be absent, so that a library falls back to Java. If the error ends the process instead,
 * the guest is reported as one that cannot be simulated.
 */
public final class NativeCode {
    private NativeCode() {}

    @Replaces(System.class)
    public static void load(String file) {
        throw loading("System.load", file);
    }

    @Replaces(System.class)
    public static void loadLibrary(String name) {
        throw loading("System.loadLibrary", name);
    }

    @Replaces(Runtime.class)
    public static void load(Runtime runtime, String file) {
        throw loading("Runtime.load", file);
    }

    @Replaces(Runtime.class)
    public static void loadLibrary(Runtime runtime, String name) {
        throw loading("Runtime.loadLibrary", name);
    }

    /** The body of each native method. */
    public static void call(String what) {
        throw new Absent(what);
    }

    /** Returns the error of this class among the causes of a failure, or null. */
    static @Nullable Throwable among(Throwable failure) {
        try {
            return Throwables.getCausalChain(failure).stream()
                    .filter(Absent.class::isInstance)
                    .findFirst()
                    .orElse(null);
        } catch (IllegalArgumentException cyclicCauses) {
            return null;
        }
    }

    static boolean isAbsent(Throwable thrown) {
        return thrown instanceof Absent;
    }

    private static Absent loading(String method, String library) {
        return new Absent("it loads native code (java.lang." + method + ") from " + library);
    }

    private static final class Absent extends UnsatisfiedLinkError {
        private static final long serialVersionUID = 1L;

        Absent(String what) {
            super(what);
        }
    }
}
