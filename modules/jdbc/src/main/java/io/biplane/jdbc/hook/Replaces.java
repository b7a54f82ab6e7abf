package io.biplane.jdbc.hook;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method that replaces the JDK method of the same name. For an instance method, the
 * first parameter is the receiver, and calls on all its subtypes are replaced too.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Replaces {
    /** The class that declares the method, if it is static. */
    Class<?> staticOf() default void.class;
}
