package io.biplane.kernel.akka;

import akka.actor.ActorPath;
import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.actor.Deploy;
import akka.actor.DynamicAccess;
import akka.actor.InternalActorRef;
import akka.actor.LocalActorRefProvider;
import akka.actor.Props;
import akka.event.EventStream;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.loop.LoopProcess;
import io.biplane.kernel.trace.Hashes;

import scala.Option;

import java.util.List;

/**
 * Akka's local provider, whose actors have the same uids in each run.
 *
 * <p>A uid is its reference's hash code, and Akka draws it at random. It tells watchers, watched
 * actors and subscribers in the order of hash tables over references, so with five or more of them
 * that order would differ from run to run.
 */
public final class SimActorRefProvider extends LocalActorRefProvider {
    /** Akka's own plugins that outlive a run, and lose nothing when the power goes. */
    private static final List<String> ON_REAL_FILES = List.of(
            "akka.persistence.snapshot.local.LocalSnapshotStore",
            "akka.persistence.journal.leveldb.LeveldbJournal");

    /** Tells this process from all others of its simulation, before and after it. */
    private final long processHash;

    private long actorCount;

    /** Called by Akka; the process is the one that boots on this thread. */
    public SimActorRefProvider(
            String systemName,
            ActorSystem.Settings settings,
            EventStream events,
            DynamicAccess access) {
        super(systemName, settings, events, access);
        LoopProcess process = Booting.process();
        this.processHash = Hashes.fold(process.hostHash(), process.loop().stepCount());
    }

    @Override
    public InternalActorRef actorOf(
            ActorSystemImpl system,
            Props props,
            InternalActorRef supervisor,
            ActorPath path,
            boolean isSystemService,
            Option<Deploy> deploy,
            boolean looksDeployUp,
            boolean isAsync) {
        if (isSystemService && ON_REAL_FILES.contains(props.clazz().getName())) {
            throw new InvariantViolation("a simulated host would keep the data of "
                    + props.clazz().getSimpleName() + " in real files, which all runs share;"
                    + " boot it with PersistencePlugins.simulated(name, configuration)");
        }
        // Odd, as 0 stands for no uid.
        int uid = (int) Hashes.fold(processHash, actorCount++) | 1;
        return super.actorOf(
                system,
                props,
                supervisor,
                path.withUid(uid),
                isSystemService,
                deploy,
                looksDeployUp,
                isAsync);
    }
}
