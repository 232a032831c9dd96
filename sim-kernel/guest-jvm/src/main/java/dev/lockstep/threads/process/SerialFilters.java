package dev.lockstep.threads.process;

import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.Replaces;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.util.Objects;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** The process-wide deserialization filter of an incarnation. */
public final class SerialFilters {
    private @Nullable ObjectInputFilter filter;

    private SerialFilters() {
        String pattern = SystemProperties.getProperty("jdk.serialFilter");
        filter = pattern == null ? null : ObjectInputFilter.Config.createFilter(pattern);
    }

    @Replaces(ObjectInputFilter.Config.class)
    public static void setSerialFilter(ObjectInputFilter filter) {
        Objects.requireNonNull(filter, "filter");
        if (current().filter != null) {
            throw new IllegalStateException("Serial filter can only be set once");
        }
        current().filter = filter;
    }

    @Replaces(ObjectInputFilter.Config.class)
    public static @Nullable ObjectInputFilter getSerialFilter() {
        return current().filter;
    }

    @Replaces(ObjectInputFilter.Config.class)
    public static void setSerialFilterFactory(BinaryOperator<ObjectInputFilter> factory) {
        throw Incarnation.current()
                .reject(
                        "it sets a factory of deserialization filters (java.io.ObjectInputFilter.Config.setSerialFilterFactory); set a filter instead");
    }

    /** Completes a new stream. The stream's own setter would keep the guest from setting another filter. */
    public static void apply(ObjectInputStream in) {
        ObjectInputFilter filter = getSerialFilter();
        if (filter != null) {
            Privileged.write(in, "serialFilter", filter);
        }
    }

    private static SerialFilters current() {
        return Incarnation.current().service(SerialFilters.class, SerialFilters::new);
    }
}
