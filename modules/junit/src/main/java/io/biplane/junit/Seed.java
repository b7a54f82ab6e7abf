package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a {@link BiplaneTest} with this seed alone, as {@code -Dbiplane.seed} does, but it has to
 * show all that seeds together have to. Beside {@code seeds} or {@code budget} it is refused.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface Seed {
    /** The seed, from 0 on. */
    long value();
}
