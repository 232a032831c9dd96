package dev.lockstep.probe;

/**
 * The site of a suspicious call.
 *
 * @param leak the kind of nondeterminism that the call may introduce
 * @param className the calling class
 * @param method the calling method
 * @param line the line number, or 0 if the class file has none
 * @param call the method called, such as {@code System.nanoTime}
 */
public record CallLocation(Leak leak, String className, String method, int line, String call) {

    /** Returns the class, method and line, as in a stack trace. */
    public String where() {
        return className + "." + method + (line > 0 ? ":" + line : "");
    }
}
