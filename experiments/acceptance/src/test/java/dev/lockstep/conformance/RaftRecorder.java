package dev.lockstep.conformance;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.raft.LogSlice;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RoleName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Writes down what Raft's servers do, as the events of {@code RaftTrace.tla}. */
final class RaftRecorder implements Observer {

    private final int servers;
    private final List<String> events = new ArrayList<>();
    private final Map<Long, Integer> commands = new HashMap<>();
    private long lastTerm;

    RaftRecorder(int servers) {
        this.servers = servers;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node >= servers) {
            return;
        }
        if (event instanceof RaftEvent.Recovered recovered) {
            add(
                    node,
                    "restart",
                    "term",
                    recovered.term(),
                    "candidate",
                    recovered.votedFor(),
                    "entries",
                    entries(recovered.entries()));
        } else if (event instanceof RaftEvent.TermAdvanced advanced) {
            lastTerm = Math.max(lastTerm, advanced.term());
            add(node, "term", "term", advanced.term());
        } else if (event instanceof RaftEvent.RoleChanged changed) {
            // who only asks who would vote for it is no candidate (dissertation 9.6), and a leader tells more below
            if (changed.to() != RoleName.LEADER) {
                add(node, changed.to() == RoleName.CANDIDATE ? "candidate" : "follower");
            }
        } else if (event instanceof RaftEvent.VoteGranted vote) {
            add(node, "vote", "term", vote.term(), "candidate", vote.candidate());
        } else if (event instanceof RaftEvent.Promised promised) {
            add(node, "promise", "term", promised.term(), "candidate", promised.votedFor());
        } else if (event instanceof RaftEvent.LeaderElected elected) {
            add(node, "leader", "term", elected.term());
        } else {
            observeLog(node, event);
        }
    }

    private void observeLog(int node, ProtocolEvent event) {
        if (event instanceof RaftEvent.EntriesAppended appended) {
            add(node, "append", "index", appended.firstIndex(), "entries", entries(appended.entries()));
        } else if (event instanceof RaftEvent.LogTruncated truncated) {
            add(node, "truncate", "index", truncated.fromIndex());
        } else if (event instanceof RaftEvent.LogStored stored) {
            add(node, "store", "index", stored.index());
        } else if (event instanceof RaftEvent.CommitAdvanced advanced) {
            add(node, "commit", "index", advanced.commitIndex());
        } else if (event instanceof RaftEvent.SnapshotInstalled || event instanceof RaftEvent.LogCompacted) {
            throw new IllegalArgumentException(
                    "event=" + event + " must not happen: the specification has no snapshots");
        }
    }

    /** The events so far. */
    List<String> events() {
        return List.copyOf(events);
    }

    /** The constants of the specification. */
    Map<String, String> constants() {
        return Map.of(
                "Server", Tla.set(LongStream.range(0, servers).boxed().toList()),
                "Terms", Tla.set(LongStream.rangeClosed(0, lastTerm).boxed().toList()));
    }

    /** The state of servers that have never run. */
    String start() {
        int terms = (int) lastTerm + 1;
        return Tla.record(
                "term", ofServers("0"),
                "role", ofServers("\"follower\""),
                "votedFor", ofServers("-1"),
                "log", ofServers("<<>>"),
                "commitIndex", ofServers("0"),
                "stored", ofServers("0"),
                "promised", ofServers("<<0, -1>>"),
                "asked", "{}",
                "votes", "{}",
                "leaderLog", Tla.function(terms, term -> "<<<<-1, -1>>>>"),
                "leaderCommit", Tla.function(terms, term -> "0"),
                "acknowledged", Tla.function(terms, term -> ofServers("0")));
    }

    private String ofServers(String value) {
        return Tla.function(servers, server -> value);
    }

    private void add(int server, String event, Object... namesAndValues) {
        events.add(Tla.event(event, "server", server, namesAndValues));
    }

    /** Entries as terms and numbers of their commands. */
    private String entries(LogSlice entries) {
        return Tla.tuple(entries.toList().stream()
                .map(entry ->
                        Tla.tuple(entry.term(), commands.computeIfAbsent(entry.hash(), hash -> commands.size() + 1)))
                .toList());
    }
}
