package dev.lockstep.threads.substitution;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Replaces part of a JDK class in guest code.
 *
 * <p>On a public static <b>method</b>: calls of the JDK class's method of the same name go here. An instance method's receiver is the
 * first parameter.
 *
 * <p>On a public <b>class</b> that extends the JDK class: {@code new} and {@code extends} use this class, so it needs the same
 * constructors. On any other class: all references to the JDK class become references to this one.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Replaces {
    /** The JDK class. */
    Class<?> value();

    /** Whether the method calls the original on its receiver. A {@code super} call is then left as it is, or it would never return. */
    boolean delegates() default false;
}
