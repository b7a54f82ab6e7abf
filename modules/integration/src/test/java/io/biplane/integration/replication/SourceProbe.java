package io.biplane.integration.replication;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.rpc.RpcCaller;
import io.biplane.sqlserver.timer.Timers;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A standby's client on a machine of its own, which a test drives call by call. */
final class SourceProbe {
    static final String HOST = "standby";

    @TraceName("source-probe.run")
    private record Run(Consumer<ControlContext> action) {}

    @TraceName("source-probe.wake")
    private record Wake(long id) {}

    private final TestCluster test;
    private final ActorRef<Object> actor;

    SourceProbe(TestCluster test, ClusterVersion version) {
        this.test = test;
        Host host = test.sim.addHost(HOST, HostSpec.defaults().region("local").zone("local-a"));
        this.actor = host.boot(services -> behavior(services, version));
    }

    private Behavior<Object> behavior(HostServices services, ClusterVersion version) {
        ServerView server = (ServerView) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ServerView.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "services" -> services;
                    case "storageVersion" -> version;
                    case "remoteAccess" -> test.cluster.addresses();
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        return Behaviors.setup(actor -> Behaviors.withTimers(scheduler -> {
            ActorRef<RpcCaller.Command> caller =
                    actor.spawn(RpcCaller.create(services.transport()), "caller");
            Timers timers = Timers.of(scheduler, Wake::new);
            CoordinatorClient coordinator = new CoordinatorClient(
                    TenantId.SYSTEM,
                    actor.getSelf().unsafeUpcast(),
                    actor.getSelf().unsafeUpcast());
            ControlContext context =
                    new ControlContext("root", null, null, null, coordinator, server, timers);
            return Behaviors.receiveMessage(message -> {
                if (message instanceof Run run) {
                    run.action().accept(context);
                } else if (message instanceof Wake wake) {
                    timers.onWake(wake.id());
                } else if (message instanceof CoordinatorClient.Question question) {
                    caller.tell(new RpcCaller.Local(
                            question, (CoordinatorPort.Call) question.request()));
                } else {
                    coordinator.onAnswer((CoordinatorClient.Answer) message);
                }
                return Behaviors.same();
            });
        }));
    }

    private <T> Promise.Outcome<T> outcome(Function<ControlContext, Promise<T>> call) {
        List<Promise.Outcome<T>> outcomes = new ArrayList<>();
        actor.tell(new Run(context -> call.apply(context).onComplete(outcomes::add)));
        test.runUntil(() -> !outcomes.isEmpty(), 60);
        return outcomes.get(0);
    }

    /** The result of a call that must succeed. */
    <T> T get(Function<ControlContext, Promise<T>> call) {
        Promise.Outcome<T> outcome = outcome(call);
        assertThat(outcome).isInstanceOf(Promise.Success.class);
        return ((Promise.Success<T>) outcome).value();
    }

    /** The error of a call that must fail. */
    SqlError error(Function<ControlContext, Promise<?>> call) {
        Promise.Outcome<Unit> outcome = outcome(context -> call.apply(context).unit());
        assertThat(outcome).isInstanceOf(Promise.Failure.class);
        return SqlError.from(((Promise.Failure<Unit>) outcome).error());
    }
}
