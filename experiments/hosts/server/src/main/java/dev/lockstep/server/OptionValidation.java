package dev.lockstep.server;

import dev.lockstep.data.Suggestions;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.NodeKinds;
import java.util.List;

/** Validates the options against each other and the cluster. Each check throws {@link IllegalArgumentException}. */
final class OptionValidation {
    private static final List<String> RESERVED = List.of("id", "id+1", "host", "servers");

    private OptionValidation() {}

    static void check(ServerOptions options, Cluster cluster) {
        Kinds kinds = new Kinds(options);
        if (!kinds.ids().isEmpty() && kinds.ids().nodes() != cluster.replicas()) {
            throw new IllegalArgumentException(
                    "kinds have " + kinds.ids().nodes() + " nodes in total, but the scenario has " + cluster.replicas()
                            + " in each group; omit the field nodes");
        }
        int servers = ServerProtocol.servers(options, cluster);
        if (!options.voters().isEmpty()) {
            new FixedVoters(options.voters()).validate(options.quorum(), new Cluster(servers, 0));
        } else if (options.quorum() > servers) {
            throw new IllegalArgumentException("quorum=" + options.quorum() + " must be at most nodes=" + servers);
        }
        if (kinds.ids().isEmpty()) {
            checkLaunch(options, 0, cluster);
        } else if (cluster.clients() > 0) {
            checkLaunch(kinds.optionsOf(cluster.replicas()), cluster.replicas(), cluster);
        }
        for (NodeKinds.Kind kind : kinds.ids().all()) {
            try {
                checkKind(kinds, kind, cluster);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("kinds." + kind.name() + ": " + e.getMessage(), e);
            }
        }
    }

    private static void checkKind(Kinds kinds, NodeKinds.Kind kind, Cluster cluster) {
        ServerOptions own = kinds.optionsOf(kind.first());
        if (own.mainClass().isBlank()) {
            List<String> others = kinds.ids().names().stream()
                    .filter(name -> !name.equals(kind.name()))
                    .toList();
            throw new IllegalArgumentException("mainClass is missing, must be given unless the kind includes a service"
                    + Suggestions.didYouMean(kind.name(), others));
        }
        checkLaunch(own, kind.first(), cluster);
    }

    private static void checkLaunch(ServerOptions options, int node, Cluster cluster) {
        for (String name : options.variables().keySet()) {
            if (RESERVED.contains(name) || name.startsWith("each.")) {
                throw new IllegalArgumentException("variables." + name + " must not redefine a built-in placeholder");
            }
        }
        new NodeLauncher(options, cluster, node).expandAll();
    }

    static void checkOverride(ServerOptions options, ServerOptions ofReplica) {
        requireSame("client", options.client(), ofReplica.client());
        requireSame("log", options.log(), ofReplica.log());
        requireSame("quorum", options.quorum(), ofReplica.quorum());
        requireSame("kinds", String.valueOf(options.kinds()), String.valueOf(ofReplica.kinds()));
        requireSame("service", String.valueOf(options.service()), String.valueOf(ofReplica.service()));
        requireSame("voters", options.voters(), ofReplica.voters());
        requireSame("finalReads", options.finalReads(), ofReplica.finalReads());
        String templates = OptionNotes.templatesOfServers(ofReplica);
        ofReplica.variables().forEach((name, value) -> {
            if (!value.equals(options.variables().get(name)) && !templates.contains("${" + name + "}")) {
                throw new IllegalArgumentException(
                        "options.variables." + name + "=" + value
                                + " must be used in jars, mainClass, arguments, jvmOptions, environment, properties, files or resources");
            }
        });
    }

    private static void requireSame(String option, Object ofScenario, Object ofReplica) {
        if (!ofScenario.equals(ofReplica)) {
            throw new IllegalArgumentException(
                    "options." + option + " must not be overridden: it applies to the whole run, not to one server");
        }
    }
}
