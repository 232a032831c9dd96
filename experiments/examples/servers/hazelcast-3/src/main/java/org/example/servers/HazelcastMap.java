package org.example.servers;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IMap;
import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;

/** A client of one distributed map. It appends with the map's conditional updates. */
public final class HazelcastMap implements ServerClient {
    private HazelcastInstance hazelcast;
    private IMap<String, String> map;

    @Override
    public void connect(ClientConfig config) {
        var settings = new com.hazelcast.client.config.ClientConfig();
        settings.getNetworkConfig().setAddresses(config.hosts()).setSmartRouting(false);
        hazelcast = HazelcastClient.newHazelcastClient(settings);
        map = hazelcast.getMap("store");
    }

    @Override
    public String get(String key) {
        return map.get(key);
    }

    @Override
    public void put(String key, String value) {
        map.set(key, value);
    }

    @Override
    public void append(String key, String value) {
        String current = map.putIfAbsent(key, value);
        while (current != null && !map.replace(key, current, current + value)) {
            current = map.putIfAbsent(key, value);
        }
    }

    @Override
    public void close() {
        if (hazelcast != null) {
            hazelcast.shutdown();
        }
    }
}
