package io.biplane.kvserver.log;

import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.DeleteMessagesFailure;
import akka.persistence.DeleteMessagesSuccess;
import akka.persistence.DeleteSnapshotsFailure;
import akka.persistence.DeleteSnapshotsSuccess;
import akka.persistence.Recovery;
import akka.persistence.SnapshotSelectionCriteria;

import io.biplane.kernel.host.Disk;
import io.biplane.kernel.trace.TraceName;

import java.util.function.Consumer;

/**
 * Deletes what a log that nobody will open again has left in the journal and in the snapshot store.
 * Spawned by the store once the replica and its {@link LogActor} have stopped; ends by itself.
 *
 * <p>It deletes nothing before the engine has synced. A loss of power may keep a deletion and take
 * back the wipe before it: the replica would be there again, without its log and its vote.
 *
 * <p>The typed persistence API deletes only behind its own snapshots, so inside is a classic
 * persistent actor of the same name.
 */
public final class LogEraser {
    private LogEraser() {}

    /**
     * Erases the log named {@code name}.
     *
     * @param syncEngine makes durable that the log's replica has left; when that fails the log
     *     stays, for a later eraser
     * @param onErased called when nothing of it is left, durably
     */
    public static Behavior<Command> create(
            String name, Consumer<Disk.SyncListener> syncEngine, Runnable onErased) {
        return Behaviors.setup(context -> {
            ActorRef<Command> self = context.getSelf();
            syncEngine.accept(outcome -> self.tell(new EngineSynced(outcome)));
            Props deleting = Props.create(
                    Deleting.class, () -> new Deleting(name, () -> self.tell(Done.INSTANCE)));
            return Behaviors.receive(Command.class)
                    .onMessage(EngineSynced.class, synced -> {
                        if (synced.outcome() != Disk.SyncOutcome.SYNCED) {
                            return Behaviors.stopped();
                        }
                        Adapter.actorOf(context, deleting, "deleting");
                        return Behaviors.same();
                    })
                    .onMessageEquals(Done.INSTANCE, () -> {
                        onErased.run();
                        return Behaviors.stopped();
                    })
                    .build();
        });
    }

    /** What it tells itself. */
    public sealed interface Command {}

    @TraceName("log-eraser.engine-synced")
    private record EngineSynced(Disk.SyncOutcome outcome) implements Command {}

    @TraceName("log-eraser.done")
    private enum Done implements Command {
        INSTANCE
    }

    private static final class Deleting extends AbstractPersistentActor {
        private final String name;
        private final Runnable onDone;
        private int outstanding = 2;

        Deleting(String name, Runnable onDone) {
            this.name = name;
            this.onDone = onDone;
        }

        @Override
        public String persistenceId() {
            return name;
        }

        @Override
        public Recovery recovery() {
            return Recovery.none();
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().matchAny(completed -> deleteAll()).build();
        }

        private void deleteAll() {
            deleteMessages(Long.MAX_VALUE);
            deleteSnapshots(SnapshotSelectionCriteria.latest());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(DeleteMessagesSuccess.class, done -> onDeleted())
                    .match(DeleteSnapshotsSuccess.class, done -> onDeleted())
                    .match(DeleteMessagesFailure.class, failed -> fail(failed.cause()))
                    .match(DeleteSnapshotsFailure.class, failed -> fail(failed.cause()))
                    .build();
        }

        private void onDeleted() {
            outstanding--;
            if (outstanding == 0) {
                onDone.run();
                getContext().stop(getSelf());
            }
        }

        private void fail(Throwable cause) {
            throw new DiskFailure("the journal of " + name + " cannot be deleted", cause);
        }
    }
}
