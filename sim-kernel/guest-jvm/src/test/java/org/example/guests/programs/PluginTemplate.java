package org.example.guests.programs;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A service provider; see {@link Generated}. */
public final class PluginTemplate implements Supplier<Object> {
    @Override
    public Object get() {
        return CompletableFuture.supplyAsync(() -> getClass().getSimpleName()).join();
    }
}
