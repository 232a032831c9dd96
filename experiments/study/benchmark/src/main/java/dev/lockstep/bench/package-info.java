/**
 * Benchmark suites and baselines. A {@link dev.lockstep.bench.BenchSuite} lists named cases with graded targets, and a
 * {@link dev.lockstep.bench.Baseline} stores their results in a file. {@link dev.lockstep.bench.BaselineComparison}
 * reports whether behaviour has changed since then and whether a change is a regression.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.bench;

import org.jspecify.annotations.NullMarked;
