package org.example.servers;

import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;
import org.springframework.web.client.RestClient;

/** The client of {@link SpringStore}. */
public final class SpringClient implements ServerClient {
    private RestClient rest;

    @Override
    public void connect(ClientConfig config) {
        rest = RestClient.create("http://" + config.hosts().getFirst() + ":8080");
    }

    @Override
    public String get(String key) {
        return rest.get().uri("/{key}", key).retrieve().body(String.class);
    }

    @Override
    public void put(String key, String value) {
        rest.put().uri("/{key}", key).body(value).retrieve().toBodilessEntity();
    }

    @Override
    public boolean isUsable() {
        return rest != null;
    }
}
