package io.biplane.junit;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.History;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.junit.sim.Topics;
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
 * A test that runs with many seeds, each in its own simulated cluster.
 *
 * <p>The constructor, {@code @BeforeEach}, the test and {@code @AfterEach} may have parameters of
 * the types {@link Cluster}, {@link VirtualCluster}, {@link Sql}, {@link Chaos}, {@link Load},
 * {@link History}, {@link Topics}, {@link SimClock} and {@link SimRandom}, which is seeded from the
 * run. A test with a {@link Simulation} parameter has no cluster: it starts its own actors on
 * simulated machines, which process their messages in a random order. Each seed gets a new instance
 * of the class. Other extensions, such as Mockito's, prepare that instance. JUnit creates one more
 * outside any run, so a constructor must only store its arguments.
 *
 * <p>A test with a {@code DataSource}, {@code Database} or {@code ExecutorService} parameter runs
 * an application's own JDBC code and threads in virtual time. It needs the Java agent, and has no
 * default load unless it also takes a {@code Load} or {@code History}. Its {@code Chaos} can also
 * strike the application's commits and connections, by table or with {@code random()}, and its
 * failure shows the SQL: see docs/jdbc-tests.md. With {@code biplane-spring}, a Spring Boot test is
 * such a test too, and each seed has its own context: see docs/spring.md. So is a test with an
 * {@code Apps} parameter, which starts instances of the application that can be killed, paused and
 * cut off: see docs/instances.md.
 *
 * <p>{@code Sql} takes bind parameters, as in {@code sql.query("SELECT v FROM t WHERE k = $1", 7)}.
 * Each call runs in a new session. For a transaction over several calls, open one with
 * {@code sql.session()} and close it before the test ends.
 *
 * <p>A seed fails if the test throws or an invariant is violated: no acknowledged write is lost, no
 * answer is out of order, and Raft and leases are safe. For each kind of failure, one seed is
 * reported, rerun with a full report, and saved in {@code src/test/biplane}. Saved seeds always
 * run, whatever the number of seeds. A seed whose assumption fails is skipped. Each test has the
 * tag {@code biplane}.
 *
 * <p>Set these in {@code junit-platform.properties} or as system properties: {@code biplane.seed}
 * runs a single seed, {@code biplane.seeds} sets the number of seeds, {@code biplane.jobs} runs
 * several in parallel, and {@code biplane.out} names the folder for reports.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@Tag("biplane")
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(BiplaneExtension.class)
public @interface BiplaneTest {
    /** Number of seeds, starting with seed 1; at least 1. */
    int seeds() default TestPlan.SEEDS_DEFAULT;

    /**
     * Real time after which no further seed starts, such as {@code 30s}. The test fails if the
     * budget ends before all seeds have run. Empty means no limit, so that results do not depend on
     * the machine.
     */
    String budget() default "";

    /**
     * With {@code EVERY_COMMIT}, the test has one seed and no faults of its own. It runs once for
     * each kind of fault at each transaction that the application commits, and fails if a write is
     * applied twice, lost or retried wrongly: see docs/every-commit.md.
     */
    Faults faults() default Faults.OWN;
}
