package dev.lockstep.scenario;

/**
 * The network traffic of one kind of message.
 *
 * @param messages the number of transmissions
 * @param bytes their total size
 */
public record TrafficByKind(long messages, long bytes) {}
