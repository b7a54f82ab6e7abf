package io.biplane.runner.step;

import io.biplane.runner.api.RunObserver;
import io.biplane.testbed.observe.MessageRecorder;
import io.biplane.testbed.result.FaultWindow;

import java.util.function.LongConsumer;

/**
 * Tells of the timeline's steps: first the recorder of messages, which may begin with one, then the
 * run's observer.
 */
public final class StepWatch implements RunObserver {
    private final RunObserver observer;
    private final MessageRecorder messages;
    private final LongConsumer edges;

    /** @param edges receives each instant at which a step fires or is complete */
    public StepWatch(RunObserver observer, MessageRecorder messages, LongConsumer edges) {
        this.edges = edges;
        this.observer = observer;
        this.messages = messages;
    }

    @Override
    public void stepFired(FaultWindow window) {
        messages.stepFired(window);
        edges.accept(window.fromNanos());
        observer.stepFired(window);
    }

    @Override
    public void stepHealed(long atNanos, FaultWindow window) {
        observer.stepHealed(atNanos, window);
    }

    @Override
    public void stepCompleted(FaultWindow window) {
        window.untilNanos().ifPresent(edges::accept);
        observer.stepCompleted(window);
    }

    @Override
    public void note(long atNanos, String text) {
        observer.note(atNanos, text);
    }
}
