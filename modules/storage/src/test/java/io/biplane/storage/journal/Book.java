package io.biplane.storage.journal;

import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;

import java.util.concurrent.CompletableFuture;

/** The guest book of docs/persistence-plugins.md, which also reports a failed recovery. */
final class Book extends EventSourcedBehavior<String, String, String> {
    private final CompletableFuture<String> names;

    /** @param names completed with all names once the first new one is acknowledged */
    Book(String persistenceId, CompletableFuture<String> names) {
        super(PersistenceId.ofUniqueId(persistenceId));
        this.names = names;
    }

    @Override
    public String emptyState() {
        return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
        return (state, name) -> Effect().persist(name).thenRun(all -> names.complete(all.strip()));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
        return (state, name) -> state + name + " ";
    }

    @Override
    public SignalHandler<String> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(
                        RecoveryFailed.class,
                        (state, failed) -> names.completeExceptionally(failed.failure()))
                .build();
    }
}
