package dev.lockstep.property;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.property.PinnedFailureTest.Flaw;
import dev.lockstep.property.PinnedFailureTest.Responses;
import dev.lockstep.property.PinnedFailureTest.Settings;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.EchoProtocol;
import java.util.List;

/** An echo protocol that declares {@link Responses} as its own invariant. */
public final class CheckedEcho implements Protocol<Settings> {

    private final EchoProtocol echo = new EchoProtocol();

    @Override
    public String name() {
        return "echo-checked";
    }

    @Override
    public String description() {
        return "answers what it is asked, and checks its first response";
    }

    @Override
    public Settings defaultOptions() {
        return new Settings(Flaw.NONE);
    }

    @Override
    public Node replica(Settings options, Cluster cluster, NodeContext context) {
        return echo.replica(echo.defaultOptions(), cluster, context);
    }

    @Override
    public Node client(Settings options, Cluster cluster, NodeContext context) {
        return echo.client(echo.defaultOptions(), cluster, context);
    }

    @Override
    public boolean isLinearizable(Settings options, Cluster cluster) {
        return false;
    }

    @Override
    public List<Invariant> invariants(Settings options, Cluster cluster) {
        return List.of(new Responses(options));
    }
}
