package org.example.servers;

import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.samples.cluster.ClusterConfig;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;

/** The client of {@link AeronStore}. It needs every member's address, so it ignores a binding to one server. */
public final class AeronClient implements ServerClient {
    /** Shared by the connections of one machine. */
    private static final MediaDriver DRIVER = MediaDriver.launch();

    private final Queue<String> responses = new ArrayDeque<>();
    private AeronCluster cluster;

    @Override
    public void connect(ClientConfig config) {
        List<String> members = List.of(config.settings().get("members").split(","));
        cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(DRIVER.aeronDirectoryName())
                .ingressEndpoints(ClusterConfig.ingressEndpoints(
                        members, AeronStore.FIRST_PORT, ClusterConfig.CLIENT_FACING_PORT_OFFSET))
                .egressChannel(config.settings().get("egress"))
                .egressListener((session, timestamp, buffer, offset, length, header) ->
                        responses.add(buffer.getStringAscii(offset))));
    }

    @Override
    public String get(String key) throws InterruptedException {
        String value = call(key);
        return value.isEmpty() ? null : value;
    }

    @Override
    public void put(String key, String value) throws InterruptedException {
        call(key + "=" + value);
    }

    private String call(String request) throws InterruptedException {
        var buffer = new ExpandableArrayBuffer();
        int length = buffer.putStringWithoutLengthAscii(0, request);
        boolean isSent = false;
        while (responses.isEmpty()) {
            isSent = isSent || cluster.offer(buffer, 0, length) > 0;
            Thread.sleep(1);
            cluster.pollEgress();
        }
        return responses.remove();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(cluster);
    }
}
