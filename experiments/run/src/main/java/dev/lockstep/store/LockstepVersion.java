package dev.lockstep.store;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The version of this build, with the commit that it was built from. */
public final class LockstepVersion {

    /** The properties file that describes a build. */
    @Internal
    public static final String RESOURCE = "/dev/lockstep/store/version.properties";

    private LockstepVersion() {}

    /**
     * Returns the version, such as {@code 0.1.0+1a2b3c4}, with the suffix {@code .changed} if the build had uncommitted
     * changes.
     */
    public static String current() {
        return text(artifact(), commit(), isChanged());
    }

    /** Returns the version of the Maven artifacts, such as {@code 0.1.0}. */
    @Internal
    public static String artifact() {
        return property("version");
    }

    /** Returns the abbreviated commit hash of this build, or {@code unknown}. */
    public static String commit() {
        return property("commit");
    }

    /** Returns whether a version names its commit. All builds without Git share one that does not. */
    @Internal
    public static boolean namesCommit(String version) {
        return !version.contains("+unknown");
    }

    /** Returns whether the build had uncommitted changes. */
    public static boolean isChanged() {
        return Boolean.parseBoolean(property("changed"));
    }

    private static String property(String name) {
        try (InputStream stream = openResource()) {
            if (stream == null) {
                throw new IllegalStateException(RESOURCE + " is missing from the class path");
            }
            Properties properties = new Properties();
            properties.load(stream);
            return properties.getProperty(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable InputStream openResource() throws IOException {
        // on the module path, a class finds only the resources of its own jar
        ModuleLayer layer = LockstepVersion.class.getModule().getLayer();
        Optional<Module> module = layer == null ? Optional.empty() : layer.findModule("dev.lockstep.version");
        return module.isPresent()
                ? module.get().getResourceAsStream(RESOURCE)
                : LockstepVersion.class.getClassLoader().getResourceAsStream(RESOURCE.substring(1));
    }

    /** Formats the version and build metadata according to Semantic Versioning 2.0.0. */
    static String text(String version, String commit, boolean isChanged) {
        return version + "+" + commit + (isChanged ? ".changed" : "");
    }
}
