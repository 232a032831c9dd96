package dev.lockstep.explore.guided;
import java.util.BitSet;
import dev.lockstep.random.Mix;
import dev.lockstep.host.NodeLifecycle;
import org.jspecify.annotations.Nullable;
import java.util.Optional;
import dev.lockstep.node.RecordClass;
import java.lang.reflect.RecordComponent;
import dev.lockstep.protocol.ReplicaProgress;
import dev.lockstep.protocol.Roles;
import java.util.Set;
import com.google.common.primitives.Longs;

/**
 * An abstraction of a cluster's state, as in Mallory (Meng et al., 2023) and ModelFuzz (Gulcan et al., 2025): for each replica, whether
 * it is up, whether it leads, and how far its term and its log are behind the others. Replicas are interchangeable.
 *
 * <p>Protocols do not declare their terms, so these are read from the events that have a component with one of the usual names.
 */
final class AbstractState {

private static final Set<String> TERM_NAMES = Set.of("term", "view", "epoch", "ballot");

private static final ClassValue<Optional<RecordComponent>> TERMS = new ClassValue<>() {
@Override
protected Optional<RecordComponent> computeValue(Class<?> event) {
return !event.isRecord() || !RecordClass.of(event).isAccessible() ? Optional.empty() : RecordClass.of(event).components().stream().filter(part -> TERM_NAMES.contains(part.getName())).findFirst();
}
};

private final Roles roles;
private final @Nullable String leaderRole;
private final long[] terms;
private final long[] positions;
private final BitSet down = new BitSet();
private int leader = -1;

AbstractState(int replicas, Roles roles) {
this.roles = roles;
this.leaderRole = roles.leaderRole();
this.terms = new long[replicas];
this.positions = new long[replicas];
}

/** Applies an event of a replica, and returns whether it was a transition: more than progress along the log. */
boolean update(int node, Object event) {
boolean isTransition = event instanceof ReplicaProgress.Restored;
if (event instanceof ReplicaProgress progress) { positions[node] = progress.appliedPosition(); }
if (event instanceof NodeLifecycle.Crashed || event instanceof NodeLifecycle.Started) { down.set(node, event instanceof NodeLifecycle.Crashed); isTransition = true; }
Optional<RecordComponent> component = TERMS.get(event.getClass());
if (component.isPresent() && RecordClass.value(event, component.get()) instanceof Number term && term.longValue() > terms[node]) { terms[node] = term.longValue(); isTransition = true; }
int before = leader;
leader = leaderRole == null ? -1 : roles.nodeIn(leaderRole);
return isTransition || leader != before;
}

/** Returns a hash of the state of one replica and of the set of the others' states. */
long seenFrom(int node) {
long term = Longs.max(terms);
long position = Longs.max(positions);
long others = 0;
int own = 0;
for (int replica = 0; replica < terms.length; replica++) {
long lag = position - positions[replica];
int state = (down.get(replica) ? 0 : replica == leader ? 1 : 2) * 9 + (int) Math.min(2, term - terms[replica]) * 3 + (lag == 0 ? 0 : lag < 8 ? 1 : 2);
if (replica == node) { own = state; } else { others |= 1L << state; }
}
return Mix.mix(others, own);
}
}
