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

/** The process of one replica: it starts a Ratis server, and exits if that server fails. */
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
        if (message instanceof Request request) {
            clients.serve(from, request).whenComplete((reply, failure) -> {
                if (failure != null) {
                    services.abort(failure);
                }
                services.send(from, reply);
            });
        } else if (message instanceof Order order) {
            services.send(from, clients.serve(order));
        } else if (message instanceof Shutdown) {
            stop();
        } else {
            rpc.receive(from, message);
        }
    }

    /** Waits for a restart that is in progress, because Ratis cannot close a server while it starts. */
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

    /** Ratis 3 must be told to use existing files. Ratis 2 always does, and lacks the method. */
    private static RaftServer.Builder recovering(RaftServer.Builder builder) throws ReflectiveOperationException {
        for (var method : RaftServer.Builder.class.getMethods()) {
            if (method.getName().equals("setOption")) {
                method.invoke(builder, StartupOption.RECOVER);
            }
        }
        return builder;
    }

    /** Ratis closes a server, but not its process, after a fatal error and after its removal from the group. */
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

    /** A removed server keeps its files, so that it remembers its votes if it is added again. */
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

    /** A removed leader may never reach the state CLOSED: it holds the server's lock while it awaits requests that need that lock. */
    private boolean hasReleasedItsFiles() throws IOException {
        Path lock = Path.of(
                Configuration.DIRECTORY, Configuration.groupId().getUuid().toString(), "in_use.lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** Receives every exception that Ratis logs or returns. Those of a closing server are expected. */
    private void inspect(Throwable failure) {
        if (division != null && !division.getInfo().isAlive()) {
            return;
        }
        lastFailure = failure;
        if (options.caughtFailures() == CaughtFailures.FAIL && isDefect(failure)) {
            services.abort(failure);
        }
    }

    /** Whether the root cause is unchecked, as a failed precondition is. Timeouts, refusals and disk errors are checked. */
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
