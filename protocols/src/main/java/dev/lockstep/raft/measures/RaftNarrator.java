package dev.lockstep.raft.measures;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.EntryDescription;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.Telling;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.EntryText;
import dev.lockstep.raft.LogSlice;
import dev.lockstep.raft.QuiescenceEvent;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RoleName;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Describes Raft's events in plain language, for causal traces. */
public final class RaftNarrator implements Narrator {

    @Override
    public Telling tell(int node, ProtocolEvent event) {
        switch (event) {
            case RaftEvent.LeaderElected elected -> {
                return Telling.turn("becomes leader of term " + elected.term());
            }
            case RaftEvent.RoleChanged changed -> {
                return role(changed);
            }
            case RaftEvent.VoteGranted vote -> {
                return Telling.step("votes for " + (vote.candidate() == node ? "itself" : "node " + vote.candidate())
                        + " in term " + vote.term());
            }
            case RaftEvent.TransferStarted transfer -> {
                return Telling.turn("starts a leadership transfer to node " + transfer.to());
            }
            case RaftEvent.TransferGivenUp transfer -> {
                return Telling.step("aborts the leadership transfer to node " + transfer.to());
            }
            case RaftEvent.Recovered recovered -> {
                long last = recovered.snapshotIndex() + recovered.entries().size();
                return Telling.step(
                        recovered.term() == 0 && last == 0
                                ? "starts with an empty disk"
                                : "restores term " + recovered.term() + " and a log up to entry " + last
                                        + " from its disk");
            }
            case QuiescenceEvent change -> {
                return quiescence(node, change);
            }
            default -> {}
        }
        Telling telling = log(event);
        return telling == null ? membership(event) : telling;
    }

    @Override
    public @Nullable Set<Integer> voters(ProtocolEvent event) {
        if (event instanceof RaftEvent.ConfigurationUsed used) {
            return voters(used.configuration());
        } else if (event instanceof RaftEvent.Recovered recovered) {
            Configuration latest = recovered.configuration();
            for (int i = 0; i < recovered.entries().size(); i++) {
                latest = Objects.requireNonNullElse(recovered.entries().get(i).configuration(), latest);
            }
            return voters(latest);
        }
        return null;
    }

    private static Set<Integer> voters(Configuration configuration) {
        return IntStream.concat(configuration.voters().stream(), configuration.nextVoters().stream())
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Telling quiescence(int node, QuiescenceEvent event) {
        return switch (event) {
            case QuiescenceEvent.Quiesced quiesced ->
                Telling.turn(
                        quiesced.leader() == node
                                ? "quiesces, and stops its heartbeats"
                                : "quiesces under leader " + quiesced.leader() + ", and stops its election timer");
            case QuiescenceEvent.Woke woke ->
                Telling.turn("wakes on "
                        + switch (woke.cause()) {
                            case REQUEST -> "a request";
                            case PEER -> "a message from another server";
                            case DETECTOR -> "a notice of the failure detector";
                        });
            case QuiescenceEvent.PeerStatusHandled handled ->
                Telling.step("learns from the failure detector that node " + handled.peer()
                        + switch (handled.status()) {
                            case UNREACHABLE -> " is unreachable";
                            case REACHABLE -> " is reachable again";
                            case RESTARTED -> " has restarted";
                        });
        };
    }

    private static Telling role(RaftEvent.RoleChanged changed) {
        if (changed.to() == RoleName.PRE_CANDIDATE) {
            return Telling.turn("starts a pre-vote");
        } else if (changed.to() == RoleName.CANDIDATE) {
            return Telling.turn("starts an election for term " + changed.term());
        } else if (changed.from() == RoleName.LEADER) {
            return Telling.turn("steps down: "
                    + switch (changed.reason()) {
                        case HIGHER_TERM, LEADER_FOUND -> "it saw a later term";
                        case QUORUM_LOST -> "it lost contact with the majority";
                        case REMOVED -> "it was removed from the cluster";
                        default ->
                            changed.reason().name().toLowerCase(Locale.ROOT).replace('_', ' ');
                    });
        }
        return Telling.DETAIL;
    }

    private static @Nullable Telling log(ProtocolEvent event) {
        return switch (event) {
            case RaftEvent.EntriesAppended appended ->
                Telling.step("appends " + entries(appended.firstIndex(), appended.entries()));
            case RaftEvent.LogTruncated truncated ->
                Telling.turn("truncates its log from entry " + truncated.fromIndex()
                        + ", which conflicts with the leader's");
            case RaftEvent.LogStored stored -> Telling.step("persists its log up to entry " + stored.index());
            case RaftEvent.CommitAdvanced advanced ->
                Telling.step((advanced.leader() ? "counts a majority for" : "learns that") + " entry "
                        + advanced.commitIndex() + " of term " + advanced.entryTerm()
                        + (advanced.leader() ? ", and commits it" : " is committed"));
            case RaftEvent.EntriesApplied applied ->
                Telling.step("applies " + entries(applied.firstIndex(), applied.entries()));
            case RaftEvent.SnapshotTaken taken -> Telling.step("takes a snapshot up to entry " + taken.lastIndex());
            case RaftEvent.LogCompacted compacted ->
                Telling.step("discards its log up to entry " + compacted.toIndex());
            case RaftEvent.SnapshotInstalled installed ->
                Telling.turn("installs the leader's snapshot up to entry " + installed.lastIndex());
            default -> null;
        };
    }

    private static Telling membership(ProtocolEvent event) {
        return switch (event) {
            case RaftEvent.ConfigurationUsed used
            when used.index() > 0 ->
                Telling.step("uses configuration " + used.configuration() + " from entry " + used.index());
            case RaftEvent.ConfigurationCommitted committed
            when committed.index() > 0 -> Telling.turn("commits configuration " + committed.configuration());
            case RaftEvent.CatchUpRoundDone done ->
                Telling.step("completes catch-up round " + done.round() + " of node " + done.server());
            case RaftEvent.SessionStarted started -> Telling.step("opens session " + started.session());
            case RaftEvent.ReadAnswered read ->
                Telling.step("receives the result of read " + read.operationId() + " from the state at entry "
                        + read.index());
            default -> Telling.DETAIL;
        };
    }

    private static String entries(long first, LogSlice entries) {
        String range =
                entries.size() == 1 ? "entry " + first : "entries " + first + " to " + (first + entries.size() - 1);
        return range + " " + EntryDescription.summary(entries.size(), i -> EntryText.of(entries.get(i)));
    }
}
