package org.example.servers;

import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.GSet;
import org.apache.pekko.cluster.ddata.GSetKey;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.pattern.Patterns;

/**
 * A store on Distributed Data, and its client. Each key is a grow-only set of writes of the form "TIME put|append
 * VALUE". A request is a key, followed by a write unless it is a read.
 */
public final class PekkoStore implements ServerClient {
    private static final int PORT = 7000;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private String host;

    /** Takes {@code majority} or {@code local}: the replicas that must have a write before it is acknowledged. */
    public static void main(String[] arguments) throws IOException {
        Replicator.WriteConsistency consistency =
                arguments[0].equals("local") ? Replicator.writeLocal() : new Replicator.WriteMajority(TIMEOUT);
        ActorRef replicator = DistributedData.get(ActorSystem.create("store")).replicator();
        ExecutorService threads = Executors.newCachedThreadPool();
        for (ServerSocket listener = new ServerSocket(PORT); ; ) {
            Socket socket = listener.accept();
            threads.submit(() -> {
                try (socket) {
                    String request = new DataInputStream(socket.getInputStream()).readUTF();
                    Object reply = Patterns.ask(replicator, commandOf(request, consistency), TIMEOUT.multipliedBy(2))
                            .toCompletableFuture()
                            .get();
                    new DataOutputStream(socket.getOutputStream()).writeUTF(valueOf(reply));
                    return null;
                }
            });
        }
    }

    private static Object commandOf(String request, Replicator.WriteConsistency consistency) {
        String[] parts = request.split(" ", 2);
        Key<GSet<String>> key = GSetKey.create(parts[0]);
        return parts.length == 1
                ? new Replicator.Get<>(key, new Replicator.ReadMajority(TIMEOUT))
                : new Replicator.Update<GSet<String>>(key, GSet.create(), consistency, writes -> writes.add(parts[1]));
    }

    private static String valueOf(Object reply) throws IOException {
        String value = "";
        if (reply instanceof Replicator.GetSuccess<?> success) {
            for (Object write : new TreeSet<>(((GSet<?>) success.dataValue()).getElements())) {
                String[] fields = write.toString().split(" ", 3);
                value = fields[1].equals("put") ? fields[2] : value + fields[2];
            }
        } else if (!(reply instanceof Replicator.NotFound || reply instanceof Replicator.UpdateSuccess)) {
            throw new IOException("no majority: " + reply);
        }
        return value;
    }

    @Override
    public void connect(ClientConfig config) {
        host = config.hosts().get(new Random().nextInt(config.hosts().size()));
    }

    @Override
    public String get(String key) throws IOException {
        String value = call(key);
        return value.isEmpty() ? null : value;
    }

    @Override
    public void put(String key, String value) throws IOException {
        call(key + " " + now() + " put " + value);
    }

    @Override
    public void append(String key, String value) throws IOException {
        call(key + " " + now() + " append " + value);
    }

    private static String now() {
        return String.format("%1$ts.%1$tN", Instant.now());
    }

    private String call(String request) throws IOException {
        try (Socket socket = new Socket(host, PORT)) {
            new DataOutputStream(socket.getOutputStream()).writeUTF(request);
            return new DataInputStream(socket.getInputStream()).readUTF();
        }
    }
}
