package io.biplane.kernel.akka;

import akka.dispatch.Envelope;
import akka.dispatch.MessageQueue;

import io.biplane.kernel.cpu.TaskOwner;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.loop.LoopProcess;
import io.biplane.kernel.trace.Hashes;
import io.biplane.kernel.trace.Trace;

/**
 * An actor's queue as the trace knows it: taking a message out is a delivery.
 *
 * <p>The actor's hash is over host name and path, computed once; the uid is not part of it.
 */
abstract class ActorQueue extends TaskOwner implements MessageQueue, Trace.Mailboxed {
    final Trace trace;
    private final LoopProcess process;
    private final EventLoop loop;
    private final String path;
    private final long actorHash;

    ActorQueue(LoopProcess process, String path) {
        this.process = process;
        this.loop = process.loop();
        this.trace = loop.trace();
        this.path = path;
        this.actorHash = Hashes.fold(process.hostHash(), Hashes.text(path));
    }

    /** @param envelope what was taken out, and is returned; null for nothing, as Akka has it */
    final Envelope delivered(Envelope envelope) {
        if (envelope != null) {
            trace.delivered(loop.nowNanos(), actorHash, this, envelope.message());
        }
        return envelope;
    }

    @Override
    public final String hostName() {
        return process.hostName();
    }

    @Override
    public final String actorPath() {
        return path;
    }
}
