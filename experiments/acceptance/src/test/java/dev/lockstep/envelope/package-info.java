/** The operating envelope: below capacity, each built-in protocol serves its load again after a fault or a burst. */
package dev.lockstep.envelope;
