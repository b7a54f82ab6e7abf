package io.biplane.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Allows a method, constructor or class to use the real clock or real threads. Otherwise a
 * {@link BiplaneTest} that uses them is rejected, because its runs would not be repeatable.
 */
@Target({ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface RealTimeAllowed {
    /** Why no run depends on it. */
    String value();
}
