package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The scenario file that says what is simulated and what has to hold. Its timeline goes on beside
 * the test; when the test returns, the run goes on to the file's horizon.
 *
 * <p>Without it there is a cluster of three nodes with a virtual cluster {@code main}, whose table
 * {@code kv} is read and written by 8 clients, 50 times a second.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface Scenario {
    /**
     * Path from the project's folder, else a resource of the class path; empty for that of the
     * class, with what that sets, or else for what a test without a file has.
     */
    String value() default "";

    /** Values that go before the file's: {@code clusters.east.version=24.3}. */
    String[] set() default {};
}
