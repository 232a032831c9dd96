package dev.lockstep.threads.scheduler;

import dev.lockstep.hosting.PrivilegedLookup;
import dev.lockstep.hosting.UnsupportedGuestException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Gives the guests' copy of {@code java.util.concurrent} the same access to JDK internals as the original, so that
 * users need no JVM options.
 */
public final class JdkInternals {
    private static final int SUPPORTED = 25;

    /** Is kept, because creating one generates a class. All such lookups are alike, so runs can share it. */
    private static final AtomicReference<MethodHandles.@Nullable Lookup> PRIVILEGED = new AtomicReference<>();

    private JdkInternals() {}

    /**
     * Returns whether the runtime has been tested with the {@code java.util.concurrent} of the given JDK feature
     * version.
     */
    public static boolean isSupported(int feature) {
        return feature == SUPPORTED;
    }

    /**
     * Checks the JDK's feature version.
     *
     * @throws UnsupportedGuestException unless it {@link #isSupported}
     */
    public static void requireSupported(int feature) {
        if (!isSupported(feature)) {
            throw new UnsupportedGuestException("JDK " + feature
                    + " cannot run libraries with their own threads: set JAVA_HOME to JDK " + SUPPORTED);
        }
    }

    /** Has the effect of {@code --add-exports java.base/PACKAGE} for one module. */
    public static void exportTo(Module module, String... packages) {
        for (String name : packages) {
            grant(new PackageAccess("java.base", name, false), module);
        }
    }

    /** Has the effect of {@code --add-exports} or {@code --add-opens} for one module, if this JDK has the package. */
    public static void grant(PackageAccess access, Module module) {
        if (!access.exists()) {
            return;
        }
        Module owner = ModuleLayer.boot().findModule(access.module()).orElseThrow();
        String name = access.packageName();
        if (access.isOpen() ? owner.isOpen(name, module) : owner.isExported(name, module)) {
            return;
        }
        try {
            privilegedLookup()
                    .findVirtual(
                            Module.class,
                            access.isOpen() ? "implAddOpens" : "implAddExports",
                            MethodType.methodType(void.class, String.class, Module.class))
                    .invoke(owner, name, module);
        } catch (Throwable e) {
            throw new UnsupportedGuestException(
                    "this JVM denies access to " + name + " (" + e + "): start it with " + access.option());
        }
    }

    /** Returns a lookup with access to JDK-internal members, obtained through the {@code jdk.unsupported} module. */
    public static MethodHandles.Lookup privilegedLookup() throws ReflectiveOperationException {
        MethodHandles.Lookup lookup = PRIVILEGED.get();
        if (lookup == null) {
            lookup = PrivilegedLookup.create();
            PRIVILEGED.set(lookup);
        }
        return lookup;
    }
}
