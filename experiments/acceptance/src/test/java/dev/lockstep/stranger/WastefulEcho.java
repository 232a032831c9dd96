package dev.lockstep.stranger;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.EchoProtocol;

/** The echo protocol, whose replicas also allocate an array for each message, and keep one. */
public final class WastefulEcho implements Protocol<WastefulEcho.Options> {
    /** The system property with further longs to keep, which is read only once. */
    static final String FURTHER_KEPT = "wasteful.furtherKept";

    private static final int FURTHER_LONGS = Integer.getInteger(FURTHER_KEPT, 0);

    private final EchoProtocol echo = new EchoProtocol();

    /**
     * Options.
     *
     * @param wasted the longs of the array for each message, which nothing refers to
     * @param kept the longs of the array that a replica keeps
     */
    public record Options(int wasted, int kept) {}

    @Override
    public String name() {
        return "wasteful";
    }

    @Override
    public Options defaultOptions() {
        return new Options(45, 0);
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Replica(
                echo.replica(echo.defaultOptions(), cluster, context),
                options.wasted,
                new long[options.kept + FURTHER_LONGS]);
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return echo.client(echo.defaultOptions(), cluster, context);
    }

    @Override
    public boolean isLinearizable(Options options, Cluster cluster) {
        return false;
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Replica(Node echo, int wasted, long[] kept) implements Node {
        @Override
        public void start(NodeContext context) {
            echo.start(context);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            // an optimizing compiler would remove this allocation
            if (new long[wasted].length == wasted) {
                echo.receive(context, from, message);
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            echo.timeout(context, timer);
        }
    }
}
