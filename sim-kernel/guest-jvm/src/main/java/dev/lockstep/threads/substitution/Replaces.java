package dev.lockstep.threads.substitution;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Replaces part of a JDK class in guest code.
 *
 * <p>On a public static <b>method</b>: calls to the JDK class's method of the same name are redirected to the annotated
 * method. The receiver of an instance method becomes the first parameter.
 *
 * <p>On a public <b>class</b> that extends the JDK class: {@code new} and {@code extends} use the annotated class, so
 * it needs the same constructors. On any other class: all references to the JDK class become references to the
 * annotated class.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Replaces {
    /** The JDK class. */
    Class<?> value();

    /**
     * Whether the method calls the original on its receiver. If so, {@code super} calls are not redirected, since they
     * would recurse forever.
     */
    boolean delegates() default false;
}
