package dev.lockstep.probe;

/**
 * A suspicious call.
 *
 * @param leak what may get in there
 * @param className the class that has the call
 * @param method the method that has it
 * @param line its line, or 0 if the class file does not tell
 * @param call what is called, such as {@code System.nanoTime}
 */
public record Place(Leak leak, String className, String method, int line, String call) {

    /** Class, method and line, as in a stack trace. */
    public String where() {
        return className + "." + method + (line > 0 ? ":" + line : "");
    }
}
