package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.kernel.host.Transport;
import io.biplane.node.files.FileService;
import io.biplane.node.status.StatusService;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.rpc.RpcCaller;

/**
 * Carries sessions' questions to the coordinator, the file service or the RPC caller. It exists so
 * that what a session holds leads to one kind of message only, and not to what peers ask of each
 * other.
 */
final class QuestionForwarder {
    private static final String CALLER = "rpc-caller";

    private QuestionForwarder() {}

    static Behavior<CoordinatorClient.Question> create(
            ActorRef<ControlPlaneCoordinator.Command> coordinator,
            ActorRef<FileService.Command> files,
            ActorRef<StatusService.Command> status,
            Transport transport) {
        return Behaviors.receive((context, question) -> {
            switch (question.request()) {
                case CoordinatorPort.AccessFile access ->
                    files.tell(new FileService.Local(question, access));
                case CoordinatorPort.Call call ->
                    context.getChild(CALLER)
                            .map(ActorRef::<RpcCaller.Command>unsafeUpcast)
                            .orElseGet(() -> context.spawn(RpcCaller.create(transport), CALLER))
                            .tell(new RpcCaller.Local(question, call));
                case CoordinatorPort.AskStatus(var request) ->
                    status.tell(new StatusService.Local(question, request));
                case CoordinatorPort.RefreshSystem _,
                        CoordinatorPort.RefreshOwn _,
                        CoordinatorPort.ReadSettings _,
                        CoordinatorPort.WaitForSetting _,
                        CoordinatorPort.WaitForOneVersion _,
                        CoordinatorPort.RaiseStorageVersion _,
                        CoordinatorPort.ValidateStorageVersion _,
                        CoordinatorPort.ReachServers _,
                        CoordinatorPort.AwaitStopped _ ->
                    coordinator.tell(new ControlPlaneCoordinator.FromStatement(question));
            }
            return Behaviors.same();
        });
    }
}
