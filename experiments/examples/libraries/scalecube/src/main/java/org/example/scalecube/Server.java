package org.example.scalecube;

import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.cluster.ClusterMessageHandler;
import io.scalecube.cluster.Member;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;

/** A cluster member that reports its view and spreads a rumor once per second. */
final class Server implements ThreadedGuest {
    /** A membership view: the member's own id, which changes on each restart, and the ids of all known members. */
    record View(String self, List<String> members) implements ProtocolEvent {}

    record Spread(String rumor) implements ProtocolEvent {}

    record Received(String rumor) implements ProtocolEvent {}

    private final ScalecubeProtocol.Options options;
    private final List<String> seeds;
    private SimulatedTransport transport;

    Server(ScalecubeProtocol.Options options, int members) {
        this.options = options;
        seeds = IntStream.range(0, members)
                .mapToObj(SimulatedTransport::addressOf)
                .toList();
    }

    @Override
    public void start(GuestServices services) {
        transport = new SimulatedTransport(services);
        // joining waits for replies, which are delivered only after this method has returned
        new Thread(() -> join(services), "join").start();
    }

    @Override
    public void receive(int from, Message message) throws Exception {
        if (message instanceof SimulatedTransport.Packet packet) {
            transport.deliver(packet);
        }
    }

    private void join(GuestServices services) {
        Cluster cluster = new ClusterImpl()
                .transportFactory(() -> config -> transport)
                .membership(config -> config.seedMembers(seeds)
                        .suspicionMult(options.suspicionMult())
                        .syncInterval(Math.toIntExact(options.syncInterval().toMillis())))
                .gossip(config -> config.gossipInterval(options.gossipInterval().toMillis()))
                .handler(_ -> new ClusterMessageHandler() {
                    @Override
                    public void onGossip(io.scalecube.cluster.transport.api.Message gossip) {
                        services.emit(new Received(gossip.data()));
                    }
                })
                .startAwait();
        String self = cluster.member().id();
        Flux.interval(Duration.ofSeconds(1))
                .subscribe(
                        tick -> {
                            services.emit(new View(
                                    self,
                                    cluster.members().stream()
                                            .map(Member::id)
                                            .sorted()
                                            .toList()));
                            String rumor = self + "/" + tick;
                            services.emit(new Spread(rumor));
                            cluster.spreadGossip(io.scalecube.cluster.transport.api.Message.fromData(rumor))
                                    .subscribe(null, services::abort);
                        },
                        services::abort);
    }
}
