package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Registration;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.objenesis.strategy.StdInstantiatorStrategy;
import com.esotericsoftware.kryo.kryo5.util.DefaultInstantiatorStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Writes objects as bytes and reads them again, one after the other: a class is named in full once, and by a number from then on. So
 * what one coder wrote, one other reads, in the same order. Any class will do whose objects are made of their fields. For one thread.
 */
public final class ObjectCoder {

    private static final int BUFFER_BYTES = 512;

    private final Kryo kryo = new Kryo() {
        @Override
        @SuppressWarnings("rawtypes") // as it is in Kryo
        public Registration writeClass(Output output, @Nullable Class type) {
            if (type != null && type.isHidden()) {
                throw new KryoException("it contains a function, " + type.getName());
            }
            return super.writeClass(output, type);
        }
    };

    private final Output output = new Output(BUFFER_BYTES, -1);
    private final Input input = new Input();

    /** A coder that has written and read nothing yet. */
    public ObjectCoder() {
        kryo.setRegistrationRequired(false);
        // where protocols are looked for, too
        kryo.setClassLoader(Thread.currentThread().getContextClassLoader());
        // what is immutable cannot contain itself
        kryo.setReferences(false);
        // or each object would name its classes anew
        kryo.setAutoReset(false);
        kryo.setInstantiatorStrategy(new DefaultInstantiatorStrategy(new StdInstantiatorStrategy()));
        kryo.addDefaultSerializer(Record.class, new RecordCoder());
    }

    /**
     * Returns the bytes of an object.
     *
     * @throws IllegalArgumentException if it contains something that is more than its fields, such as a function
     */
    public byte[] write(Object object) {
        output.reset();
        try {
            kryo.writeClassAndObject(output, object);
        } catch (KryoException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "a " + object.getClass().getSimpleName() + " cannot be written as bytes: " + e.getMessage(), e);
        }
        return output.toBytes();
    }

    /** Returns the object of these bytes. */
    public Object read(byte[] bytes) {
        input.setBuffer(bytes);
        return kryo.readClassAndObject(input);
    }
}
