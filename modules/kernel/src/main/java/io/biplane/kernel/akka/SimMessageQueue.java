package io.biplane.kernel.akka;

import akka.actor.ActorRef;
import akka.dispatch.DequeBasedMessageQueueSemantics;
import akka.dispatch.Envelope;
import akka.dispatch.MessageQueue;
import akka.dispatch.UnboundedMessageQueueSemantics;

import io.biplane.kernel.loop.LoopProcess;

import java.util.ArrayDeque;

/** The kernel's queue: a plain deque, as one thread runs everything. */
final class SimMessageQueue extends ActorQueue
        implements DequeBasedMessageQueueSemantics, UnboundedMessageQueueSemantics {
    private final ArrayDeque<Envelope> waiting = new ArrayDeque<>(4);

    SimMessageQueue(LoopProcess process, String path) {
        super(process, path);
    }

    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
        trace.queued(this, envelope.message());
        waiting.addLast(envelope);
    }

    @Override
    public void enqueueFirst(ActorRef receiver, Envelope envelope) {
        waiting.addFirst(envelope);
    }

    @Override
    public Envelope dequeue() {
        return delivered(waiting.pollFirst());
    }

    @Override
    public int numberOfMessages() {
        return waiting.size();
    }

    @Override
    public boolean hasMessages() {
        return !waiting.isEmpty();
    }

    @Override
    public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
        Envelope envelope = waiting.pollFirst();
        while (envelope != null) {
            deadLetters.enqueue(owner, envelope);
            envelope = waiting.pollFirst();
        }
    }
}
