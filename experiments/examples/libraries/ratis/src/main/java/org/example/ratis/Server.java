package org.example.ratis;

import dev.lockstep.node.Message;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Shutdown;
import dev.lockstep.replication.ClientMessage.Order;
import dev.lockstep.replication.ClientMessage.Request;
import dev.lockstep.replication.ReplicaEvent;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import dev.lockstep.threads.guest.Rpc;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.example.ratis.RatisOptions.CaughtFailures;

/** A replica's process. Starts a Ratis server, and exits if the server fails. */
public final class Server implements ThreadedGuest {

    private final RatisOptions options;
    private final Cluster cluster;
    private GuestServices services;
    private Rpc rpc;
    private Transport transport;
    private volatile RaftServer.Division division;
    private volatile ClientService clients;
    private volatile Throwable lastFailure;
    private volatile boolean isStopping;

    /** Called by the runtime. */
    public Server(RatisOptions options, Cluster cluster) {
        this.options = options;
        this.cluster = cluster;
    }

    @Override
    public void start(GuestServices services) {
        this.services = services;
        rpc = new Rpc(services);
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> services.abort(failure));
        services.onLoggedException(this::inspect);
        try {
            boot();
        } catch (Exception e) {
            services.abort(rootCause(e));
        }
        new Thread(this::supervise, "supervisor").start();
    }

    @Override
    public void receive(int from, Message message) throws IOException {
        switch (message) {
            case Request request ->
                clients.serve(from, request).whenComplete((reply, failure) -> {
                    if (failure != null) {
                        services.abort(failure);
                    }
                    services.send(from, reply);
                });
            case Order order -> services.send(from, clients.serve(order));
            case Shutdown _ -> stop();
            default -> rpc.receive(from, message);
        }
    }

    /**
     * Shuts down the process. Waits for any restart in progress, because Ratis cannot close a server that is still
     * starting.
     */
    private synchronized void stop() throws IOException {
        isStopping = true;
        division.getRaftServer().close();
        System.exit(0);
    }

    private void boot() throws IOException, ReflectiveOperationException {
        Application application = Application.of(options.stateMachine(), services);
        Listener listener = new Listener(services, () -> division.getInfo().getCurrentTerm());
        transport = new Transport(services, rpc, options.rpcTimeout(), this::inspect);
        RaftServer server = recovering(RaftServer.newBuilder())
                .setServerId(Configuration.peer(services.id()).getId())
                .setGroup(Configuration.initialGroup(services.id(), options.votersAmong(cluster.replicas())))
                .setProperties(Configuration.properties(options))
                .setParameters(transport.asParameters())
                .setStateMachine(listener.attachTo(application.machine()))
                .build();
        division = server.getDivision(Configuration.groupId());
        server.start();
        clients = new ClientService(division, application, options, this::inspect);
    }

    /** Makes the builder recover from existing files. Ratis 2 always does so, and has no {@code setOption} method. */
    private static RaftServer.Builder recovering(RaftServer.Builder builder) throws ReflectiveOperationException {
        for (var method : RaftServer.Builder.class.getMethods()) {
            if (method.getName().equals("setOption")) {
                method.invoke(builder, StartupOption.RECOVER);
            }
        }
        return builder;
    }

    /**
     * Watches for a closed server. After a fatal error or removal from the group, Ratis closes the server but does not
     * exit the process.
     */
    private void supervise() {
        try {
            while (true) {
                Thread.sleep(options.electionTimeoutMax().toMillis());
                if (!division.getInfo().isAlive() && !isStopping) {
                    restartIfRemoved();
                }
            }
        } catch (Exception e) {
            services.abort(e);
        }
    }

    /**
     * Restarts a server that was removed from the group. The server keeps its files, so it remembers its votes if it is
     * added again.
     */
    private synchronized void restartIfRemoved() throws Exception {
        boolean isMember = division.getRaftConf().getCurrentPeers().contains(Configuration.peer(services.id()));
        if (isMember && !transport.wasToldToShutDown()) {
            throw new IllegalStateException("the server closed itself", lastFailure);
        }
        division.getRaftServer().close();
        if (hasReleasedItsFiles()) {
            services.emit(new ReplicaEvent.Restarted(false));
            boot();
        }
    }

    /**
     * Probes the storage lock file. A removed leader may never reach the CLOSED state, because it holds the server lock
     * while waiting for requests that need the lock.
     */
    private boolean hasReleasedItsFiles() throws IOException {
        Path lock = Path.of(
                Configuration.DIRECTORY, Configuration.groupId().getUuid().toString(), "in_use.lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** Checks every exception that Ratis logs or returns. Exceptions from a closing server are expected and ignored. */
    private void inspect(Throwable failure) {
        if (division != null && !division.getInfo().isAlive()) {
            return;
        }
        lastFailure = failure;
        if (options.caughtFailures() == CaughtFailures.FAIL && isDefect(failure)) {
            services.abort(failure);
        }
    }

    /**
     * Returns whether the root cause is an unchecked exception, such as a failed precondition. Timeouts, rejections and
     * disk errors are checked exceptions.
     */
    private static boolean isDefect(Throwable failure) {
        Throwable root = rootCause(failure);
        // the executors of a server that was closed and replaced reject late requests
        return (root instanceof RuntimeException && !(root instanceof RejectedExecutionException))
                || root instanceof Error;
    }

    private static Throwable rootCause(Throwable failure) {
        return failure.getCause() == null ? failure : rootCause(failure.getCause());
    }
}
