package io.biplane.kernel.akka;

import akka.actor.ActorRef;
import akka.dispatch.Envelope;
import akka.dispatch.MessageQueue;

import io.biplane.kernel.loop.LoopProcess;
import io.biplane.kernel.trace.Trace;

/**
 * A queue that an actor has chosen, such as a bounded one or one with priorities, whose deliveries
 * the trace sees as it does those of a {@link SimMessageQueue}. It is not told what waits here,
 * which need not come out in that order, or at all.
 */
final class TracedQueue implements MessageQueue, Trace.Mailboxed {
    private final MessageQueue chosen;
    private final LoopProcess process;
    private final String path;
    private final long actorHash;

    TracedQueue(MessageQueue chosen, LoopProcess process, String path) {
        this.chosen = chosen;
        this.process = process;
        this.path = path;
        this.actorHash = SimMessageQueue.actorHash(process, path);
    }

    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
        chosen.enqueue(receiver, envelope);
    }

    @Override
    public Envelope dequeue() {
        Envelope envelope = chosen.dequeue();
        if (envelope != null) {
            process.loop()
                    .trace()
                    .delivered(process.loop().nowNanos(), actorHash, this, envelope.message());
        }
        return envelope;
    }

    @Override
    public int numberOfMessages() {
        return chosen.numberOfMessages();
    }

    @Override
    public boolean hasMessages() {
        return chosen.hasMessages();
    }

    @Override
    public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
        chosen.cleanUp(owner, deadLetters);
    }

    @Override
    public String hostName() {
        return process.hostName();
    }

    @Override
    public String actorPath() {
        return path;
    }
}
