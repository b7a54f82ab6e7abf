package io.biplane.sqlserver.rpc;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;

import io.biplane.kernel.host.Transport;
import io.biplane.sqlserver.job.JobRunner;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The services of one SQL server. Called on its actor, which becomes the parent of theirs. */
public final class RpcServices {
    /** A request that has reached this host. */
    public record Arrival(RpcService service, RpcWire.Request request) {}

    private final ActorContext<?> actor;
    private final JobRunner.Setup setup;
    private final List<RpcService> services;
    /** By the service's name. */
    private final TreeMap<String, ActorRef<RpcServer.Command>> started = new TreeMap<>();

    private boolean isClosed;

    public RpcServices(ActorContext<?> actor, JobRunner.Setup setup, List<RpcService> services) {
        this.actor = actor;
        this.setup = setup;
        this.services = services;
    }

    /**
     * Makes the services reachable.
     *
     * @param forward sends the SQL server a message that leads to {@link #onArrival}
     */
    public void bind(Consumer<Arrival> forward) {
        for (RpcService service : services) {
            transport()
                    .route(
                            address(service),
                            RpcWire.Request.class,
                            request -> forward.accept(new Arrival(service, request)));
        }
    }

    public void onArrival(Arrival arrival) {
        if (isClosed) {
            RpcServer.refuse(arrival.request());
            return;
        }
        started.computeIfAbsent(
                        arrival.service().name(),
                        name -> actor.spawn(
                                RpcServer.create(setup, arrival.service()), "rpc-" + name))
                .tell(arrival.request());
    }

    /** Fails the pending calls, and refuses later ones. */
    public void close() {
        isClosed = true;
        services.forEach(service -> transport().unbind(address(service)));
        started.values().forEach(server -> server.tell(RpcServer.Close.INSTANCE));
    }

    private String address(RpcService service) {
        return RpcService.address(service.name(), setup.server().tenant());
    }

    private Transport transport() {
        return setup.server().services().transport();
    }
}
