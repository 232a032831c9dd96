package dev.lockstep.property;

import dev.lockstep.node.Internal;
import java.util.List;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/** Gives the shrinking attempts of a property the context class loader of its first try. */
@Internal
public final class ClassLoaderHook implements AroundTryHook {

    /** For {@link java.util.ServiceLoader}. */
    public ClassLoaderHook() {}

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    /** Wraps {@link ClusterHook} and {@code @BeforeTry} methods, which also look up protocols. */
    @Override
    public int aroundTryProximity() {
        return Integer.MIN_VALUE;
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor attempt, List<Object> parameters) {
        return Store.getOrCreate(ClassLoaderHook.class, Lifespan.PROPERTY, TestClassLoader::ofThisThread)
                .get()
                .call(() -> attempt.execute(parameters));
    }
}
