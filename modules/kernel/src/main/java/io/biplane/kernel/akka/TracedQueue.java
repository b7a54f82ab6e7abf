package io.biplane.kernel.akka;

import akka.actor.ActorRef;
import akka.dispatch.BoundedMessageQueueSemantics;
import akka.dispatch.DequeBasedMessageQueueSemantics;
import akka.dispatch.Envelope;
import akka.dispatch.MessageQueue;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.loop.LoopProcess;

import java.util.concurrent.BlockingQueue;

/**
 * A queue that an actor has chosen, such as a bounded one or one with priorities, whose deliveries
 * the trace sees as it does those of a {@link SimMessageQueue}. It is not told what waits here,
 * which need not come out in that order, or at all.
 */
final class TracedQueue extends ActorQueue {
    private final MessageQueue chosen;

    /** A deque stays as it is: the stash of a classic actor checks its class. */
    static MessageQueue of(MessageQueue chosen, LoopProcess process, String path) {
        return chosen instanceof DequeBasedMessageQueueSemantics
                ? chosen
                : new TracedQueue(chosen, process, path);
    }

    private TracedQueue(MessageQueue chosen, LoopProcess process, String path) {
        super(process, path);
        this.chosen = chosen;
    }

    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
        if (chosen instanceof BlockingQueue<?> queue
                && queue.remainingCapacity() == 0
                && chosen instanceof BoundedMessageQueueSemantics bounded
                && bounded.pushTimeOut().length() != 0) {
            throw new InvariantViolation(
                    "the mailbox of " + actorPath() + " is full, and would block the"
                            + " one thread that could empty it; take akka.dispatch.NonBlockingBoundedMailbox,"
                            + " or a mailbox-push-timeout-time of 0");
        }
        chosen.enqueue(receiver, envelope);
    }

    @Override
    public Envelope dequeue() {
        return delivered(chosen.dequeue());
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
}
