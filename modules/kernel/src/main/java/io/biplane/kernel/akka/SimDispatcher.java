package io.biplane.kernel.akka;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.Cell;
import akka.dispatch.Dispatcher;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageDispatcherConfigurator;
import akka.dispatch.sysmsg.DeathWatchNotification;
import akka.dispatch.sysmsg.Failed;
import akka.dispatch.sysmsg.SystemMessage;
import akka.dispatch.sysmsg.Watch;
import akka.event.Logging;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.loop.LoopProcess;
import io.biplane.kernel.loop.Outbox;

import scala.concurrent.duration.Duration;
import scala.concurrent.duration.FiniteDuration;

import java.util.concurrent.TimeUnit;

/**
 * Akka's dispatcher with everything that concerns threads taken out: a mailbox that has something
 * to do becomes a ready task of its process, and a message from another host's running task becomes
 * a packet.
 *
 * <p>One message a task (throughput 1), so that interleavings are as fine as they can be and CPU
 * cost counts per message.
 */
final class SimDispatcher extends Dispatcher {
    /** The source by which Akka logs what a task has thrown. Source: {@code TaskInvocation}. */
    private static final String TASK_SOURCE = "TaskInvocation";

    private final LoopProcess process;
    private final EventLoop loop;

    SimDispatcher(MessageDispatcherConfigurator configurator, String id, LoopProcess process) {
        super(
                configurator,
                id,
                1,
                Duration.Zero(),
                (name, threads) -> () -> new SimExecutor(process),
                new FiniteDuration(1, TimeUnit.SECONDS));
        this.process = process;
        this.loop = process.loop();
    }

    /** A classic actor that requires a kind of queue checks the class. */
    @Override
    public Mailbox createMailbox(Cell actor, MailboxType type) {
        if (type instanceof SimMailboxType
                || actor.system().mailboxes().hasRequiredType(actor.props().actorClass())) {
            return super.createMailbox(actor, type);
        }
        String path = SimMailboxType.pathOf(actor.self());
        return super.createMailbox(
                actor,
                (owner, system) -> TracedQueue.of(type.create(owner, system), process, path));
    }

    @Override
    public void dispatch(ActorCell receiver, Envelope envelope) {
        if (!loop.isOwnThread()) {
            return;
        }
        LoopProcess running = loop.running();
        if (running != process && running != null) {
            process.receiveAcross(receiver.self(), envelope.message(), envelope.sender());
            return;
        }
        if (envelope.message() instanceof Logging.Error error) {
            process.errorLogged(error.cause(), TASK_SOURCE.equals(error.logSource()));
        }
        Outbox outbox = loop.outbox();
        if (outbox == null) {
            deliver(receiver, envelope);
        } else {
            outbox.add(new Delivery(receiver, envelope));
        }
    }

    /** A class, as Java's first compiler makes each lambda that captures by a native call. */
    private final class Delivery implements Runnable {
        private final ActorCell receiver;
        private final Envelope envelope;

        Delivery(ActorCell receiver, Envelope envelope) {
            this.receiver = receiver;
            this.envelope = envelope;
        }

        @Override
        public void run() {
            deliver(receiver, envelope);
        }
    }

    private void deliver(ActorCell receiver, Envelope envelope) {
        Mailbox mailbox = receiver.mailbox();
        mailbox.enqueue(receiver.self(), envelope);
        registerForExecution(mailbox, true, false);
    }

    @Override
    public void systemDispatch(ActorCell receiver, SystemMessage message) {
        if (message instanceof Failed failed) {
            process.actorFailed(failed.child().path().toStringWithoutAddress(), failed.cause());
        } else if (message instanceof Watch watch && loop.running() != null) {
            requireSameHost(loop.running(), watch.watchee(), process);
        } else if (message instanceof DeathWatchNotification end
                && loop.running() != null
                && !end.actor().path().address().equals(receiver.self().path().address())) {
            // A message adapter takes a watch without a dispatcher, so it shows only now.
            requireSameHost(process, end.actor(), loop.running());
        }
        Outbox outbox = loop.outbox();
        if (outbox != null && message instanceof DeathWatchNotification) {
            // Who watches an actor hears of its end after its last word.
            outbox.add(() -> super.systemDispatch(receiver, message));
        } else {
            super.systemDispatch(receiver, message);
        }
    }

    private static void requireSameHost(LoopProcess watcher, ActorRef watched, LoopProcess owner) {
        if (watcher != owner) {
            throw new InvariantViolation("an actor of host "
                    + watcher.hostName() + " watches " + watched.path()
                    + " of host " + owner.hostName()
                    + ": watching across hosts is not supported; use Transport.onPeerLost");
        }
    }

    @Override
    public boolean registerForExecution(
            Mailbox mailbox, boolean hasMessageHint, boolean hasSystemMessageHint) {
        if (process.isAlive()
                && mailbox.canBeScheduledForExecution(hasMessageHint, hasSystemMessageHint)
                && !process.holdsActor(mailbox)
                && mailbox.setAsScheduled()) {
            process.schedule(mailbox);
            return true;
        }
        return false;
    }
}
