package dev.lockstep.data;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a single-component record that is serialized as just that component: {@code mixture: [...]} instead of {@code
 * mixture: {parts: [...]}}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Shorthand {

    /**
     * Whether a record of a sealed interface also omits its name: {@code 5ms} instead of {@code {constant: 5ms}}. At
     * most one record per interface may do so, and its component must not be an object.
     */
    boolean nameless() default false;
}
