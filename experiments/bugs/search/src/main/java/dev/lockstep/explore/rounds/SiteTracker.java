package dev.lockstep.explore.rounds;

import dev.lockstep.coverage.CoverageSummary.Items;
import dev.lockstep.host.Observer;
import dev.lockstep.host.TriggerListener;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.KeyedDraw;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the I/O site at which the next fault strikes. A site is a replica's first write, sync or send to a peer after a kind of
 * log line or event. Sites that have had more than their share of faults are passed over.
 */
final class SiteTracker implements Observer, TriggerListener {
    static final int NONE = -1;

    /** A site is passed over if it has had more than this multiple of the mean number of faults. */
    private static final double FAIR_SHARE = 1.5;

    /** Bounds the memory if log lines have variable parts that are not recognized. */
    private static final int MAX_SITES = 1_000;

    private final List<Integer> replicas;
    private final Map<String, Integer> faultsAt;
    private final List<String> struck = new ArrayList<>();
    private final Map<Integer, Position> positions = new HashMap<>();

    private int faults;
    private int passed;
    private KeyedDraw draw;
    private double probability;
    private int hit = NONE;

    /** The latest event of a replica, and the kinds of I/O that have followed it. */
    private static final class Position {
        private Object event = "the start";
        private final Set<TriggerPoint> followers = EnumSet.noneOf(TriggerPoint.class);

        void moveTo(Object lineOrType) {
            event = lineOrType;
            followers.clear();
        }

        String name() {
            return event instanceof LogLine line ? line.kind() : event.toString();
        }
    }

    /** Starts from the number of faults that earlier runs have had at each site. */
    SiteTracker(List<Integer> replicas, Map<String, Integer> earlier, KeyedDraw draw) {
        this.replicas = replicas;
        this.faultsAt = new HashMap<>(earlier);
        this.faults = earlier.values().stream().mapToInt(Integer::intValue).sum();
        this.draw = draw;
        replicas.forEach(replica -> positions.put(replica, new Position()));
    }

    /** Forgets the last hit. From now on, each eligible site is a hit with this probability. */
    void arm(KeyedDraw ofRound, double chance) {
        draw = ofRound;
        probability = chance;
        hit = NONE;
    }

    void disarm() {
        probability = 0;
    }

    /** Returns the replica that has reached the chosen site, or {@link #NONE}. */
    int hit() {
        return hit;
    }

    boolean isHit() {
        return hit != NONE;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(LogLine.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        Position position = positions.get(node);
        if (position != null && event instanceof LogLine) {
            position.moveTo(event);
        }
    }

    @Override
    public boolean mayIntervene() {
        return true;
    }

    @Override
    public void reached(TriggerPoint point, String type, Object subject, int node, int peer, long timeNanos) {
        if (point == TriggerPoint.RECEIVE || point == TriggerPoint.TIMEOUT) {
            return;
        }
        Position position = positions.get(node);
        if (position == null) {
            return;
        }
        if (point == TriggerPoint.EMIT) {
            position.moveTo(type);
        } else if ((point != TriggerPoint.SEND || replicas.contains(peer))
                && position.followers.add(point)
                && probability > 0) {
            pass(point.name().toLowerCase(Locale.ROOT) + " after " + position.name(), node);
        }
    }

    private void pass(String site, int node) {
        if (faultsAt.size() < MAX_SITES) {
            faultsAt.putIfAbsent(site, 0);
        }
        Integer count = faultsAt.get(site);
        if (count != null
                && count <= FAIR_SHARE * faults / faultsAt.size()
                && draw.happens("site " + passed++, probability)) {
            faultsAt.put(site, count + 1);
            faults++;
            struck.add(site);
            hit = node;
            disarm();
        }
    }

    /** Returns the known sites, of which those with a fault in this run count as reached. */
    Items sites() {
        return Items.of(faultsAt.keySet(), struck);
    }
}
