package dev.lockstep.fault;

import dev.lockstep.host.Host;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.NodeKinds;
import dev.lockstep.protocol.Roles;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds protocol-independent roles, so that one fault plan applies to every protocol. A protocol's own role of the same
 * name takes precedence.
 *
 * <ul>
 *   <li>{@code leader}: the holder of {@link Roles#leaderRole}. In a leaderless protocol, an arbitrary live replica.
 *   <li>{@code follower}: a live server other than the leader.
 *   <li>{@code any}: a live replica.
 *   <li>{@code any worker}, {@code worker-1}: a live replica of a kind, and a fixed one.
 * </ul>
 *
 * <p>The seed breaks ties between candidates. The choice is stable until a replica crashes, restarts or becomes leader.
 * A name may include a {@linkplain GroupRole group}.
 */
@Internal
public final class CommonRoles implements GroupedRoles {

    public static final String LEADER = "leader";
    private static final String FOLLOWER = "follower";
    private static final String ANY = "any";
    private static final String PREVIOUS_LEADER = PreviousRoles.previous(LEADER);
    private static final int NO_NODE = -1;

    private final Roles roles;
    private final List<String> ownNames;
    private final @Nullable String leader;
    private final @Nullable String previousLeader;
    private final int replicas;
    private final int servers;
    private final NodeKinds kinds;
    private final Host host;

    /** Computed on first use, because each fault with a role looks it up. */
    private @Nullable List<String> names;

    /**
     * Extends a protocol's roles.
     *
     * @param roles the protocol's roles, including their {@link PreviousRoles previous holders}
     * @param group the cluster of one group
     */
    public CommonRoles(Roles roles, Cluster group, Host host) {
        this.roles = roles;
        this.ownNames = roles.names();
        this.leader = roles.leaderRole();
        this.previousLeader = leader == null ? null : PreviousRoles.previous(leader);
        this.replicas = group.replicas();
        this.servers = group.servers();
        this.kinds = group.kinds();
        this.host = host;
    }

    /** Returns every role that a fault can target, given the protocol's roles. */
    public static List<String> targets(Roles ofProtocol, NodeKinds kinds) {
        return withCommon(PreviousRoles.targets(ofProtocol.names()), kinds);
    }

    /** Returns the role of an arbitrary live replica of a kind. */
    public static String anyOf(String kind) {
        return ANY + " " + kind;
    }

    private static List<String> withCommon(List<String> own, NodeKinds kinds) {
        Stream<String> common =
                own.isEmpty() ? Stream.of(LEADER, FOLLOWER, ANY) : Stream.of(LEADER, PREVIOUS_LEADER, FOLLOWER, ANY);
        return Stream.of(
                        own.stream(),
                        common,
                        kinds.names().stream().map(CommonRoles::anyOf),
                        kinds.nodeNames().stream())
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    @Override
    public List<String> names() {
        if (names == null) {
            names = withCommon(ownNames, kinds);
        }
        return names;
    }

    @Override
    public @Nullable String leaderRole() {
        return leader;
    }

    @Override
    public int groups() {
        return GroupedRoles.groups(roles);
    }

    @Override
    public int groupOf(int node) {
        return GroupedRoles.groupOf(roles, node);
    }

    @Override
    public int nodeIn(String role) {
        GroupRole named = GroupRole.of(role);
        return nodeIn(named.role(), named.group());
    }

    @Override
    public int nodeIn(String role, int group) {
        if (ownNames.contains(role)) {
            return holder(role, group);
        }
        if (role.equals(PREVIOUS_LEADER)) {
            return previousLeader == null ? NO_NODE : holder(previousLeader, group);
        }
        return switch (role) {
            case LEADER -> leader == null ? liveReplica(LEADER, group, 0, servers, NO_NODE) : holder(leader, group);
            case FOLLOWER -> liveReplica(FOLLOWER, group, 0, servers, nodeIn(LEADER, group));
            case ANY -> liveReplica(ANY, group, 0, replicas, NO_NODE);
            default -> ofKind(role, group);
        };
    }

    private int ofKind(String role, int group) {
        int node = kinds.nodeNames().indexOf(role);
        return node >= 0
                ? group * replicas + node
                : kindIn(role)
                        .map(kind -> liveReplica(role, group, kind.first(), kind.nodes(), NO_NODE))
                        .orElseGet(() -> holder(role, group));
    }

    private Optional<NodeKinds.Kind> kindIn(String role) {
        return kinds.all().stream()
                .filter(kind -> anyOf(kind.name()).equals(role))
                .findFirst();
    }

    private int holder(String role, int group) {
        return GroupedRoles.nodeIn(roles, role, group);
    }

    /** Returns whether a running node has {@code role} in a group or is an equivalent candidate for it. */
    boolean isCandidate(int node, String role, int group) {
        Optional<NodeKinds.Kind> kind = kinds.isEmpty() ? Optional.empty() : kindIn(role);
        if (kind.isPresent()) {
            return kind.get().contains(node - group * replicas);
        } else if (ownNames.contains(role) || !(role.equals(ANY) || role.equals(FOLLOWER))) {
            return nodeIn(role, group) == node;
        }
        return node / replicas == group
                && (role.equals(ANY) || (node % replicas < servers && nodeIn(LEADER, group) != node));
    }

    /**
     * Resolves a step of a rolling restart. If another step has taken the holder of the role, another replica replaces
     * it: preferably a live one, and the leader last. So does one if the role is vacant and all replicas are to restart.
     */
    int nodeIn(RestartTurn turn, BitSet taken) {
        int holder = nodeIn(turn.role());
        if (holder == NO_NODE ? turn.steps() < replicas : !taken.get(holder)) {
            return holder;
        }
        int group = GroupRole.of(turn.role()).group();
        int currentLeader = nodeIn(LEADER, group);
        return IntStream.range(group * replicas, (group + 1) * replicas)
                .filter(replica -> !taken.get(replica))
                .boxed()
                .min(Comparator.comparingInt(replica -> !host.isUp(replica) ? 2 : replica == currentLeader ? 1 : 0))
                .orElse(NO_NODE);
    }

    /** Returns a live replica among {@code count} of a group, beginning with its id {@code from}. */
    private int liveReplica(String role, int group, int from, int count, int excluded) {
        int first = (int) Draws.below(Mix.mix(host.seed(), ContentHash.hash("role " + role)), count);
        for (int offset = 0; offset < count; offset++) {
            int replica = group * replicas + from + (first + offset) % count;
            if (replica != excluded && host.isUp(replica)) {
                return replica;
            }
        }
        return NO_NODE;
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
        roles.observe(timeNanos, node, event);
    }
}
