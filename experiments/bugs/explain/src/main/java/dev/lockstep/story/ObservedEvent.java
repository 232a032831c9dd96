package dev.lockstep.story;

import dev.lockstep.node.ProtocolEvent;

/**
 * A protocol event as reported to observers.
 *
 * @param number its position among all observed events, starting at 1
 * @param event the number of the dispatched event during which it was emitted, as in
 *     {@link dev.lockstep.trace.Dispatch#event}
 * @param timeNanos the virtual time
 * @param node the node that it concerns, or -1
 * @param payload the protocol event
 */
record ObservedEvent(long number, long event, long timeNanos, int node, ProtocolEvent payload) {}
