package dev.lockstep.canary;

/** Whether an entry point signalled a failure, and all that it reported. Undecided is no failure. */
record Report(boolean failed, String text) {}
