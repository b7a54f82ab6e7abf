package io.biplane.kernel.sim;

import akka.actor.ActorRef;
import akka.actor.dungeon.SerializationCheckFailedException;
import akka.dispatch.Mailbox;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.cpu.Cpu;
import io.biplane.kernel.disk.ProcessDisk;
import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.DamagedStoreException;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.loop.Outbox;
import io.biplane.kernel.network.Endpoint;
import io.biplane.kernel.network.Network;
import io.biplane.kernel.network.Packet;
import io.biplane.kernel.network.Peer;
import io.biplane.kernel.queue.SimEvent;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.Stage;
import io.biplane.kernel.trace.StateChange;

import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * One incarnation of a host's process: the services its actors see, and the place where the event
 * loop, the network and the CPU meet. Everything runs on the simulation's thread.
 */
final class SimProcess extends Peer implements HostServices {
    private final Simulation simulation;
    private final Host host;
    private final Network network;
    private final EventLoop loop;
    private final Cpu cpu;
    private final Cores cores;
    private final Disk disk;
    private final SimTransport transport;

    SimProcess(Simulation simulation, Host host, Endpoint endpoint) {
        super(simulation.loop(), endpoint);
        this.simulation = simulation;
        this.host = host;
        this.network = simulation.network();
        this.loop = simulation.loop();
        this.cpu = host.cpu();
        this.cores = new ProcessCores(cpu, this);
        this.disk = new ProcessDisk(host.disk(), this);
        this.transport = new SimTransport(this);
    }

    /** Ends this incarnation. */
    void die() {
        end();
    }

    // ------------------------------------------------------------------ event loop

    @Override
    public void run(Runnable task) {
        cpu.run(this, task);
    }

    @Override
    public void schedule(Mailbox mailbox) {
        if (!cpu.defers(mailbox)) {
            loop.ready(this, mailbox);
        }
    }

    @Override
    public long taskNowNanos() {
        return loop.nowNanos() + (loop.running() == this ? cpu.taskElapsedNanos() : 0);
    }

    @Override
    public boolean holdsTimers(SimEvent due) {
        return cpu.holdTimer(due);
    }

    @Override
    public boolean holdsActor(Mailbox mailbox) {
        return host.stalledActors().holds(mailbox);
    }

    @Override
    public void actorFailed(String actor, Throwable cause) {
        loop.trace().actorFailed(loop.nowNanos(), hostName(), actor, cause);
        DamagedStoreException.in(cause)
                .ifPresent(damaged -> loop.trace()
                        .fault(
                                loop.nowNanos(),
                                hostName(),
                                "disk.damage_found",
                                damaged.getMessage()));
        simulation.fatal().in(cause).ifPresent(loop::fail);
    }

    @Override
    public void errorLogged(Throwable cause, boolean isOfTask) {
        if (FatalFailures.isAssertion(cause)
                || isOfTask && simulation.fatal().in(cause).isPresent()) {
            loop.fail(cause);
        } else if (cause instanceof SerializationCheckFailedException) {
            loop.fail(new InvariantViolation(
                    "akka.actor.serialize-messages has dropped a message; switch it off if that has"
                            + " an ActorRef of another host, which cannot be serialized here: "
                            + cause.getMessage(),
                    cause));
        }
    }

    // ------------------------------------------------------------------ sending

    @Override
    public void receiveAcross(ActorRef receiver, Object message, ActorRef sender) {
        SimProcess from = (SimProcess) loop.running();
        if (!from.isAlive()) {
            return;
        }
        from.sendPacket(network.toActor(from, this, receiver, message, sender));
    }

    @Override
    public void receiveReply(Object outcome, Consumer<Object> arrive, Runnable timeOut) {
        SimProcess from = (SimProcess) loop.running();
        if (from.isAlive()) {
            from.sendPacket(network.toAsker(from, this, outcome, arrive, timeOut));
        }
    }

    @Override
    public void timerCancelledAcross(long dueAtNanos) {
        network.askAnswered(this, dueAtNanos);
    }

    void send(String toHost, String service, WireMessage message, long wanted) {
        if (!isAlive()) {
            return;
        }
        if (toHost.equals(hostName())) {
            if (!transport.deliver(service, message)) {
                transport.peerLost(new Transport.PeerLost(toHost, service, false));
            }
            return;
        }
        sendPacket(network.toService(this, network.endpoint(toHost), service, message, wanted));
    }

    boolean isConnected(String host) {
        return host.equals(hostName()) || contact(network.endpoint(host)).isPresent();
    }

    void disconnect(String host) {
        network.disconnect(this, network.endpoint(host));
    }

    void opened(String host, ActorRef peer) {
        opened(network, network.endpoint(host), peer);
    }

    OptionalLong probe(ActorRef peer) {
        return probe(network, peer);
    }

    OptionalLong probe(String host) {
        return probe(network, host);
    }

    private void sendPacket(Packet packet) {
        if (cpu.costs().packetNanos() > 0) {
            cpu.charge(cpu.costs().sendNanos(packet.bytes()));
        }
        Outbox outbox = loop.outbox();
        if (outbox == null) {
            network.send(packet);
        } else {
            outbox.add(new Departure(network, packet));
        }
    }

    private record Departure(Network network, Packet packet) implements Runnable {
        @Override
        public void run() {
            network.send(packet);
        }
    }

    // ------------------------------------------------------------------ receiving

    @Override
    protected boolean receive(String service, Object message) {
        return transport.deliver(service, message);
    }

    @Override
    protected void receive(ActorRef receiver, Object message, ActorRef sender) {
        receiver.tell(message, sender);
    }

    @Override
    protected void peerLost(Transport.PeerLost lost) {
        transport.peerLost(lost);
    }

    // ------------------------------------------------------------------ services

    @Override
    public long monotonicNanos() {
        return loop.nowNanos();
    }

    @Override
    public long wallNanos() {
        return host.clock().wallNanos();
    }

    @Override
    public void charge(long cpuNanos) {
        if (isAlive()) {
            cpu.charge(cpuNanos);
        }
    }

    @Override
    public long cpuTimeNanos(long workNanos) {
        return cpu.scaled(workNanos);
    }

    @Override
    public Cores cores() {
        return cores;
    }

    @Override
    public SimRandom random(String stream) {
        return simulation.random(stream + "." + hostName());
    }

    @Override
    public long firstRoundNanos(String timer, long periodNanos) {
        return simulation.isDrawingPhases()
                ? random("phase." + timer).nextLong(periodNanos)
                : periodNanos;
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public Transport transport() {
        return transport;
    }

    @Override
    public void exit() {
        host.exited(this);
    }

    @Override
    public boolean isStalled(akka.actor.typed.ActorRef<?> actor) {
        return host.stalledActors().contains(actor);
    }

    @Override
    public void emit(StateChange change) {
        if (isAlive()) {
            loop.trace().stateChanged(loop.nowNanos(), hostName(), change);
        }
    }

    @Override
    public boolean isMeasuring() {
        return loop.trace().isMeasuring();
    }

    @Override
    public void measured(Measurement measurement) {
        if (isAlive()) {
            loop.trace().measured(hostName(), measurement);
        }
    }

    @Override
    public boolean isTracing() {
        return loop.trace().isTracing();
    }

    @Override
    public void reached(Stage stage, Object request, Object about) {
        if (!isAlive()) {
            return;
        }
        loop.trace().reached(loop.nowNanos(), hostName(), stage, request, about);
        if (isTracing()) {
            loop.trace()
                    .tracer()
                    .reached(
                            taskNowNanos(),
                            hostName(),
                            cpu.taskQueuedNanos(),
                            cpu.wasTaskHeld(),
                            stage,
                            request,
                            about);
        }
    }
}
