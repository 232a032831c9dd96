package dev.lockstep.server.guest;

import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.server.ClientPlan;
import dev.lockstep.server.FinalReadEvent;
import dev.lockstep.server.ServerClient;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A client machine: executes the workload's operations, and finally reads the keys that it wrote from every server. */
public final class ClientProcess implements ThreadedGuest {
    private final ClientPlan plan;
    private final Constructor<? extends ServerClient> constructor;
    private final ConnectionPool pool;
    private final List<ConnectionPool> poolOfServer;
    private final Set<String> writtenKeys;
    private @Nullable GuestServices services;

    /** Creates the process of one boot. */
    public ClientProcess(ClientPlan plan) {
        this(plan, new LinkedHashSet<>());
    }

    private ClientProcess(ClientPlan plan, Set<String> writtenKeys) {
        this.writtenKeys = writtenKeys;
        this.plan = plan;
        constructor = constructorOf(plan.className());
        pool = new ConnectionPool(constructor, plan.config(), plan.connections());
        poolOfServer = IntStream.range(0, plan.servers().size())
                .mapToObj(server -> new ConnectionPool(constructor, plan.configOf(server), 1))
                .toList();
    }

    /** Creates a process for real threads, which unlike simulated ones run in parallel. */
    public static ClientProcess threadSafe(ClientPlan plan) {
        return new ClientProcess(plan, Collections.synchronizedSet(new LinkedHashSet<>()));
    }

    private static Constructor<? extends ServerClient> constructorOf(String className) {
        String option = "options.client.className=" + className;
        try {
            Constructor<? extends ServerClient> constructor = Class.forName(
                            className, false, ClassLoader.getSystemClassLoader())
                    .asSubclass(ServerClient.class)
                    .getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor;
        } catch (UnsupportedClassVersionError e) {
            throw new UnsupportedGuestException(option + " needs a newer JDK: " + e.getMessage());
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw new UnsupportedGuestException(option + " must be a compiled class in options.jars (" + e + ")");
        } catch (ClassCastException | NoSuchMethodException e) {
            throw new UnsupportedGuestException(option + " must implement " + ServerClient.class.getName()
                    + " and have a constructor without parameters");
        }
    }

    @Override
    public void start(GuestServices services) throws IOException {
        this.services = services;
        new Installer(Collections.emptyMap(), plan.resources()).addMissing();
        Log4jAppender.install(services);
    }

    @Override
    public void receive(int from, Message message) throws InterruptedException {
        GuestServices node = Objects.requireNonNull(services);
        if (message instanceof Invoke invoke) {
            node.emit(execute(invoke));
        } else if (message instanceof ExternalSystem.LoadEnded ended) {
            node.emit(new FinalReadEvent.FinalPhaseBegan(ended.faults()));
            // replicas may lag, so they have half of the phase to catch up
            TimeUnit.NANOSECONDS.sleep(plan.finalReads().toNanos() / 2);
            new FinalReader(constructor, plan, new ArrayList<>(writtenKeys), node, ended.faults()).start();
        }
    }

    private ClientEvent execute(Invoke invoke) throws InterruptedException {
        if (invoke.operation() instanceof ExternalSystem.DirectRead read) {
            return poolOfServer.get(read.server()).probe(invoke.operationId(), read.key());
        }
        if (!(invoke.operation() instanceof KeyValueOperation operation)) {
            return new ClientEvent.Failed(invoke.operationId(), "not a key-value operation");
        }
        if (!operation.isReadOnly()) {
            writtenKeys.add(operation.key());
        }
        return pool.execute(invoke.operationId(), operation);
    }
}
