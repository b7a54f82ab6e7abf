package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets each seed choose a subset of the scenario's faults, their frequency and duration, and the
 * conditions that the file leaves open, as {@code biplane swarm} does.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface Swarm {}
