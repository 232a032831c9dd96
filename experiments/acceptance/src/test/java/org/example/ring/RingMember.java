package org.example.ring;

import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;

/** Sends the numbers up to 100 to the next node, and logs "complete" when those of the previous node have arrived. */
public final class RingMember implements ThreadedGuest {
    private static final int PORT = 7000;
    private static final int COUNT = 100;

    private final RingProtocol.Options options;
    private final int nodes;

    /** Gives the causal trace of a failure a sentence. */
    public record Accepted() implements ProtocolEvent {}

    public RingMember(RingProtocol.Options options, int nodes) {
        this.options = options;
        this.nodes = nodes;
    }

    @Override
    public void start(GuestServices services) throws Exception {
        ServerSocket listener = new ServerSocket(PORT);
        new Thread(() -> consume(listener, services)).start();
        Thread.sleep(100);
        try (Socket socket = new Socket("node-" + (services.id() + 1) % nodes, PORT)) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            for (int i = 0; i < COUNT; i++) {
                out.writeInt(i);
                Thread.sleep(10);
            }
        }
    }

    private void consume(ServerSocket listener, GuestServices services) {
        int failAt = services.id() == 0 ? options.failAt() : -1;
        try (Socket socket = listener.accept()) {
            if (failAt >= 0) {
                services.emit(new Accepted());
            }
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int i = 0; i < COUNT; i++) {
                if (in.readInt() != i || i == failAt) {
                    throw new IllegalStateException("unexpected number at " + i);
                }
            }
            System.out.println("complete");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void receive(int from, Message message) {}
}
