/**
 * Broken systems that every entry point must catch, and correct ones that none may blame. Each matrix has an
 * {@code EntryPoint} or a host in its columns:
 * <ul>
 *   <li>{@code CanaryMatrixTest}: a store with a total or partial {@code Defect} must fail. Undecided is not enough.
 *   <li>{@code NoFalseAlarmTest}: a correct protocol must not fail under overload, faults or long tails of delay.
 *   <li>{@code CalmPhaseMatrixTest}: a defect that a fault or the end of the run hides must get the verdict of the calm phase.
 *   <li>{@code GuestMatrixTest}: a server or library whose recovery or writes are defective must fail if it breaks its
 *       claim.
 *   <li>{@code LivenessMatrixTest}, in the module {@code run}: Raft that ignores or rejects some operations must not pass
 *       a liveness check, even with an excuse elsewhere in the run.
 * </ul>
 *
 * <p>The standard build runs a fixed sample of the costly cells; see {@code Matrix}. A cell is skipped if its entry
 * point gives no verdict, or if a busy machine has left it undecided.
 *
 * <p>The classes {@code *ShortcutsTest} vary what lies between the system and a gate, such as an edited input, an older
 * file, an absent metric or a run that is cut short. {@code PrintedCommandsTest} executes the commands that results
 * print, and compares the fingerprints.
 */
package dev.lockstep.canary;
