package dev.lockstep.server.child;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** One message on the pipes between Lockstep and a child process. */
public record Frame(Kind kind, List<String> fields) {

    /** The kinds of frames, each with its fields. */
    public enum Kind {
        /** To a child: its id, the number of nodes, the subnet, and the paths that it shares with the machine. */
        MACHINE,
        /** To a child: run a server. */
        SERVER,
        /** To a child: run a client. */
        CLIENT,
        /** To a client: execute an operation. */
        INVOKE,
        /** To a client: the final phase begins. */
        LOAD_ENDED,
        /** To a child: the id of a {@link #CONNECT}, and the address and port to use instead. */
        ROUTE,
        /** To a child: the id of an {@link #ORDERED_EVENT} that has its place in the order of events. */
        RECORDED,
        /** The child is about to connect: a request id, the node and the port. */
        CONNECT,
        /** The child is about to bind a TCP socket to a port, or another socket if that is 0. */
        BIND,
        /** The child sends its first datagram to another node. */
        DATAGRAM,
        /** An event for the observers. */
        EVENT,
        /** An event for which the child waits: a request id, and the fields of an {@link #EVENT}. */
        ORDERED_EVENT,
        /** The bytes of heap in use, the number of threads, and the bytes allocated so far or a negative number. */
        USAGE,
        /** A garbage collection: its pause in milliseconds or -1, and the bytes of heap after it. */
        COLLECTION,
        /** To a server: measure the live heap. */
        PROBE_HEAP,
        /** The live heap: the probe's duration and CPU time in nanoseconds, the bytes, then classes with their bytes. */
        HISTOGRAM,
        /** The description of an uncaught exception. */
        UNCAUGHT,
        /** The reason why the scenario cannot run. */
        UNSUPPORTED
    }

    /** Creates a frame from values, in which a collection counts as its elements. */
    public static Frame of(Kind kind, Object... values) {
        List<String> fields = new ArrayList<>();
        for (Object value : values) {
            if (value instanceof Collection<?> elements) {
                elements.forEach(element -> fields.add(element.toString()));
            } else {
                fields.add(value.toString());
            }
        }
        return new Frame(kind, fields);
    }

    /** Reads the next frame, and throws at the end of the stream. */
    public static Frame read(DataInputStream in) throws IOException {
        Kind kind = Kind.values()[in.readByte()];
        List<String> fields = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            byte[] bytes = new byte[in.readInt()];
            in.readFully(bytes);
            fields.add(new String(bytes, StandardCharsets.UTF_8));
        }
        return new Frame(kind, fields);
    }

    /** Writes this frame and flushes the stream. */
    public void write(DataOutputStream out) throws IOException {
        out.writeByte(kind.ordinal());
        out.writeInt(fields.size());
        for (String field : fields) {
            byte[] bytes = field.getBytes(StandardCharsets.UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
        out.flush();
    }

    /** Returns the fields after the request id as a frame of another kind. */
    public Frame body(Kind bodyKind) {
        return new Frame(bodyKind, fields.subList(1, fields.size()));
    }

    public String text(int index) {
        return fields.get(index);
    }

    public int integer(int index) {
        return Integer.parseInt(text(index));
    }

    public long number(int index) {
        return Long.parseLong(text(index));
    }
}
