package dev.lockstep.scenario;

import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.GroupedRoles;
import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Roles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Records when nodes assume the protocol's roles, such as leader. These moments serve as protocol-independent landmarks
 * in a run.
 */
@Internal
public final class RoleTimeline implements Observer {

    private static final int NO_NODE = -1;

    private final Roles roles;
    private final List<String> names;

    /** The current holder of each role, by group and then by role. */
    private final int[] holders;

    private final int[] counts;
    private final List<Taken> changes = new ArrayList<>();

    /**
     * Creates an empty timeline.
     *
     * @param roles must receive each event before this timeline does
     */
    public RoleTimeline(Roles roles) {
        this.roles = roles;
        this.names = roles.names();
        this.holders = new int[GroupedRoles.groups(roles) * names.size()];
        this.counts = new int[holders.length];
        Arrays.fill(holders, NO_NODE);
    }

    /**
     * A moment at which a node assumed a role.
     *
     * @param role the name of the role, {@linkplain GroupRole with its group}
     * @param count how many times the role had been assumed by then, including this time
     */
    public record Taken(long timeNanos, String role, int count, int node) {}

    /** Returns the last moment at or before this time at which one of these nodes assumed a role. */
    public Optional<Taken> before(long timeNanos, IntPredicate nodes) {
        return changes.stream()
                .filter(taken -> taken.timeNanos() <= timeNanos && nodes.test(taken.node()))
                .reduce((first, second) -> second);
    }

    /** Returns the moment at which a role was assumed for the {@code count}-th time. */
    public Optional<Taken> find(String role, int count) {
        return changes.stream()
                .filter(taken -> taken.role().equals(role) && taken.count() == count)
                .findFirst();
    }

    /** Returns the nodes that led at some time in a period, for each group that had a leader. */
    public Map<Integer, SortedSet<Integer>> leaders(long fromNanos, long untilNanos) {
        Map<Integer, SortedSet<Integer>> leaders = new TreeMap<>();
        for (Taken taken : changes) {
            GroupRole role = GroupRole.of(taken.role());
            if (taken.timeNanos() < untilNanos && role.role().equals(roles.leaderRole())) {
                SortedSet<Integer> nodes = leaders.computeIfAbsent(role.group(), unseen -> new TreeSet<>());
                if (taken.timeNanos() <= fromNanos) {
                    nodes.clear();
                }
                nodes.add(taken.node());
            }
        }
        return leaders;
    }

    /** Returns the moments at which a node became the leader, for each group that had one. */
    public Map<Integer, List<Taken>> elections() {
        Map<Integer, List<Taken>> elections = new TreeMap<>();
        for (Taken taken : changes) {
            GroupRole role = GroupRole.of(taken.role());
            if (role.role().equals(roles.leaderRole())) {
                elections
                        .computeIfAbsent(role.group(), unseen -> new ArrayList<>())
                        .add(taken);
            }
        }
        return elections;
    }

    /** Returns how often a leader has followed another in its group; empty if the protocol has no leader. */
    public OptionalLong leaderChanges() {
        int role = names.indexOf(Objects.requireNonNullElse(roles.leaderRole(), ""));
        return role < 0
                ? OptionalLong.empty()
                : OptionalLong.of(IntStream.range(0, GroupedRoles.groups(roles))
                        .mapToLong(group -> Math.max(0, counts[group * names.size() + role] - 1))
                        .sum());
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return roles.interests();
    }

    @Override
    public boolean isDeferrable() {
        return roles.isDeferrable();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node != NO_NODE) {
            update(timeNanos, GroupedRoles.groupOf(roles, node));
            return;
        }
        for (int group = 0; group < GroupedRoles.groups(roles); group++) {
            update(timeNanos, group);
        }
    }

    private void update(long timeNanos, int group) {
        for (int role = 0; role < names.size(); role++) {
            int i = group * names.size() + role;
            int holder = GroupedRoles.nodeIn(roles, names.get(role), group);
            if (holder != NO_NODE && holder != holders[i]) {
                changes.add(
                        new Taken(timeNanos, new GroupRole(names.get(role), group).toString(), ++counts[i], holder));
            }
            holders[i] = holder;
        }
    }
}
