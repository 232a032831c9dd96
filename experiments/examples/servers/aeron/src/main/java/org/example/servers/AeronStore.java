package org.example.servers;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.Header;
import io.aeron.samples.cluster.ClusterConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** A replicated map without snapshots. It answers "KEY" and "KEY=VALUE" with the key's value. */
public final class AeronStore implements ClusteredService {
    static final int FIRST_PORT = 9000;

    private final Map<String, String> map = new HashMap<>();

    /** Takes the member's id, and then the hosts of all members. */
    public static void main(String[] arguments) {
        List<String> hosts = List.of(arguments).subList(1, arguments.length);
        ClusterConfig member =
                ClusterConfig.create(Integer.parseInt(arguments[0]), hosts, FIRST_PORT, new AeronStore());
        member.errorHandler(Throwable::printStackTrace);
        ClusteredMediaDriver.launch(
                member.mediaDriverContext(), member.archiveContext(), member.consensusModuleContext());
        ClusteredServiceContainer.launch(member.clusteredServiceContext());
    }

    @Override
    public void onSessionMessage(
            ClientSession session, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        String[] request = buffer.getStringWithoutLengthAscii(offset, length).split("=", 2);
        if (request.length > 1) {
            map.put(request[0], request[1]);
        }
        var response = new ExpandableArrayBuffer();
        session.offer(response, 0, response.putStringAscii(0, map.getOrDefault(request[0], "")));
    }

    @Override
    public void onRoleChange(Cluster.Role role) {
        System.out.println("Became " + role);
    }

    @Override
    public void onTakeSnapshot(ExclusivePublication publication) {
        throw new UnsupportedOperationException("this service recovers only from the log");
    }

    @Override
    public void onStart(Cluster cluster, Image snapshot) {}

    @Override
    public void onSessionOpen(ClientSession session, long timestamp) {}

    @Override
    public void onSessionClose(ClientSession session, long timestamp, CloseReason reason) {}

    @Override
    public void onTimerEvent(long correlationId, long timestamp) {}

    @Override
    public void onTerminate(Cluster cluster) {}
}
