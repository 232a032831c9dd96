package dev.lockstep.server.guest;

import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.server.ClientPlan;
import dev.lockstep.server.FinalReadEvent;
import dev.lockstep.server.FinalReadEvent.FinalRead;
import dev.lockstep.server.ServerClient;
import dev.lockstep.threads.GuestServices;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads keys from every server, through a connection that is bound to it, until all servers agree or the run ends. */
final class FinalReader {
    private static final long RETRY_MILLIS = 500;

    private final Constructor<? extends ServerClient> constructor;
    private final ClientPlan plan;
    private final List<String> keys;
    private final GuestServices services;
    private final long retryNanos;

    /** The last read of each key from each server. */
    private final @Nullable FinalRead[][] reads;

    FinalReader(
            Constructor<? extends ServerClient> constructor,
            ClientPlan plan,
            List<String> keys,
            GuestServices services,
            ExternalSystem.Faults faults) {
        this.constructor = constructor;
        this.plan = plan;
        this.keys = keys;
        this.services = services;
        retryNanos = faults != ExternalSystem.Faults.ACTIVE
                ? plan.config().timeout().plusMillis(RETRY_MILLIS).toNanos()
                : 0;
        reads = new FinalRead[keys.size()][plan.servers().size()];
    }

    void start() {
        services.emit(new FinalReadEvent.FinalReadsBegan());
        for (int server = 0; server < plan.servers().size(); server++) {
            int id = server;
            new Thread(() -> readFrom(id), "final-reads-" + server).start();
        }
    }

    private void readFrom(int server) {
        ConnectionPool connection = new ConnectionPool(constructor, plan.configOf(server), 1);
        try {
            // a late write can unsettle a key again, so this continues until the run ends
            while (true) {
                readUnsettledKeys(server, connection);
            }
        } catch (InterruptedException e) {
            services.abort(e);
        }
    }

    /** Tries each key once, and waits after each failure, or else at the end. */
    private void readUnsettledKeys(int server, ConnectionPool connection) throws InterruptedException {
        boolean hasWaited = false;
        for (int key = 0; key < keys.size(); key++) {
            if (isSettled(reads[key])) {
                continue;
            }
            ClientEvent result = connection.execute(0, new KeyValueOperation.Get(keys.get(key)));
            if (!(result instanceof ClientEvent.Succeeded succeeded)) {
                String reason = result instanceof ClientEvent.Failed failed
                        ? failed.reason()
                        : ((ClientEvent.Abandoned) result).reason();
                services.emit(new FinalReadEvent.FinalReadFailed(server, keys.get(key), reason, retryNanos));
                Thread.sleep(RETRY_MILLIS);
                hasWaited = true;
                continue;
            }
            FinalRead read =
                    new FinalRead(server, keys.get(key), succeeded.outcome().value());
            reads[key][server] = read;
            services.emit(read);
        }
        if (!hasWaited) {
            Thread.sleep(RETRY_MILLIS);
        }
    }

    private static boolean isSettled(@Nullable FinalRead[] ofKey) {
        FinalRead first = ofKey[0];
        return first != null
                && Arrays.stream(ofKey).allMatch(read -> read != null && Objects.equals(read.value(), first.value()));
    }
}
