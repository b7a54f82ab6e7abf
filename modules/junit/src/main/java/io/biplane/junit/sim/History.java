package io.biplane.junit.sim;

import io.biplane.testbed.history.HistoryEvent;

import java.util.List;

/** What clients asked and were told so far. */
public interface History {
    /** Invocations and completions, in order of time; the list does not grow with later ones. */
    List<HistoryEvent> events();
}
