package dev.lockstep.stranger;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Purpose;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.scenario.ForbiddenEvent;
import java.time.Duration;
import java.util.List;

/** Push-sum averaging (Kempe et al., 2003), which has no clients. Node i starts with the value i. */
public final class PushSum implements Protocol<PushSum.Options> {

    /** With {@code keepsSum}, a node has the bug of halving only its weight. */
    public record Options(Duration period, boolean keepsSum) {}

    record Share(double sum, double weight) implements RecordMessage {}

    record Estimated(double value) implements ProtocolEvent {}

    record OutOfRange(double value) implements ProtocolEvent {}

    enum Round implements Timer, Purpose {
        NEXT
    }

    @Override
    public String name() {
        return "push-sum";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Duration.ofSeconds(1), false);
    }

    @Override
    public List<Invariant> invariants(Options options, Cluster cluster) {
        return List.of(new ForbiddenEvent("within-inputs", OutOfRange.class) {});
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext boot) {
        return new Node() {
            private double sum;
            private double weight = 1;

            @Override
            public void start(NodeContext context) {
                sum = context.id();
                context.setTimer(Round.NEXT, options.period());
            }

            @Override
            public void receive(NodeContext context, int from, Message message) {
                if (message instanceof Share share) {
                    sum += share.sum();
                    weight += share.weight();
                }
            }

            @Override
            public void timeout(NodeContext context, Timer timer) {
                context.setTimer(Round.NEXT, options.period());
                if (weight < 1e-100) {
                    return; // the weight of an isolated node would underflow
                }
                double estimate = sum / weight;
                context.emit(estimate > cluster.replicas() ? new OutOfRange(estimate) : new Estimated(estimate));
                sum /= options.keepsSum() ? 1 : 2;
                weight /= 2;
                context.send((int) context.drawBetween(Round.NEXT, 0, cluster.replicas()), new Share(sum, weight));
            }
        };
    }
}
