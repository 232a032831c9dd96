package dev.lockstep.byzantine;

import dev.lockstep.node.NodeContext;
import org.jspecify.annotations.Nullable;

/**
 * Twins that follow the {@link RoundSchedule}. They receive different client requests, so their proposals conflict. In
 * some rounds a peer receives from only one of them, and in others from both, first from the one on its side. With a
 * schema, the second instance also sends {@link Variants} of its messages, and acts on them as its own.
 */
final class Equivocation extends TwinBehaviour {

    private final String name;
    private final @Nullable StructuralMutation mutation;

    /** Creates the behaviour for a protocol with the given schema, or without one. */
    Equivocation(String name, @Nullable StructuralMutation mutation) {
        this.name = name;
        this.mutation = mutation;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String description() {
        return "sends conflicting valid messages from two copies, whose peers change every round";
    }

    @Override
    TwinRouter router(NodeContext context, Misbehaviour fault, Compromises compromises) {
        Variants variants = mutation == null
                ? null
                : new Variants(
                        mutation.schema(context, compromises.cluster()),
                        context.id(),
                        compromises.cluster().replicas());
        return new EquivocationRouter(fault, compromises, variants);
    }
}
