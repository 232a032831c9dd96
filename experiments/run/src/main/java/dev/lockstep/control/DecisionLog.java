package dev.lockstep.control;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Records the decisions of all controllers, and fails the run at one that reports a failure. */
@Internal
public final class DecisionLog implements Measure {

    /** The name of the violation for a controller that threw, did not return or made an invalid change. */
    public static final String FAILED = "controller-failed";

    public static final String OPTION_CHANGES = "controllerOptionChanges";
    public static final String TRANSFERS = "controllerTransfers";
    public static final String LOAD_FACTOR = "loadFactorAtEnd";

    private final List<Decision> decisions = new ArrayList<>();

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(Decision.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Decision decision) {
            decisions.add(decision);
            if (decision.failure() != null) {
                throw violationOf(decision);
            }
        }
    }

    /** Returns the violation for a decision that reports a failure. */
    public static InvariantViolation violationOf(Decision failed) {
        return new InvariantViolation(FAILED, "the controller " + failed.controller() + " " + failed.failure())
                .rule(failed.controller());
    }

    /** Returns the decisions so far, in order. */
    public List<Decision> decisions() {
        return List.copyOf(decisions);
    }

    @Override
    public void report(long endNanos, Report report) {
        long optionChanges = 0;
        long transfers = 0;
        double loadFactor = 1;
        for (Decision decision : decisions) {
            optionChanges += decision.options().size();
            transfers += decision.leaders().size();
            loadFactor = Objects.requireNonNullElse(decision.loadFactor(), loadFactor);
        }
        report.put(OPTION_CHANGES, optionChanges);
        report.put(TRANSFERS, transfers);
        report.put(LOAD_FACTOR, loadFactor);
    }
}
