package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs each seed once per value of a scenario key, combined with everything else that the file and
 * enclosing annotations compare. All variants must pass.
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
