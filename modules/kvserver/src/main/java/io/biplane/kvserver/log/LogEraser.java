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
     * @param syncEngine makes durable that the log's replica has left; when that fails, or a
     *     deletion does, the log stays for a later eraser
     * @param onErased called when nothing of it is left, durably
     */
    public static Behavior<Command> create(
            String name, Consumer<Disk.SyncListener> syncEngine, Runnable onErased) {
        return Behaviors.setup(context -> {
            ActorRef<Command> self = context.getSelf();
            syncEngine.accept(outcome -> self.tell(new EngineSynced(outcome)));
            Props deleting = Props.create(Deleting.class, () -> new Deleting(name, self));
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
                    .onMessageEquals(Failed.INSTANCE, Behaviors::stopped)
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

    @TraceName("log-eraser.failed")
    private enum Failed implements Command {
        INSTANCE
    }

    /** Throws nothing: it would be started again at once, and fail again. */
    private static final class Deleting extends AbstractPersistentActor {
        private final String name;
        private final ActorRef<Command> eraser;
        private int outstanding = 2;

        Deleting(String name, ActorRef<Command> eraser) {
            this.name = name;
            this.eraser = eraser;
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
                    .match(DeleteMessagesFailure.class, failed -> end(Failed.INSTANCE))
                    .match(DeleteSnapshotsFailure.class, failed -> end(Failed.INSTANCE))
                    .build();
        }

        private void onDeleted() {
            outstanding--;
            if (outstanding == 0) {
                end(Done.INSTANCE);
            }
        }

        private void end(Command outcome) {
            eraser.tell(outcome);
            getContext().stop(getSelf());
        }
    }
}
