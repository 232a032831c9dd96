package dev.lockstep.threads.process;

import com.google.common.base.Throwables;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/** Accesses the private fields in which the JDK keeps what it has read from a process-wide setting. */
public final class JdkFields {
    private JdkFields() {}

    static VarHandle of(Class<?> owner, String name, Class<?> type) {
        try {
            return JdkInternals.privilegedLookup().findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw missing(owner, name, e);
        }
    }

    static VarHandle ofStatic(Class<?> owner, String name, Class<?> type) {
        try {
            return JdkInternals.privilegedLookup().findStaticVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw missing(owner, name, e);
        }
    }

    /** Sets an instance field, which may be final. */
    public static void set(Class<?> owner, Object object, String name, @Nullable Object value) {
        try {
            JdkInternals.privilegedLookup()
                    .findSetter(owner, name, owner.getDeclaredField(name).getType())
                    .invoke(object, value);
        } catch (Throwable e) {
            Throwables.throwIfUnchecked(e);
            throw missing(owner, name, e);
        }
    }

    private static IllegalStateException missing(Class<?> owner, String name, Throwable cause) {
        return new IllegalStateException("this JDK's " + owner.getName() + " has no field " + name, cause);
    }
}
