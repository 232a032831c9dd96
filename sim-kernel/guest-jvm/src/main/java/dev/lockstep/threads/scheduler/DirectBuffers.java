package dev.lockstep.threads.scheduler;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import com.google.common.collect.MapMaker;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The direct buffers of an incarnation, which are freed when it ends. They put no pressure on the heap, so the pools of
 * many runs would otherwise accumulate between two collections.
 */
public final class DirectBuffers {
    private static final Supplier<MethodHandle> FREE = Suppliers.memoize(DirectBuffers::findCleaner);

    private static final Supplier<VarHandle> OWNER = Suppliers.memoize(() -> findField("att", Object.class));
    private static final Supplier<VarHandle> ADDRESS = Suppliers.memoize(() -> findField("address", long.class));

    private final Set<ByteBuffer> buffers = Collections.newSetFromMap(
            new MapMaker().concurrencyLevel(1).weakKeys().makeMap());

    private long allocations;
    private long allocatedBytes;

    private DirectBuffers() {}

    @Replaces(ByteBuffer.class)
    public static ByteBuffer allocateDirect(int capacity) {
        ByteBuffer buffer = ByteBuffer.allocateDirect(capacity);
        DirectBuffers own = current();
        own.buffers.add(buffer);
        own.allocations++;
        own.allocatedBytes += capacity;
        return buffer;
    }

    /** Returns the number of buffers that the guest has allocated, whether or not they have been collected. */
    public static long allocations() {
        return current().allocations;
    }

    /** Returns the total capacity of those buffers. */
    public static long allocatedBytes() {
        return current().allocatedBytes;
    }

    private static DirectBuffers current() {
        return Incarnation.current().service(DirectBuffers.class, DirectBuffers::new);
    }

    /** Requires that no thread of the incarnation can run again. Freeing a buffer twice is harmless. */
    void freeAll() {
        buffers.forEach(DirectBuffers::free);
        buffers.clear();
    }

    /** Frees a direct buffer that is not a slice or duplicate. */
    public static void free(ByteBuffer buffer) {
        try {
            FREE.get().invokeExact(buffer);
        } catch (Throwable e) {
            Throwables.throwIfUnchecked(e);
            throw new IllegalStateException("cannot free a direct buffer", e);
        }
    }

    /** Returns the direct buffer that owns the memory of a slice or duplicate, or null for any other buffer. */
    public static @Nullable Object ownerOf(ByteBuffer view) {
        return view.isDirect() ? OWNER.get().get(view) : null;
    }

    /** Returns the address of a direct buffer's first byte. It differs between runs. */
    public static long addressOf(ByteBuffer buffer) {
        return (long) ADDRESS.get().get(buffer);
    }

    private static VarHandle findField(String name, Class<?> type) {
        try {
            return JdkInternals.privilegedLookup()
                    .findVarHandle(Class.forName("java.nio.DirectByteBuffer"), name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK's direct buffers have no field " + name, e);
        }
    }

    private static MethodHandle findCleaner() {
        try {
            Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
            MethodHandles.Lookup lookup = JdkInternals.privilegedLookup();
            return lookup.findVirtual(unsafe, "invokeCleaner", MethodType.methodType(void.class, ByteBuffer.class))
                    .bindTo(lookup.findStaticVarHandle(unsafe, "theUnsafe", unsafe)
                            .get());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK has no Unsafe.invokeCleaner", e);
        }
    }
}
