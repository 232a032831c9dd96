package dev.lockstep.threads.reflection;

import dev.lockstep.threads.files.GuestFileDescriptor;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.reflect.Field;

/**
 * Hides from older revisions the fields that substitutes have gained for libraries that read them. Their runs took another
 * path when the lookup failed. {@link ReflectiveMembers} supersedes this.
 */
public final class LaterFields {
    private LaterFields() {}

    @Replaces(Class.class)
    public static Field getDeclaredField(Class<?> type, String name) throws NoSuchFieldException {
        boolean isOfFile = type.getPackageName().equals(GuestFileDescriptor.class.getPackageName());
        if ((isOfFile && (name.equals("fd") || name.equals("handle")))
                || (type == GuestThread.class && name.startsWith("threadLocalRandom"))) {
            throw new NoSuchFieldException(name);
        }
        return type.getDeclaredField(name);
    }
}
