package dev.lockstep.property;

import dev.lockstep.node.Internal;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Executes the tries of a property, which another hook may request again.
 * jqwik finds the hook by {@link java.util.ServiceLoader}.
 */
@Internal
public final class TriesHook implements AroundPropertyHook {

    /** For {@link java.util.ServiceLoader}. */
    public TriesHook() {}

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    /** Runs innermost, because other hooks expect one execution, and may request another. */
    @Override
    public int aroundPropertyProximity() {
        return Integer.MAX_VALUE;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor executor) {
        RunningProperty property = RunningProperty.current();
        if (property == null) {
            return executor.execute();
        }
        return property.executeTries(executor);
    }
}
