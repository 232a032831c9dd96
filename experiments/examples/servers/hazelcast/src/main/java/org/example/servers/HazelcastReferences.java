package org.example.servers;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.IAtomicReference;
import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;

/** A client that keeps each key in an atomic reference of the CP subsystem. */
public final class HazelcastReferences implements ServerClient {
    private HazelcastInstance hazelcast;

    @Override
    public void connect(ClientConfig config) {
        var settings = new com.hazelcast.client.config.ClientConfig();
        settings.getNetworkConfig().setAddresses(config.hosts()).setSmartRouting(false);
        hazelcast = HazelcastClient.newHazelcastClient(settings);
    }

    @Override
    public String get(String key) {
        return referenceOf(key).get();
    }

    @Override
    public void put(String key, String value) {
        referenceOf(key).set(value);
    }

    @Override
    public void append(String key, String value) {
        IAtomicReference<String> reference = referenceOf(key);
        while (true) {
            String current = reference.get();
            if (reference.compareAndSet(current, current == null ? value : current + value)) {
                return;
            }
        }
    }

    private IAtomicReference<String> referenceOf(String key) {
        return hazelcast.getCPSubsystem().getAtomicReference(key);
    }

    @Override
    public void close() {
        if (hazelcast != null) {
            hazelcast.shutdown();
        }
    }
}
