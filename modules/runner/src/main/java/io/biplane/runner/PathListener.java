package io.biplane.runner;

import io.biplane.explain.path.PathRecorder;
import io.biplane.runner.api.RunObserver;
import io.biplane.testbed.client.ClientConfig;
import io.biplane.testbed.client.OperationListener;
import io.biplane.testbed.client.Pending;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Samples;

/** Tells the recorder of paths when operations begin and end, and the observer when they end. */
record PathListener(PathRecorder paths, RunObserver observer) implements OperationListener {
    @Override
    public void begins(ClientConfig client, Pending pending) {
        paths.begins(client.name(), pending.dueAtNanos());
    }

    @Override
    public void ended(
            ClientConfig client,
            Pending pending,
            long atNanos,
            Samples.Outcome outcome,
            Entry entry) {
        RawSample sample = new RawSample(
                client.load().name(),
                pending.operation().f(),
                pending.dueAtNanos(),
                atNanos - pending.dueAtNanos(),
                outcome.ending(),
                entry.ranges(),
                pending.firstSentAtNanos() >= 0,
                client.load().regionOf(client.number()).orElse(""));
        long sentAtNanos = pending.firstSentAtNanos() < 0 ? atNanos : pending.firstSentAtNanos();
        paths.ended(client.name(), sample, sentAtNanos, entry);
        observer.operation(client.name(), sample);
    }
}
