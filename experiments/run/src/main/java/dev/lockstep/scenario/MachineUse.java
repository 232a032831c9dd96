package dev.lockstep.scenario;

import org.jspecify.annotations.Nullable;

/**
 * The utilization and load of a shared machine over the whole run. Utilization is null on real threads. Leaders and
 * load are null if the protocol has no leader role.
 *
 * @param machine the id of the machine
 * @param replicas the number of its replicas
 * @param cpu the fraction of its cores that was busy, from 0 to 1
 * @param busiestReplicaCpu the fraction of one core that its busiest replica used. A replica cannot use more than one
 * @param networkCard the fraction of the time for which its NIC was sending or, if that took longer, receiving;
 *     0 if the bandwidth is unlimited
 * @param disk the fraction of the time for which its disk was busy
 * @param leaders the number of leaders on it at the end of the run
 * @param operationsPerSecond the part of the throughput that its leaders served; also null without clients
 */
public record MachineUse(
        int machine,
        int replicas,
        @Nullable Double cpu,
        @Nullable Double busiestReplicaCpu,
        @Nullable Double networkCard,
        @Nullable Double disk,
        @Nullable Integer leaders,
        @Nullable Double operationsPerSecond) {}
