package dev.lockstep.node;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field of a node, or a component of a message, that the run page, {@code explain} and {@code debug} show first.
 * A class with such a field is shown by its fields, even if it has a {@code toString} method. It has no effect on a run.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.RECORD_COMPONENT})
public @interface KeyField {}
