package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.Monitors;
import dev.lockstep.threads.scheduler.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.Objects;

/** The streams of a connected {@link GuestSocket}. Closing either closes the socket. */
final class SocketStreams {
    private SocketStreams() {}

    static final class Input extends InputStream {
        private final GuestSocket socket;
        private final Connection connection;

        Input(GuestSocket socket, Connection connection) {
            this.socket = socket;
            this.connection = connection;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, bytes.length);
            if (length == 0) {
                return 0;
            }
            socket.await(SelectionKey.OP_READ);
            return connection.read(ByteBuffer.wrap(bytes, offset, length));
        }

        @Override
        public int available() throws IOException {
            connection.requireOpen();
            if (connection.available() == 0) {
                connection.tcp.scheduler.poll(Poll.SOCKET);
            }
            return connection.available();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }

        @Override
        public String toString() {
            return "input of " + socket;
        }
    }

    static final class Output extends OutputStream {
        private final GuestSocket socket;
        private final Connection connection;

        Output(GuestSocket socket, Connection connection) {
            this.socket = socket;
            this.connection = connection;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        /** Holds the write lock, so that the bytes of concurrent calls do not interleave. */
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length);
            Monitors monitors = connection.tcp.scheduler.monitors();
            monitors.enter(connection);
            try {
                while (rest.hasRemaining()) {
                    socket.await(SelectionKey.OP_WRITE);
                    connection.write(rest);
                }
            } finally {
                monitors.exit(connection);
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }

        @Override
        public String toString() {
            return "output of " + socket;
        }
    }
}
