package io.biplane.junit.logs;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;

import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Lets simulated nodes say warnings and errors alone, for as long as any run lasts. Without a
 * configuration Logback prints everything, which are a hundred lines a virtual millisecond. A
 * logger that has a level of its own keeps it.
 */
final class WarningsOnly {
    /** Those whose level is ours. */
    private static final List<Logger> LOWERED = new ArrayList<>();

    private static int runCount;

    private WarningsOnly() {}

    static <T> T during(Supplier<T> run) {
        begin();
        try {
            return run.get();
        } finally {
            end();
        }
    }

    private static synchronized void begin() {
        runCount++;
        lower();
    }

    static synchronized void lower() {
        for (String name : QuietLogs.SIMULATED) {
            Logger logger = (Logger) LoggerFactory.getLogger(name);
            if (logger.getLevel() == null) {
                logger.setLevel(Level.WARN);
                LOWERED.add(logger);
            }
        }
    }

    private static synchronized void end() {
        if (--runCount == 0) {
            LOWERED.forEach(logger -> logger.setLevel(null));
            LOWERED.clear();
        }
    }
}
