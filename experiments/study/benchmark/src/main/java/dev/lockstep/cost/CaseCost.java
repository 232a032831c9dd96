package dev.lockstep.cost;

/**
 * The cost per event of one case in one JVM, as the median of several runs.
 *
 * @param name the name of the case
 * @param protocol the name of the protocol
 * @param cpuSecondsPerMillionEvents the absolute CPU cost
 * @param relative the cost per event divided by the cost of a reference workload step, measured just before and after
 *     the run
 */
public record CaseCost(String name, String protocol, double cpuSecondsPerMillionEvents, double relative) {}
