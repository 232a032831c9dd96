/**
 * Metric definitions. {@link dev.lockstep.metric.MetricRegistry} resolves names and aliases to descriptors and reads
 * values from results; {@link dev.lockstep.metric.Grader} decides whether a value meets a bound and whether a change is
 * a regression.
 *
 * <p>{@link dev.lockstep.metric.Signal} defines a metric from events. It, its events, the registry and
 * {@link dev.lockstep.metric.Metrics} are for users; the other types are internal.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.metric;

import org.jspecify.annotations.NullMarked;
