package io.biplane.kernel.sim;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;

import io.biplane.base.collect.Lookup;
import io.biplane.kernel.host.ConnectionPolicy;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.host.WireMessage;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A process's hand on the simulated network. */
final class SimTransport implements Transport {
    private final SimProcess process;
    private final Lookup<String, Consumer<Object>> services = new Lookup<>();
    private final List<Consumer<PeerLost>> listeners = new ArrayList<>();

    SimTransport(SimProcess process) {
        this.process = process;
    }

    @Override
    public <M> void bind(String service, ActorRef<M> target) {
        services.put(service, target.<Object>unsafeUpcast()::tell);
    }

    @Override
    public <M> void route(String service, Class<M> type, Consumer<M> router) {
        services.put(service, message -> router.accept(type.cast(message)));
    }

    @Override
    public void unbind(String service) {
        services.remove(service);
    }

    @Override
    public void send(String toHost, String service, WireMessage message, long wanted) {
        process.send(toHost, service, message, wanted);
    }

    @Override
    public void policy(ConnectionPolicy policy) {
        process.policy(policy);
    }

    @Override
    public boolean isConnected(String host) {
        return process.isConnected(host);
    }

    @Override
    public void disconnect(String host) {
        process.disconnect(host);
    }

    @Override
    public void opened(String host, ActorRef<?> peer) {
        process.opened(host, Adapter.toClassic(peer));
    }

    @Override
    public OptionalLong probe(ActorRef<?> peer) {
        return process.probe(Adapter.toClassic(peer));
    }

    @Override
    public OptionalLong probe(String host) {
        return process.probe(host);
    }

    @Override
    public void onPeerLost(Predicate<PeerLost> isWanted, ActorRef<PeerLost> listener) {
        listeners.add(lost -> {
            if (isWanted.test(lost)) {
                listener.tell(lost);
            }
        });
    }

    /** Hands a message to a service of this process; false when there is none. */
    boolean deliver(String service, Object message) {
        Consumer<Object> target = services.get(service);
        if (target == null) {
            return false;
        }
        target.accept(message);
        return true;
    }

    void peerLost(PeerLost lost) {
        List.copyOf(listeners).forEach(listener -> listener.accept(lost));
    }
}
