/**
 * Chaos tests in JUnit 5: a simulated cluster is a parameter, and many seeds are one test.
 *
 * <pre>
 * &#64;BiplaneTest(seeds = 50)
 * void writesSurviveTheLeaseholder(Cluster cluster, Chaos chaos, SimClock clock) {
 *     clock.run("5s");
 *     chaos.kill("leaseholder(main.kv)");
 *     clock.await(() -&gt; cluster.hasLeaseholder("main.kv")).within("10s");
 * }
 * </pre>
 *
 * <p>Entry type: {@link io.biplane.junit.BiplaneTest}. What a test is given is in package
 * {@code sim}.
 *
 * <p>A test has these invocations, in this order: the search, which runs all seeds, kept ones
 * first; one for each seed that was kept because it failed once; one for each other kind of failure
 * that the search found. The instance that JUnit makes of a test class is not used: each seed has
 * its own, whose methods are called on the thread that leads the seed's run.
 *
 * <p>Time is virtual: it passes only while a test calls {@link io.biplane.junit.sim.SimClock#run}
 * or waits for something. The same build, test and seed give the same run, event by event.
 *
 * <p>Methods of injected objects are for the test's own thread; another thread is told so by an
 * {@link java.lang.IllegalStateException}, and the test fails. Durations are written as in scenario
 * files: {@code 250ms}, {@code 10s}, {@code 2m}.
 *
 * <p>Left out: real time, real networks, and how anything is simulated.
 */
package io.biplane.junit;
