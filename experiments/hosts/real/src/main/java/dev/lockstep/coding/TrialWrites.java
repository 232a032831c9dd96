package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import java.util.Arrays;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an object can be encoded. A stream describes each class only once, so it cannot take back a failed
 * write. A trial therefore uses a second stream, which nobody reads.
 */
final class TrialWrites {

    private static final int BUFFER_BYTES = 256;

    private final Supplier<Kryo> unread;
    private final Set<Object> inProgress = Sets.newIdentityHashSet();
    private int depth;

    /** Takes the factory of the second stream, which must use these trials too. */
    TrialWrites(Function<TrialWrites, Kryo> streams) {
        unread = Suppliers.memoize(() -> {
            Kryo kryo = streams.apply(this);
            // a failed write would leave its type arguments on Kryo's stack
            kryo.setOptimizedGenerics(false);
            return kryo;
        });
    }

    /** Returns whether a coder can write a collection with all its parts. */
    boolean canWrite(Serializer<Object> coder, Object collection) {
        enter(collection);
        try {
            return attempt((kryo, out) -> coder.write(kryo, out, collection)) != null;
        } finally {
            inProgress.remove(collection);
        }
    }

    /** Returns whether two objects have the same encoding, or both have none. */
    boolean areAlike(Object one, Object other) {
        // the first write also describes the classes
        encode(one);
        return Arrays.equals(encode(one), encode(other));
    }

    /** Fails the current trial, if any: a plain copy of a part may not fit the field that holds it. */
    void beforeCopy() {
        if (depth > 0) {
            throw new KryoException("a part would arrive as a copy");
        }
    }

    /** Writes a collection, and rejects it if it refers to itself. */
    void write(Serializer<Object> coder, Kryo kryo, Output out, Object collection) {
        enter(collection);
        try {
            coder.write(kryo, out, collection);
        } catch (KryoException e) {
            throw new KryoException("in the collection " + collection.getClass().getName() + ", " + e.getMessage(), e);
        } finally {
            inProgress.remove(collection);
        }
    }

    private void enter(Object collection) {
        if (!inProgress.add(collection)) {
            throw new KryoException("it contains a cycle, such as an inner class and its enclosing object");
        }
    }

    private byte @Nullable [] encode(Object object) {
        return attempt((kryo, out) -> kryo.writeClassAndObject(out, object));
    }

    private byte @Nullable [] attempt(BiConsumer<Kryo, Output> write) {
        Output out = new Output(BUFFER_BYTES, -1);
        depth++;
        try {
            write.accept(unread.get(), out);
            return out.toBytes();
        } catch (RuntimeException | StackOverflowError notPlainData) {
            return null;
        } finally {
            depth--;
        }
    }
}
