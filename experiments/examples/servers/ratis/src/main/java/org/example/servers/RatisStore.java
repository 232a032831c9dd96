package org.example.servers;

import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/** A key-value server on Ratis with its default gRPC transport, and its client. System properties configure both. */
public final class RatisStore implements ServerClient {
    private static final RaftGroup GROUP = RaftGroup.valueOf(
            RaftGroupId.valueOf(new UUID(0, 1)),
            Arrays.stream(System.getProperty("peers").split(","))
                    .map(host -> RaftPeer.newBuilder()
                            .setId(host)
                            .setAddress(host + ":6000")
                            .build())
                    .toList());
    private RaftClient client;

    public static void main(String[] host) throws IOException {
        RaftServer.newBuilder()
                .setGroup(GROUP)
                .setServerId(RaftPeerId.valueOf(host[0]))
                .setProperties(properties())
                .setOption(StartupOption.RECOVER)
                .setStateMachine(new Values())
                .build()
                .start();
    }

    private static RaftProperties properties() {
        RaftProperties properties = new RaftProperties();
        System.getProperties().forEach((name, value) -> properties.set(name.toString(), value.toString()));
        return properties;
    }

    /** Retries are safe while a server's retry cache has the request, which is for a minute. */
    @Override
    public void connect(ClientConfig config) {
        client = RaftClient.newBuilder()
                .setRaftGroup(GROUP)
                .setProperties(properties())
                .setLeaderId(RaftPeerId.valueOf(config.hosts().getFirst()))
                .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(
                        30, TimeDuration.valueOf(100, TimeUnit.MILLISECONDS)))
                .build();
    }

    @Override
    public String get(String key) throws IOException {
        return text(client.io().sendReadOnly(Message.valueOf(key)));
    }

    @Override
    public void put(String key, String value) throws IOException {
        text(client.io().send(Message.valueOf(key + "=" + value)));
    }

    @Override
    public void close() throws IOException {
        client.close();
    }

    private static String text(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException(reply.getException());
        }
        return reply.getMessage().getContent().isEmpty()
                ? null
                : reply.getMessage().getContent().toStringUtf8();
    }

    private static final class Values extends BaseStateMachine {
        private final Map<String, Message> values = new ConcurrentHashMap<>();

        @Override
        public CompletableFuture<Message> query(Message key) {
            return CompletableFuture.completedFuture(
                    values.getOrDefault(key.getContent().toStringUtf8(), Message.EMPTY));
        }

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            String[] pair = transaction
                    .getStateMachineLogEntry()
                    .getLogData()
                    .toStringUtf8()
                    .split("=", 2);
            values.put(pair[0], Message.valueOf(pair[1]));
            return super.applyTransaction(transaction);
        }
    }
}
