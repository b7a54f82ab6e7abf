package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs each seed once for each value of a key of the scenario, with all else that its file and the
 * annotations around it compare; all have to hold.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface Compare {
    /** As in a scenario file's {@code compare}: {@code clusters.*.version}. */
    String key();

    /** At least two: {@code 24.1}, {@code 25.2}. */
    String[] values();
}
