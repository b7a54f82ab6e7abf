package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.node.files.FileService;
import io.biplane.sqlserver.control.CoordinatorClient;
import io.biplane.sqlserver.control.CoordinatorPort;

/**
 * Carries sessions' questions to the coordinator, or to the file service. It exists so that what a
 * session holds leads to one kind of message only, and not to what peers ask of each other.
 */
final class QuestionForwarder {
    private QuestionForwarder() {}

    static Behavior<CoordinatorClient.Question> create(
            ActorRef<ControlPlaneCoordinator.Command> coordinator,
            ActorRef<FileService.Command> files) {
        return Behaviors.receiveMessage(question -> {
            if (question.request() instanceof CoordinatorPort.AccessFile access) {
                files.tell(new FileService.Local(question, access));
            } else {
                coordinator.tell(new ControlPlaneCoordinator.FromStatement(question));
            }
            return Behaviors.same();
        });
    }
}
