package dev.lockstep.cost;

import dev.lockstep.store.Installation;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/** Determines the class path of this JVM, for starting another JVM with the same classes. */
public final class JvmClassPath {

    private JvmClassPath() {}

    /**
     * Returns the class path entries of Lockstep itself, even if they are not on the system class path, as under
     * {@code exec:java}.
     */
    public static List<String> ofLockstep() {
        return Installation.current().classPath().stream().map(Path::toString).toList();
    }

    /** Returns the jars and directories that a class loader searches. */
    public static List<String> places(URLClassLoader loader) {
        return Installation.classPathOf(loader).stream().map(Path::toString).toList();
    }
}
