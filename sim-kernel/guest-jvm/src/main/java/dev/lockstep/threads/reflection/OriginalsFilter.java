package dev.lockstep.threads.reflection;

import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.scheduler.VisibleNames;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/** Shows a deserialization filter the originals of the copies that a stream reads. */
record OriginalsFilter(ObjectInputFilter filter) implements ObjectInputFilter {
    private static final MethodHandle SET_FILTER = Privileged.get(
            () -> Privileged.LOOKUP.findSetter(ObjectInputStream.class, "serialFilter", ObjectInputFilter.class));

    /** Wraps the stream's filter, if it has one. The public setter refuses once the stream has begun to read. */
    static void install(ObjectInputStream in) {
        ObjectInputFilter filter = in.getObjectInputFilter();
        if (filter != null && !(filter instanceof OriginalsFilter)) {
            var _ = Privileged.get(() -> SET_FILTER.invoke(in, new OriginalsFilter(filter)));
        }
    }

    @Override
    public Status checkInput(FilterInfo info) {
        Class<?> type = info.serialClass();
        if (type != null) {
            // the JDK's filters compare names, and those of a guest compare classes
            type = filter.getClass().getModule().isNamed() ? VisibleNames.namesakeOf(type) : Originals.visible(type);
        }
        return filter.checkInput(
                new Info(type, info.arrayLength(), info.depth(), info.references(), info.streamBytes()));
    }

    private record Info(@Nullable Class<?> serialClass, long arrayLength, long depth, long references, long streamBytes)
            implements FilterInfo {}
}
