package dev.lockstep.cost;

import dev.lockstep.store.Installation;
import java.io.File;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Where the classes of this JVM come from, for another one that is to have the same. */
public final class JvmClassPath {

    private JvmClassPath() {}

    /** The places of Lockstep itself, also if they were not on the class path, as under exec:java. */
    public static List<String> ofLockstep() {
        return Installation.current().classPath().stream().map(Path::toString).toList();
    }

    /** The same as one text, with what was added for one command. */
    static String withAdded() {
        Set<String> places = new LinkedHashSet<>(ofLockstep());
        if (Thread.currentThread().getContextClassLoader() instanceof URLClassLoader added) {
            places.addAll(places(added));
        }
        return String.join(File.pathSeparator, places);
    }

    /** The jars and folders that a class loader looks into. */
    public static List<String> places(URLClassLoader loader) {
        return Installation.classPathOf(loader).stream().map(Path::toString).toList();
    }
}
