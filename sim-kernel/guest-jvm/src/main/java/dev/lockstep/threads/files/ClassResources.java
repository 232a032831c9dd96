package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Substitutes for the methods that tell where a class comes from without asking the guest's class loader. */
public final class ClassResources {
    private ClassResources() {}

    /** Looks up the code source on demand, so that loading a class does not pay for it. */
    @Replaces(Class.class)
    public static ProtectionDomain getProtectionDomain(Class<?> type) {
        if (isOfLockstep(type)) {
            return Object.class.getProtectionDomain();
        }
        ClassPathFiles files = ClassPathFiles.of(type.getClassLoader());
        Class<?> named = type.isHidden() ? type.getNestHost() : type;
        URL location = files == null ? null : files.locationOf(named.getName().replace('.', '/') + ".class");
        return location == null
                ? type.getProtectionDomain()
                : new ProtectionDomain(
                        new CodeSource(location, (Certificate[]) null), null, type.getClassLoader(), null);
    }

    /** A substitute such as that of {@code Thread} would otherwise search the host's class path. */
    @Replaces(Class.class)
    public static @Nullable URL getResource(Class<?> type, String name) {
        if (!isOfLockstep(type)) {
            return type.getResource(name);
        }
        return name.startsWith("/") ? Incarnation.current().loader().getResource(name.substring(1)) : null;
    }

    private static boolean isOfLockstep(Class<?> type) {
        return !type.getModule().isNamed()
                && Objects.equals(type.getClassLoader(), ClassResources.class.getClassLoader());
    }
}
