package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a list or map of strings in which the input may give integers and booleans without quotes: {@code port: 7000}.
 * Other numbers still need quotes, because parsing would turn the version {@code 3.10} into {@code 3.1}.
 */
@Internal
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Unquoted {}
