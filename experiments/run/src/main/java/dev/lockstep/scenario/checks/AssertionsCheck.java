package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.hosting.AssertionEvent;
import dev.lockstep.hosting.AssertionEvent.AssertionFailed;
import dev.lockstep.hosting.AssertionEvent.AssertionHeld;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** No "always" assertion of an application is false. Each assertion is a rule of its own. */
final class AssertionsCheck implements Invariant {

    static final String NAME = "assertions";

    private final Cluster cluster;
    private final Set<String> reached = new TreeSet<>();

    AssertionsCheck(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(AssertionEvent.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof AssertionHeld held) {
            reached.add(held.name());
        } else if (event instanceof AssertionFailed failed) {
            reached.add(failed.assertion().name());
            throw violation(failed.assertion() + " is false on " + cluster.nameOf(node) + ", at " + failed.site())
                    .rule(failed.assertion().name())
                    .nodes(node);
        }
    }

    @Override
    public Examined examined() {
        return Examined.of(reached.size(), "assertions");
    }
}
