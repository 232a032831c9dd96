package org.example.microraft;

import dev.lockstep.hosting.EncodedMessage;
import dev.lockstep.hosting.Guest;
import dev.lockstep.hosting.Services;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.replication.ReplicaEvent;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNode.RaftNodeBuilder;
import io.microraft.RaftNodeStatus;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.RestoredRaftState;
import io.microraft.report.RaftNodeReport;
import io.microraft.report.RaftNodeReport.RaftNodeReportReason;
import io.microraft.transport.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.example.microraft.MicroRaftOptions.WriteRetries;

/** A MicroRaft node, connected to the simulated executor, network and disk. */
final class Server implements Guest, Transport {

    private static final ModelCodec CODEC = new ModelCodec();
    private static final long RESTART_DELAY_MILLIS = 200;

    private final Services services;
    private final MicroRaftOptions options;
    private final Cluster cluster;
    private final Store store;
    private Endpoint self;
    private RaftNode raft;
    private RequestHandler requests;
    private ReportListener reportListener;
    /** Whether the library has terminated its node, which it may report more than once. */
    private boolean isTerminated;
    /** The endpoint with which to restart: {@code self}, unless the server has been added again as a new member. */
    private Endpoint next;

    Server(Services services, MicroRaftOptions options, Cluster cluster) {
        LoggedFailures.requireInUse();
        services.onFailedTask(this::onFailure);
        this.services = services;
        this.options = options;
        this.cluster = cluster;
        store = new Store(services.disk(), CODEC);
        try {
            startNode(new Endpoint(services.id(), 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Handles an exception from one of the library's tasks. Disk errors are expected, and the node recovers from them.
     */
    private void onFailure(Throwable failure) {
        if (LoggedFailures.isDiskError(failure)) {
            return;
        }
        if (options.caughtFailures() == MicroRaftOptions.CaughtFailures.GO_ON) {
            services.emit(new MicroRaftEvent.Caught(failure.toString()));
        } else if (failure instanceof Error error) {
            throw error;
        } else {
            throw (RuntimeException) failure;
        }
    }

    @Override
    public void receive(int from, Message message) {
        if (message instanceof EncodedMessage<?> encoded) {
            Packet packet = (Packet) encoded.copy();
            if (packet.target().equals(self)) {
                raft.handle(packet.message());
            } else if (packet.target().life() > next.life()) {
                rejoinAs(packet.target());
            }
        } else {
            requests.receive(from, message);
        }
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        Endpoint to = (Endpoint) target;
        services.send(to.node(), new EncodedMessage<>(new Packet(to, message), CODEC));
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    /** Starts a Raft node from the state on disk, or as the member {@code fresh} if the disk is empty. */
    private void startNode(Endpoint fresh) throws IOException {
        RaftNodeBuilder builder = RaftNode.newBuilder()
                .setGroupId("registers")
                .setConfig(options.config())
                .setExecutor(new NodeExecutor(services.executor()))
                .setTransport(this)
                .setStore(store)
                .setStateMachine(new Registers(services, options.writeRetries() == WriteRetries.REMEMBERED))
                .setRaftNodeReportListener(this::onReport)
                .setRandom(services.random("raft"))
                .setClock(services.clock());
        RestoredRaftState restored = store.restore();
        if (restored == null) {
            self = fresh;
            builder.setLocalEndpoint(self).setInitialGroupMembers(members(true), members(false));
        } else {
            self = (Endpoint) restored.getLocalEndpointPersistentState().getLocalEndpoint();
            builder.setRestoredState(restored);
        }
        next = self;
        isTerminated = false;
        if (raft != null) {
            services.emitWhenDurable(new ReplicaEvent.Restarted(restored == null));
        }
        reportListener = new ReportListener(services, self);
        raft = builder.build();
        requests = new RequestHandler(services, options, raft, self);
        var _ = raft.start();
    }

    /** Returns the members of the initial configuration. */
    private Set<RaftEndpoint> members(boolean withLearners) {
        int voters = options.voterCount(cluster.replicas());
        Set<RaftEndpoint> members = new LinkedHashSet<>();
        for (int node = 0; node < voters + (withLearners ? options.initialLearners() : 0); node++) {
            members.add(new Endpoint(node, 0));
        }
        return members;
    }

    private void onReport(RaftNodeReport report) {
        reportListener.accept(report);
        if (report.getStatus() == RaftNodeStatus.TERMINATED && !isTerminated) {
            isTerminated = true;
            boolean isFailure = report.getReason() != RaftNodeReportReason.STATUS_CHANGE;
            services.emitWhenDurable(new MicroRaftEvent.Ended(self.life(), !isFailure));
            if (isFailure || !next.equals(self)) {
                scheduleRestart();
            }
        }
    }

    /**
     * Replaces the current incarnation after the group has added this server again. The leader then brings the new one
     * up to date.
     */
    private void rejoinAs(Endpoint added) {
        next = added;
        if (isTerminated) {
            scheduleRestart();
        } else {
            var _ = raft.terminate();
        }
    }

    private void scheduleRestart() {
        var _ = services.executor().schedule(this::restart, RESTART_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Restarts the node, as a process supervisor would: from its disk after a write error, or with an empty disk as a
     * new member. A removed server stays down until it is added again.
     */
    private void restart() {
        if (!isTerminated) {
            return;
        }
        try {
            if (!next.equals(self)) {
                store.clear();
            }
            startNode(next);
        } catch (IOException e) {
            scheduleRestart();
        }
    }
}
