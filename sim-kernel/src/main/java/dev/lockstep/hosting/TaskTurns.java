package dev.lockstep.hosting;

/** The policy for assigning a guest's tasks to callbacks of its node. */
public enum TaskTurns {
    /**
     * Each task runs in its own callback, interleaved with incoming messages. A task's messages are sent before the
     * next task starts, so a task that blocks on the disk does not delay those of earlier tasks.
     */
    EACH,
    /**
     * Tasks run at the end of the callback that submitted them. No message leaves before the callback's last
     * disk wait. This needs fewer events, but a task that keeps resubmitting itself never yields.
     */
    TOGETHER
}
