/**
 * Defines and executes a single run. A {@link dev.lockstep.scenario.Scenario} is an immutable value, written in YAML or
 * built in Java, that together with a seed determines the run:
 *
 * <pre>{@code
 * Scenario scenario = Scenario.builder("raft").nodes(5).clients(3).duration(Duration.ofMinutes(1)).build();
 * RunResult result = Runner.run(scenario, 1);
 * System.out.println(result.value(Metrics.LATENCY_P99).orElseThrow());
 * }</pre>
 *
 * <p>{@link dev.lockstep.scenario.Runner} simulates a scenario in virtual time, and
 * {@link dev.lockstep.scenario.RealRun} executes it on real threads. {@link dev.lockstep.scenario.Checks} selects what
 * a run verifies, and {@link dev.lockstep.scenario.RunResult} contains the verdicts and metrics. The implementation is
 * in the subpackages, which are internal. Each may use only those after it: {@code engine}, {@code results},
 * {@code checks}, {@code liveness}, {@code real}, {@code notes}, {@code progress}, {@code settings}, {@code defaults},
 * {@code syntax} and {@code faults}.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.scenario;

import org.jspecify.annotations.NullMarked;
