package io.biplane.junit.logs;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;

import java.util.List;

/**
 * Lets simulated nodes say warnings and errors alone. Without a configuration Logback prints
 * everything, which are a hundred lines a virtual millisecond. Whatever configuration there is
 * comes after this one, and may say otherwise.
 */
public final class QuietLogs extends ContextAwareBase implements Configurator {
    static final List<String> SIMULATED = List.of("akka", "io.biplane", "net.openhft");

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        SIMULATED.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
        return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
}
