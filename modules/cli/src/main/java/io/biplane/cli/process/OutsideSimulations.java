package io.biplane.cli.process;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

import io.biplane.kernel.context.SimulationContext;

/**
 * Keeps what simulated nodes log off standard error; named in {@code logback.xml}. A node that
 * fails over its disk does what the scenario asks, and its words stand in its own log. A mistake of
 * the simulator ends the run, and is told then.
 */
public final class OutsideSimulations extends Filter<ILoggingEvent> {
    @Override
    public FilterReply decide(ILoggingEvent event) {
        return SimulationContext.isActive() ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
