package dev.lockstep.server;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a {@link ServerClient} needs to connect.
 *
 * @param id the node id of the client machine, which may have several connections
 * @param hosts the servers that this connection may use: all of them, or the one to which it is bound
 * @param timeout the time after which an operation is abandoned
 * @param settings the scenario's {@code options.client.settings}, with placeholders replaced
 */
public record ClientConfig(int id, List<String> hosts, Duration timeout, Map<String, String> settings) {

    /** Returns the hosts with a port, separated by commas, as in {@code node-0:2181,node-1:2181}. */
    public String addresses(int port) {
        return hosts.stream().map(host -> host + ":" + port).collect(Collectors.joining(","));
    }
}
