package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A test that shows a known bug: it fails when none of its seeds does.
 *
 * <p>What its seeds show is reported as skipped, with the message that a failure has, and no seed
 * is kept. A seed that is asked for by {@code -Dbiplane.seed} fails as any other does, so that the
 * bug can be looked at.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface ExpectedToFail {
    /** Which bug it is: what would be written into an issue's title. */
    String value();

    /**
     * What the test throws when it shows the bug. A check or an invariant that is broken shows it
     * too; any other exception is a failure as in any test, also one of a workload or a checker; so
     * is a statement that is refused.
     */
    Class<? extends Throwable> throwing() default AssertionError.class;

    /**
     * Words that the failure has, so that no other one passes for it: the name of a check, or some
     * of an assertion's message. Whatever else is wrong with the run, a check, a bound or another
     * assertion, has to have one of them too. None: any.
     */
    String[] saying() default {};
}
