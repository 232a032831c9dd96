package dev.lockstep.network;

/**
 * One effect that a link can have on a message, such as loss or delay. Stages share no state except the message in
 * flight.
 */
@FunctionalInterface
interface LinkStage {

    /** Applies this stage to a message that no earlier stage has dropped. A built-in stage must not allocate. */
    void pass(Flight flight);
}
