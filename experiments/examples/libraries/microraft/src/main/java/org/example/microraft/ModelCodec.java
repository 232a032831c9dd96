package org.example.microraft;

import dev.lockstep.hosting.Codec;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import io.microraft.MembershipChangeMode;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Serializes MicroRaft's model objects. It discovers their properties from the setters of the library's builder
 * interfaces, so it works with every supported release.
 */
final class ModelCodec implements Codec<Object> {

    private static final List<Class<? extends Record>> RECORDS = List.of(
            Endpoint.class,
            Packet.class,
            Command.Write.class,
            Command.NewTerm.class,
            StatePart.class,
            StatePart.Entry.class,
            StatePart.Answer.class,
            Outcome.class,
            KeyValueOperation.Put.class,
            KeyValueOperation.Append.class,
            KeyValueOperation.CompareAndSet.class,
            KeyValueOperation.Delete.class);

    private static final int NULL = 0;
    private static final int INT = 1;
    private static final int LONG = 2;
    private static final int BOOLEAN = 3;
    private static final int TEXT = 4;
    private static final int LIST = 5;
    private static final int MODE = 6;
    private static final int VALUE = 7;
    private static final int FIRST_RECORD = 8;
    private static final int FIRST_MODEL = 64;

    private final List<RecordShape> records = new ArrayList<>();
    private final List<ModelShape> models = new ArrayList<>();

    ModelCodec() {
        RaftModelFactory factory = new DefaultRaftModelFactory();
        RECORDS.forEach(type -> records.add(new RecordShape(type)));
        Arrays.stream(RaftModelFactory.class.getMethods())
                .filter(method -> method.getName().startsWith("create"))
                .sorted(Comparator.comparing(Method::getName))
                .forEach(method -> models.add(new ModelShape(factory, method)));
    }

    @Override
    public byte[] encode(Object content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
        try {
            write(content, new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    @Override
    public Object decode(byte[] bytes) {
        try {
            return read(new DataInputStream(new ByteArrayInputStream(bytes)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the name of the message's interface, since the name of its class reveals implementation details. */
    @Override
    public String kindName(Object content) {
        Object message = content instanceof Packet packet ? packet.message() : content;
        for (ModelShape model : models) {
            if (model.isInstance(message)) {
                return model.name();
            }
        }
        return message.getClass().getSimpleName();
    }

    private void write(Object object, DataOutputStream out) throws IOException {
        switch (object) {
            case null -> out.writeByte(NULL);
            case Integer number -> {
                out.writeByte(INT);
                out.writeInt(number);
            }
            case Long number -> {
                out.writeByte(LONG);
                out.writeLong(number);
            }
            case Boolean flag -> {
                out.writeByte(BOOLEAN);
                out.writeBoolean(flag);
            }
            case String text -> {
                out.writeByte(TEXT);
                out.writeUTF(text);
            }
            case Value value -> {
                out.writeByte(VALUE);
                out.writeUTF(value.text());
                out.writeInt(value.sizeBytes());
            }
            case MembershipChangeMode mode -> {
                out.writeByte(MODE);
                out.writeUTF(mode.name());
            }
            case Collection<?> elements -> {
                out.writeByte(LIST);
                out.writeInt(elements.size());
                for (Object element : elements) {
                    write(element, out);
                }
            }
            default -> writeComposite(object, out);
        }
    }

    private void writeComposite(Object composite, DataOutputStream out) throws IOException {
        int record = RECORDS.indexOf(composite.getClass());
        if (record >= 0) {
            out.writeByte(FIRST_RECORD + record);
            for (Object object : records.get(record).parts(composite)) {
                write(object, out);
            }
            return;
        }
        for (int model = 0; model < models.size(); model++) {
            if (models.get(model).isInstance(composite)) {
                out.writeByte(FIRST_MODEL + model);
                for (Object object : models.get(model).parts(composite)) {
                    write(object, out);
                }
                return;
            }
        }
        throw new IllegalArgumentException(
                "no bytes are known for a " + composite.getClass().getName());
    }

    private Object read(DataInputStream in) throws IOException {
        int kind = in.readUnsignedByte();
        return switch (kind) {
            case NULL -> null;
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case BOOLEAN -> in.readBoolean();
            case TEXT -> in.readUTF();
            case VALUE -> new Value(in.readUTF(), in.readInt());
            case MODE -> MembershipChangeMode.valueOf(in.readUTF());
            case LIST -> readList(in, in.readInt());
            default -> {
                if (kind >= FIRST_MODEL) {
                    ModelShape model = models.get(kind - FIRST_MODEL);
                    yield model.build(readList(in, model.size()));
                }
                RecordShape record = records.get(kind - FIRST_RECORD);
                yield record.build(readList(in, record.size()));
            }
        };
    }

    private List<Object> readList(DataInputStream in, int count) throws IOException {
        List<Object> parts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            parts.add(read(in));
        }
        return parts;
    }
}
