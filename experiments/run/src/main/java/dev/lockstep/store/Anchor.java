package dev.lockstep.store;

import java.time.Duration;

/**
 * The start time of a fault or administrative action, relative to the moment when a node acquired a role. Unlike an
 * absolute time, it remains meaningful when a code change alters the timing or gives the role to another node.
 *
 * @param fault the zero-based index of the fault in the plan; administrative actions are numbered after the faults
 * @param role the role, such as {@code leader}
 * @param taken the number of times that any node had acquired the role, including this time
 * @param node the node that acquired the role
 * @param after the delay from the role change to the start of the fault
 */
public record Anchor(int fault, String role, int taken, int node, Duration after) {}
