package dev.lockstep.conformance;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.PbftEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Writes down what PBFT's replicas do, as the events of {@code PbftTrace.tla}. */
final class PbftRecorder implements Observer {

    private final int replicas;
    private final List<String> events = new ArrayList<>();
    private final Map<Long, Integer> digests = new HashMap<>();
    private long lastView;

    PbftRecorder(int replicas) {
        this.replicas = replicas;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node >= replicas) {
            return;
        }
        if (event instanceof PbftEvent.Recovered recovered) {
            add("restart", node, "view", recovered.view(), "sequence", recovered.sequence());
        } else if (event instanceof PbftEvent.Accepted accepted) {
            place(
                    "accept",
                    node,
                    accepted.view(),
                    accepted.sequence(),
                    accepted.batch().digest());
        } else if (event instanceof PbftEvent.Prepared prepared) {
            place("prepare", node, prepared.view(), prepared.sequence(), prepared.digest());
        } else if (event instanceof PbftEvent.Committed committed) {
            place("commit", node, committed.view(), committed.sequence(), committed.digest());
        } else if (event instanceof PbftEvent.CheckpointTaken taken) {
            add("checkpoint", node, "sequence", taken.sequence(), "digest", number(taken.digest()));
        } else if (event instanceof PbftEvent.CheckpointStable stable) {
            add("stable", node, "sequence", stable.sequence(), "digest", number(stable.digest()));
        } else if (event instanceof PbftEvent.ViewChangeStarted started) {
            lastView = Math.max(lastView, started.view());
            add("view change", node, "view", started.view());
        } else if (event instanceof PbftEvent.ViewEntered entered) {
            List<Integer> chosen = entered.chosen().stream()
                    .map(batch -> number(batch.digest()))
                    .toList();
            add(
                    "new view",
                    node,
                    "view",
                    entered.view(),
                    "sequence",
                    entered.stableSequence(),
                    "chosen",
                    Tla.tuple(chosen));
        }
    }

    /** The events so far. */
    List<String> events() {
        return List.copyOf(events);
    }

    /** The constants of the specification. */
    Map<String, String> constants() {
        return Map.of(
                "Replica", Tla.set(LongStream.range(0, replicas).boxed().toList()),
                "Views", Tla.set(LongStream.rangeClosed(0, lastView).boxed().toList()),
                "NullBatch", String.valueOf(number(Batch.NULL.digest())));
    }

    /** The state of replicas that have never run: all are in view 0. */
    String start() {
        return Tla.record(
                "view", ofReplicas("0"),
                "inView", ofReplicas("TRUE"),
                "accepted", "{}",
                "prepared", "{}",
                "committed", "{}",
                "checkpoints", "{}",
                "stable", ofReplicas("0"),
                "viewChanges", "{}",
                "newView", Tla.function((int) lastView + 1, view -> "[stable |-> -1, chosen |-> <<>>]"));
    }

    private String ofReplicas(String value) {
        return Tla.function(replicas, replica -> value);
    }

    private void place(String event, int replica, long view, long sequence, long digest) {
        add(event, replica, "view", view, "sequence", sequence, "digest", number(digest));
    }

    private void add(String event, int replica, Object... namesAndValues) {
        events.add(Tla.event(event, "replica", replica, namesAndValues));
    }

    /** Numbers from 1 in place of digests, which are beyond what TLC counts with. */
    private int number(long digest) {
        return digests.computeIfAbsent(digest, any -> digests.size() + 1);
    }
}
