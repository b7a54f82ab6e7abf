package io.biplane.junit.logs;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

import io.biplane.kernel.context.SimulationContext;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.function.Supplier;

/**
 * Keeps what the nodes of a simulated cluster log off the console. A node that fails over its disk
 * does what the test asks, and its words stand in its own log in the report. A mistake of the
 * simulator ends the run, and is told then.
 *
 * <p>All else passes: a test's own actors, which have no cluster; the loggers of its workloads and
 * checkers; and a logger that is set to {@code DEBUG}.
 */
final class NodesOffConsole extends Filter<ILoggingEvent> {
    /** Set while a thread runs a cluster. */
    private static final ThreadLocal<Boolean> RUNS_CLUSTER = new ThreadLocal<>();

    private final LoggerContext loggers;

    private NodesOffConsole(LoggerContext loggers) {
        this.loggers = loggers;
    }

    /** Does a run of clusters on this thread. */
    static <T> T during(Supplier<T> run) {
        install();
        RUNS_CLUSTER.set(true);
        try {
            return run.get();
        } finally {
            RUNS_CLUSTER.remove();
        }
    }

    /** Includes the calling thread, which ends with the run. */
    static void followThread() {
        RUNS_CLUSTER.set(true);
    }

    /** With each run: consoles are of the user's configuration, which may be read anew. */
    static synchronized void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers) {
            loggers.getLogger(Logger.ROOT_LOGGER_NAME)
                    .iteratorForAppenders()
                    .forEachRemaining(appender -> install(loggers, appender));
        }
    }

    private static void install(LoggerContext loggers, Appender<ILoggingEvent> appender) {
        if (appender instanceof ConsoleAppender
                && appender.getCopyOfAttachedFiltersList().stream()
                        .noneMatch(NodesOffConsole.class::isInstance)) {
            appender.addFilter(new NodesOffConsole(loggers));
        }
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        String logger = event.getLoggerName();
        boolean isOfNode = RUNS_CLUSTER.get() != null
                && SimulationContext.isActive()
                && QuietLogs.SIMULATED.stream().anyMatch(name -> logger.startsWith(name + "."));
        return isOfNode && !loggers.getLogger(logger).isDebugEnabled()
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
