package io.biplane.kernel.akka;

import akka.actor.ExtendedActorSystem;
import akka.actor.InternalActorRef;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.Mailbox;

import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.fault.HostFaults;
import io.biplane.kernel.loop.EventLoop;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The actors of a machine that take no message, as its faults say, and their mailboxes that have
 * something to do. What an actor had taken when it stalled it still does.
 */
public final class StalledActors {
    private final EventLoop loop;
    private final HostFaults faults;
    /** Paths of those that are stalled. */
    private Set<String> paths = new TreeSet<>();
    /** By path: to be scheduled when the actor goes on. */
    private final Map<String, Mailbox> waiting = new TreeMap<>();

    /** Paths of those that have had something to do while they were stalled. */
    private final Set<String> held = new TreeSet<>();

    /** None, until a fault of the machine says so. */
    public StalledActors(EventLoop loop, HostFaults faults) {
        this.loop = loop;
        this.faults = faults;
        faults.onChange(this::faultsChanged);
    }

    /** Whether the mailbox's actor is stalled; then the mailbox is scheduled when it goes on. */
    public boolean holds(Mailbox mailbox) {
        if (paths.isEmpty() || mailbox.actor() == null) {
            return false;
        }
        // An actor may have chosen a mailbox that is not the simulation's, such as a bounded one.
        String path = mailbox.messageQueue() instanceof SimMessageQueue queue
                ? queue.actorPath()
                : mailbox.actor().self().path().toStringWithoutAddress();
        if (!paths.contains(path)) {
            return false;
        }
        waiting.put(path, mailbox);
        held.add(path);
        return true;
    }

    /** Whether the actor is stalled. */
    public boolean contains(ActorRef<?> actor) {
        return !paths.isEmpty() && paths.contains(actor.path().toStringWithoutAddress());
    }

    /** Whether an actor of that path has ever had to wait. */
    public boolean hasHeld(String path) {
        return held.contains(path);
    }

    private void faultsChanged() {
        Set<String> before = paths;
        paths = faults.of(HostFault.StalledActor.class).stream()
                .map(HostFault.StalledActor::path)
                .collect(Collectors.toCollection(TreeSet::new));
        for (String path : paths) {
            if (!before.contains(path)) {
                loop.trace().fault(loop.nowNanos(), faults.host(), "actor.stall", path);
            }
        }
        for (String path : before) {
            if (!paths.contains(path)) {
                loop.trace().fault(loop.nowNanos(), faults.host(), "actor.resume", path);
                Mailbox mailbox = waiting.remove(path);
                if (mailbox != null) {
                    mailbox.dispatcher().registerForExecution(mailbox, true, true);
                }
            }
        }
    }

    /** Whether an actor of that path lives in a system. */
    public static boolean exists(ActorSystem<?> system, String path) {
        ExtendedActorSystem classic = (ExtendedActorSystem) Adapter.toClassic(system);
        return classic.provider().resolveActorRef("akka://" + classic.name() + path)
                        instanceof InternalActorRef found
                && !found.isTerminated();
    }
}
