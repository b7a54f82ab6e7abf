package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The scenario file that defines the simulation and its expectations. Its timeline runs alongside
 * the test. When the test returns, the run continues to the file's horizon.
 *
 * <p>The default is a cluster of three nodes with a virtual cluster {@code main}, whose table
 * {@code kv} is read and written by 8 clients at 50 operations per second.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface Scenario {
    /**
     * A path relative to the project's folder, or else a class path resource. If empty, the class's
     * scenario and its overrides apply, or else the default scenario.
     */
    String value() default "";

    /** Overrides of the file's values, such as {@code clusters.east.version=24.3}. */
    String[] set() default {};
}
