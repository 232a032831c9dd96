package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.Network;
import dev.lockstep.host.Transmission;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.TypeNames;
import dev.lockstep.random.Distribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The network that a {@link NetworkConfig} describes, for one run.
 *
 * <p>A message queues at its sender's card, then passes the line: rules that block, loss, bursts, damage, travel, jitter,
 * being held up, duplication, rules that degrade. Its fate is decided when it leaves: a fault that begins while it
 * travels does not touch it. In-order links send again what is lost, and each repetition fares as the link is when it
 * leaves. The cost of a message does not depend on the number of nodes.
 */
public final class ModeledNetwork implements Network {

    private final @Nullable NetworkCards cards;
    private final BlockStage blocks;
    private final DegradationsStage degradations;
    private final Supplier<Transport> transports;
    private final Lane lane;
    private final List<ActiveRule> added = new ArrayList<>();
    private final MessageFilters filters = new MessageFilters();

    /** The message types of each lane. */
    private final List<TypeNames> sentTypes = new ArrayList<>();

    /** Only a run that selects messages by type pays for looking at them. */
    private boolean readsTypes;

    /**
     * A network without rules.
     *
     * @param config what it is like
     * @param cluster the nodes there are
     * @param seed of the run
     * @throws IllegalArgumentException if the topology names a region that is unknown, or a file that cannot be read
     */
    public ModeledNetwork(NetworkConfig config, Cluster cluster, long seed) {
        Bandwidth bandwidth = config.bandwidth();
        this.cards = bandwidth == null ? null : new NetworkCards(bandwidth, cluster.size());
        this.blocks = new BlockStage(cluster.size());
        this.degradations = new DegradationsStage(config);
        LinkDelays delays = delays(config.topology(), cluster);
        Line line = new Line(blocks, stages(config, delays, seed), degradations);
        RoundTrips roundTrips = new RoundTrips(delays, config.retransmission());
        this.transports = () -> switch (config.ordering()) {
            case DATAGRAM -> new DatagramTransport(line);
            case IN_ORDER -> new InOrderTransport(line, roundTrips);
        };
        this.lane = new Lane();
    }

    /** The distributions of the propagation delay of all links in use, in nanoseconds. */
    @Internal
    public static List<Distribution> propagationDelays(Topology topology, Cluster cluster) {
        return delays(topology, cluster).all();
    }

    @Override
    public void transmit(Transmission transmission) {
        lane.transmit(transmission);
    }

    @Override
    public void disconnect(int node) {
        lane.disconnect(node);
    }

    /**
     * This network for a set of nodes that talk only to each other. Different lanes may transmit concurrently, but not while
     * rules change.
     */
    @Internal
    public Network newLane() {
        return new Lane();
    }

    /**
     * How long messages may go on to wait when links are well again after an outage: in-order links wait for the next
     * repetition, and the longer the outage was, the longer that may take. Zero for datagrams.
     *
     * @param outage from the first message that was lost on
     */
    public Duration settling(Duration outage) {
        return Duration.ofNanos(lane.transport.settlingNanos(outage.toNanos()));
    }

    /** Time that a node's network card takes to send all that it accepted so far, in nanoseconds; 0 if it is unlimited. */
    public double cardNanos(int node) {
        return cards == null ? 0 : cards.busyNanos(node);
    }

    /** Puts a rule in force from now on. The same rule may be in force several times. */
    public void add(LinkRule rule) {
        ActiveRule active = new ActiveRule(rule);
        added.add(active);
        activate(active);
    }

    /** Takes a rule out of force, once. Nothing happens if it is not in force. */
    public void remove(LinkRule rule) {
        for (int i = 0; i < added.size(); i++) {
            if (added.get(i).rule().equals(rule)) {
                deactivate(added.remove(i));
                return;
            }
        }
    }

    /** As {@link #add}, for a caller that needs to know whether the rule is ever applied. */
    @Internal
    public void activate(ActiveRule active) {
        if (active.rule() instanceof LinkRule.Degradation degradation) {
            degradations.add(degradation, active);
        } else if (active.rule() instanceof LinkRule.Filter filter) {
            recordTypes();
            filters.add(filter, active);
        } else {
            blocks.add(active);
        }
    }

    /** Reverts {@link #activate}. */
    @Internal
    public void deactivate(ActiveRule active) {
        if (active.rule() instanceof LinkRule.Degradation) {
            degradations.remove(active);
        } else if (active.rule() instanceof LinkRule.Filter) {
            filters.remove(active);
        } else {
            blocks.remove(active);
        }
    }

    /** Records the types of the messages that are sent from now on. */
    @Internal
    public void recordTypes() {
        readsTypes = true;
    }

    /** The types of the messages that were sent since {@link #recordTypes}. Must not be called while a lane transmits. */
    @Internal
    public TypeNames sentTypes() {
        TypeNames all = new TypeNames();
        sentTypes.forEach(all::addAll);
        return all;
    }

    private static List<LinkStage> stages(NetworkConfig config, LinkDelays delays, long seed) {
        List<LinkStage> stages = new ArrayList<>();
        if (config.loss() > 0) {
            stages.add(new RandomLossStage(config.loss()));
        }
        if (config.burstLoss() != null) {
            stages.add(new BurstLossStage(config.burstLoss(), seed));
        }
        if (config.corruption() > 0) {
            stages.add(new CorruptionStage(config.corruption()));
        }
        stages.add(new PropagationStage(delays));
        if (config.jitter() != null) {
            stages.add(new JitterStage(config.jitter(), seed));
        }
        if (config.reordering().probability() > 0) {
            stages.add(new ReorderingStage(config.reordering()));
        }
        if (config.duplication().probability() > 0) {
            stages.add(new DuplicationStage(config.duplication()));
        }
        return stages;
    }

    static LinkDelays delays(Topology topology, Cluster cluster) {
        if (topology instanceof Topology.Regions regions) {
            return new RegionDelays(regions, cluster);
        } else if (topology instanceof Topology.Mesh mesh) {
            return new MeshDelays(mesh, cluster);
        }
        throw new IllegalStateException("no delays for " + topology);
    }

    /** The state that changes with each message, except for the NICs, which belong to one node each. */
    private final class Lane implements Network {
        private final Transport transport = transports.get();
        private final TypeNames types = new TypeNames();
        private @Nullable Flight flight;

        Lane() {
            sentTypes.add(types);
        }

        @Override
        public void transmit(Transmission transmission) {
            Flight current = flight;
            if (current == null) {
                current = new Flight(transmission);
                flight = current;
            }
            current.begin(transmission);
            if (cards != null) {
                cards.pass(current);
            }
            if (readsTypes) {
                filter(transmission.message(), current);
            }
            DropReason dropped = current.dropped();
            if (dropped == null) {
                transport.carry(transmission, current);
            } else {
                transmission.drop(dropped);
            }
        }

        private void filter(@Nullable Message message, Flight current) {
            if (message != null) {
                String type = message.kindName();
                types.add(type, message);
                filters.pass(current, type);
            }
        }

        @Override
        public void disconnect(int node) {
            transport.disconnect(node);
        }
    }
}
