package dev.lockstep.threads.substitution;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Like {@link Replaces}, for classes that cannot be named at compile time. A method matches by name and number of
 * operands; parameters and results of such classes are declared as {@code Object}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface ReplacesInternal {
    /** The internal names of the classes, such as {@code sun/misc/Unsafe}. */
    String[] value();
}
