package dev.lockstep.threads.loader;

/**
 * A class that a guest defines at run time.
 *
 * @param file the bytes before rewriting
 * @param bytes the rewritten bytes
 */
public record Definition(ClassFile file, DefinedPath path, byte[] bytes) {
    /** Returns the internal name under which the JVM knows the class. */
    public String name() {
        return file.name();
    }

    /** Returns whether rewritten code refers to a class that holds this one's static fields. */
    public boolean hasStaticsClass() {
        return path.needsInitialization(name())
                || (path.hasOwnStatics(name()) && file.outline.fields.stream().anyMatch(ClassPath::isMoved));
    }
}
