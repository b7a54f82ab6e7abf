package io.biplane.junit;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.History;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.junit.sim.VirtualCluster;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A test that runs with many seeds, each in a simulated cluster of its own.
 *
 * <p>Constructor, {@code @BeforeEach}, test and {@code @AfterEach} may have parameters of the types
 * {@link Cluster}, {@link VirtualCluster}, {@link Sql}, {@link Chaos}, {@link Load},
 * {@link History}, {@link SimClock} and {@link SimRandom}, which draws from the seed. A test with a
 * {@link Simulation} has no cluster: it boots actors of its own on simulated machines, which take
 * their messages in a drawn order. Each seed has an instance of the class of its own. JUnit makes
 * one more, outside any run, so a constructor only keeps what it is given.
 *
 * <p>A seed fails when the test throws, or when something that always has to hold did not: nothing
 * acknowledged is lost, no answer is out of order, Raft and leases are safe. Of each kind of
 * failure one seed is shown, runs again with a full report, and is kept in
 * {@code src/test/biplane}, so that it runs from then on, whatever the number of seeds. A seed
 * whose assumption does not hold is skipped. Each test has the tag {@code biplane}.
 *
 * <p>In {@code junit-platform.properties} or as system properties: {@code biplane.seed} runs one
 * seed alone, {@code biplane.seeds} another number of them, {@code biplane.jobs} several at a time,
 * {@code biplane.out} is where reports go.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@Tag("biplane")
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(BiplaneExtension.class)
public @interface BiplaneTest {
    /** How many seeds, from 1 on; at least 1. */
    int seeds() default TestPlan.SEEDS_DEFAULT;

    /**
     * Real time after which no further seed begins: {@code 30s}. A test whose budget ends before
     * its seeds do fails. Empty: none, so that results do not depend on the machine.
     */
    String budget() default "";
}
