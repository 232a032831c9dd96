package dev.lockstep.scenario;

/**
 * The utilization of a replica over the whole run.
 *
 * @param node the id of the replica
 * @param cpu the fraction of the time for which its CPU was busy, from 0 to 1; with worker threads, that of the busiest thread
 * @param meanInbox the time-averaged number of messages and expired timers that waited for the CPU
 * @param longestInbox the maximum number that waited at the same time
 * @param networkCard the fraction of the time for which its NIC was sending or, if that took longer, receiving;
 *     0 if the bandwidth is unlimited
 * @param disk the fraction of the time for which its disk was busy
 */
public record NodeUse(int node, double cpu, double meanInbox, int longestInbox, double networkCard, double disk) {}
