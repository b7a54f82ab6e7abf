package io.biplane.sqlserver.context;

import akka.actor.typed.ActorRef;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.Invariant;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.status.StatusRequest;

import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * An actor's {@link CoordinatorPort}: asks the node's coordinator by message, completes promises as
 * answers come.
 */
public final class CoordinatorClient implements CoordinatorPort {
    private final TenantId tenant;
    private final ActorRef<Question> coordinator;
    private final ActorRef<Answer> answers;
    private final TreeMap<Long, Promise<Answer>> pending = new TreeMap<>();
    private long lastId;
    private Consumer<Question> onAsk = question -> {};

    /**
     * A question on its way.
     *
     * @param id the asker's number, echoed
     * @param tenant on whose behalf
     */
    @TraceName("operator.question")
    public record Question(long id, TenantId tenant, Request request, ActorRef<Answer> replyTo) {}

    /**
     * The answer.
     *
     * @param refusal why not; empty when done
     * @param file present in the answer to an {@link AccessFile}
     * @param reply present in the answer to a {@link Call}
     * @param status present in the answer to an {@link AskStatus}
     */
    @TraceName("operator.answer")
    public record Answer(
            long id,
            Optional<String> refusal,
            Optional<FileReply> file,
            Optional<Promise.Outcome<Bytes>> reply,
            Optional<StatusReply> status) {
        public Answer(
                long id,
                Optional<String> refusal,
                Optional<FileReply> file,
                Optional<Promise.Outcome<Bytes>> reply) {
            this(id, refusal, file, reply, Optional.empty());
        }

        public static Answer of(long id, StatusReply status) {
            return new Answer(
                    id, Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(status));
        }

        public Answer(long id, Optional<String> refusal, Optional<FileReply> file) {
            this(id, refusal, file, Optional.empty());
        }

        public Answer(long id, Optional<String> refusal) {
            this(id, refusal, Optional.empty());
        }
    }

    /** @param answers reference to the owning actor that brings answers to {@link #onAnswer} */
    public CoordinatorClient(
            TenantId tenant, ActorRef<Question> coordinator, ActorRef<Answer> answers) {
        this.tenant = tenant;
        this.coordinator = coordinator;
        this.answers = answers;
    }

    @Override
    public Promise<Optional<String>> ask(Request request) {
        return send(request).map(Answer::refusal);
    }

    @Override
    public Promise<FileReply> file(AccessFile access) {
        return send(access).map(answer -> answer.file().orElseThrow());
    }

    @Override
    public Promise<Bytes> call(Call call) {
        return send(call).map(answer -> switch (answer.reply().orElseThrow()) {
            case Promise.Success<Bytes>(Bytes reply) -> reply;
            case Promise.Failure<Bytes>(var error) -> throw SqlError.from(error).toException();
        });
    }

    @Override
    public Promise<StatusReply> status(StatusRequest request) {
        return send(new AskStatus(request)).map(answer -> {
            StatusReply reply = answer.status().orElseThrow();
            if (reply instanceof StatusReply.Failed failed) {
                throw SqlError.from(failed.error()).toException();
            }
            return reply;
        });
    }

    private Promise<Answer> send(Request request) {
        long id = ++lastId;
        Promise<Answer> promise = Promise.pending();
        pending.put(id, promise);
        Question question = new Question(id, tenant, request, answers);
        onAsk.accept(question);
        coordinator.tell(question);
        return promise;
    }

    /** Tells {@code listener} of each question before it is sent. */
    public void onAsk(Consumer<Question> listener) {
        onAsk = listener;
    }

    /** Whether a question has no answer yet. */
    public boolean isAsking() {
        return !pending.isEmpty();
    }

    /** Completes what waits for the answer. */
    public void onAnswer(Answer answer) {
        Promise<Answer> promise = pending.remove(answer.id());
        Invariant.check(promise != null, () -> "question " + answer.id() + " answered twice");
        promise.complete(answer);
    }
}
