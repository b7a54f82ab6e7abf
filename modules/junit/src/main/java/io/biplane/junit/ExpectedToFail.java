package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that reproduces a known bug. The test fails if none of its seeds does.
 *
 * <p>A failing seed is reported as skipped, with the failure's message, and is not saved. A seed
 * selected with {@code -Dbiplane.seed} fails normally, so that the bug can be examined.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface ExpectedToFail {
    /** A short description of the bug, like the title of an issue. */
    String value();

    /**
     * The exception that the bug causes in the test. A failed check or invariant also counts as the
     * bug. Any other exception fails the test, including one from a workload or a checker, and so
     * does a refused statement.
     */
    Class<? extends Throwable> throwing() default AssertionError.class;

    /**
     * Texts that identify the expected failure, such as the name of a check or a part of an
     * assertion's message. Every failed check, bound and assertion of the run must contain one of
     * them. If empty, any failure matches.
     */
    String[] saying() default {};
}
