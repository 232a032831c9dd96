package dev.lockstep.control;

/**
 * Changes a running cluster in response to its metrics. It is called at the end of every window, in virtual time and on
 * real threads, and never concurrently within a run.
 *
 * <p>A run is reproducible from its seed only if the controller is deterministic. Its capsule always is, because it
 * stores the decisions.
 */
@FunctionalInterface
public interface Controller {

    /**
     * Decides what to change. The changes take effect together when this method returns. An exception fails the run.
     *
     * @param window the metrics since the previous call, and the current state of the cluster; valid during this call
     * @param controls receives the changes; valid during this call
     */
    void control(Window window, Controls controls);
}
