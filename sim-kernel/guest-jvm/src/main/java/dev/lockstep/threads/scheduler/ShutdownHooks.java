package dev.lockstep.threads.scheduler;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The shutdown sequence of one incarnation, as {@link Runtime} specifies it. */
public final class ShutdownHooks {
    private final Incarnation incarnation;
    private final BooleanSupplier toleratesExit;
    private final List<GuestThread> hooks = new ArrayList<>();
    private final Map<String, Runnable> deletions = new LinkedHashMap<>();
    private boolean hasBegun;

    /**
     * Creates a sequence without hooks.
     *
     * @param toleratesExit whether the run continues after an exit of the process
     */
    public ShutdownHooks(Incarnation incarnation, BooleanSupplier toleratesExit) {
        this.incarnation = incarnation;
        this.toleratesExit = toleratesExit;
    }

    /** Returns the hooks of an incarnation. */
    public static ShutdownHooks of(Incarnation incarnation) {
        return incarnation.service(ShutdownHooks.class, () -> new ShutdownHooks(incarnation, () -> false));
    }

    /** Implements {@link Runtime#addShutdownHook}. */
    public void add(GuestThread hook) {
        requireNotBegun();
        if (hook.isAlive()) {
            throw new IllegalArgumentException("Hook already running");
        }
        if (hooks.stream().anyMatch(other -> other.id == hook.id)) {
            throw new IllegalArgumentException("Hook previously registered");
        }
        hooks.add(hook);
    }

    /** Implements {@link Runtime#removeShutdownHook}. */
    public boolean remove(GuestThread hook) {
        requireNotBegun();
        return hooks.removeIf(other -> other.id == hook.id);
    }

    /** Implements {@link java.io.File#deleteOnExit}: deletions follow the hooks, in reverse order of registration. */
    public void addDeletion(String path, Runnable deletion) {
        deletions.putIfAbsent(path, deletion);
    }

    /**
     * Starts all hooks and waits for them. Only the first caller returns. An exit that fails the run skips the hooks,
     * because one that hangs would hide the failure, and their log lines would hide its cause.
     */
    public void run() {
        if ((hooks.isEmpty() && deletions.isEmpty()) || !toleratesExit.getAsBoolean()) {
            return;
        }
        // a call of the host that exits is not expected to return
        incarnation.scheduler.running().isCall = false;
        while (hasBegun) {
            incarnation.scheduler.block();
        }
        hasBegun = true;
        hooks.stream().filter(hook -> !hook.hasStarted).forEach(GuestThread::start);
        hooks.forEach(ShutdownHooks::await);
        ImmutableList.copyOf(deletions.values()).reverse().forEach(Runnable::run);
    }

    boolean hasBegun() {
        return hasBegun;
    }

    private static void await(GuestThread hook) {
        while (hook.isAlive()) {
            try {
                hook.join();
            } catch (InterruptedException ignored) {
                // an interrupt does not shorten the shutdown of a JVM
            }
        }
    }

    private void requireNotBegun() {
        if (hasBegun) {
            throw new IllegalStateException("Shutdown in progress");
        }
    }
}
