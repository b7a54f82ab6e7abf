package io.biplane.scenario.timeline;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * Records a fault that a test has injected into one of its application's connections. Files cannot
 * have this verb, since their runs have no application.
 *
 * @param hasStruck false if the fault never found its statement or connection
 * @param detail the connection that it struck, or why it struck none
 */
@NullMarked
public record ApplicationFault(VerbFacts facts, boolean hasStruck, String detail) implements Verb {

    @Override
    public String label(List<List<String>> names) {
        return name() + (hasStruck ? " on " + detail : " (no effect: " + detail + ")");
    }
}
