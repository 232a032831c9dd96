package dev.lockstep.server;

import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What one client machine does, with all placeholders replaced.
 *
 * @param connections the maximum number of connections for the workload
 * @param servers the hosts of all servers, by id
 * @param finalReads the length of the final phase
 * @param resources the name of each class path resource to copy, by path
 */
@Internal
public record ClientPlan(
        String className,
        ClientConfig config,
        int connections,
        List<String> servers,
        Duration finalReads,
        Map<String, String> resources) {

    /** Returns the configuration of a client that knows only one server. */
    public ClientConfig configOf(int server) {
        return new ClientConfig(config.id(), List.of(servers.get(server)), config.timeout(), config.settings());
    }
}
