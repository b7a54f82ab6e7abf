package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a {@link BiplaneTest} with only this seed. Unlike with {@code -Dbiplane.seed}, the seed must
 * reach all the coverage that is required of the seeds together. It cannot be combined with
 * {@code seeds} or {@code budget}.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface Seed {
    /** The seed; 0 or more. */
    long value();
}
