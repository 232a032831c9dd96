/**
 * The built-in experiments, one class each. The class comment explains what the experiment shows. Run its {@code main}
 * method, or pass its name to {@code lockstep run}.
 *
 * <p>To write your own, start from {@link dev.lockstep.catalog.RaftLossSweep} or
 * {@link dev.lockstep.catalog.RaftVersusPbft}, which are plain Java programs. {@link dev.lockstep.catalog.CostOfAgreement}
 * combines several experiments in one report.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.catalog;

import org.jspecify.annotations.NullMarked;
