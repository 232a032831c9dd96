package dev.lockstep.workload;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Protocol;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds and restricts the kinds of operations in workloads. */
@Internal
public final class OperationKinds {

    /** A workload without operations: it stops before the first arrival. */
    public static final Workload IDLE =
            new OpenLoop(Arrivals.POISSON, 0.001, Duration.ZERO, Duration.ofNanos(1), OperationMix.defaults());

    private OperationKinds() {}

    /**
     * Returns the kinds that generated workloads may use: those the protocol declares, or else those of the user's
     * workload.
     */
    public static Set<OperationKind> supported(Protocol<?> protocol, Record options, Workload own) {
        Set<OperationKind> declared = declared(protocol, options);
        Set<OperationKind> kinds = EnumSet.noneOf(OperationKind.class);
        kinds.addAll(declared == null ? usedBy(own) : declared);
        if (!protocol.servesReads()) {
            kinds.remove(OperationKind.GET);
        }
        return kinds;
    }

    /**
     * Returns the kinds that a protocol declares for {@code options}, which must be of its options type, or null if it
     * declares none.
     */
    @SuppressWarnings("unchecked")
    public static <O extends Record> @Nullable Set<OperationKind> declared(Protocol<O> protocol, Record options) {
        return protocol.operationsWith((O) options);
    }

    /** Returns a warning if the workload uses operations that the protocol does not support. */
    public static Optional<String> warning(Protocol<?> protocol, Record options, Workload workload) {
        Set<OperationKind> supported = supported(protocol, options, workload);
        Set<OperationKind> unsupported = usedBy(workload);
        unsupported.removeAll(supported);
        if (unsupported.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("the workload uses " + text(unsupported) + ", which protocol " + protocol.name()
                + " does not support (supported: " + text(supported) + "); expect these operations to fail");
    }

    /** Returns the kinds that a workload may invoke. */
    public static Set<OperationKind> usedBy(Workload workload) {
        Set<OperationKind> kinds = EnumSet.noneOf(OperationKind.class);
        switch (workload) {
            case OpenLoop open when !open.equals(IDLE) -> kinds.addAll(usedBy(open.operations()));
            case ClosedLoop closed -> kinds.addAll(usedBy(closed.operations()));
            case Phases phases -> phases.phases().forEach(phase -> kinds.addAll(usedBy(phase)));
            case Trace trace -> trace.rows().forEach(row -> kinds.addAll(usedBy(row, trace.operations())));
            case Script script -> script.operations().forEach(operation -> kinds.add(operation.kind()));
            case Renewals renewals -> {
                kinds.add(OperationKind.PUT);
                kinds.addAll(usedBy(Objects.requireNonNullElse(renewals.load(), IDLE)));
            }
            case OpenLoop _ -> {}
        }
        return kinds;
    }

    /** Returns the workload restricted to the allowed kinds. A trace or script is returned unchanged. */
    public static Workload restrict(Workload workload, Set<OperationKind> allowed) {
        if (allowed.isEmpty()) {
            return IDLE;
        }
        return Workloads.mapParts(workload, part -> {
            if (part instanceof OpenLoop open) {
                return open.withOperations(restrict(open.operations(), allowed));
            }
            return part instanceof ClosedLoop closed
                    ? closed.withOperations(restrict(closed.operations(), allowed))
                    : part;
        });
    }

    private static OperationMix restrict(OperationMix mix, Set<OperationKind> allowed) {
        if (allowed.equals(EnumSet.of(OperationKind.GET))) {
            return new OperationMix(mix.keys(), 1, mix.writes(), mix.valueSize(), mix.preloaded());
        }
        boolean anyLeft = allowed.stream().anyMatch(kind -> weight(mix.writes(), kind) > 0);
        WriteMix weights = anyLeft ? mix.writes() : new WriteMix(1, 1, 1, 1);
        WriteMix writes = new WriteMix(
                allowed.contains(OperationKind.PUT) ? weights.put() : 0,
                allowed.contains(OperationKind.APPEND) ? weights.append() : 0,
                allowed.contains(OperationKind.COMPARE_AND_SET) ? weights.compareAndSet() : 0,
                allowed.contains(OperationKind.DELETE) ? weights.delete() : 0,
                allowed.contains(OperationKind.PUT) ? weights.insert() : 0);
        return new OperationMix(
                mix.keys(),
                allowed.contains(OperationKind.GET) ? mix.readShare() : 0,
                writes,
                mix.valueSize(),
                mix.preloaded());
    }

    private static Set<OperationKind> usedBy(OperationMix mix) {
        Set<OperationKind> kinds = EnumSet.allOf(OperationKind.class);
        kinds.removeIf(kind -> kind == OperationKind.GET
                ? mix.readShare() == 0
                : mix.readShare() == 1 || weight(mix.writes(), kind) == 0);
        return kinds;
    }

    private static Set<OperationKind> usedBy(TraceRow row, OperationMix mix) {
        if (row.kind() == null) {
            // A write that specifies only its key is a put.
            return usedBy(row.key() == null ? mix : restrict(mix, EnumSet.of(OperationKind.GET, OperationKind.PUT)));
        }
        return EnumSet.of(
                switch (row.kind()) {
                    case GET -> OperationKind.GET;
                    case PUT -> OperationKind.PUT;
                    case APPEND -> OperationKind.APPEND;
                    case CAS -> OperationKind.COMPARE_AND_SET;
                    case DELETE -> OperationKind.DELETE;
                });
    }

    private static double weight(WriteMix writes, OperationKind kind) {
        return switch (kind) {
            case GET -> 0;
            case PUT -> writes.put() + writes.insert();
            case APPEND -> writes.append();
            case COMPARE_AND_SET -> writes.compareAndSet();
            case DELETE -> writes.delete();
        };
    }

    private static String text(Set<OperationKind> kinds) {
        return kinds.isEmpty()
                ? "none"
                : kinds.stream()
                        .map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .collect(Collectors.joining(", "));
    }
}
