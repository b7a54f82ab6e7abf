package io.biplane.kernel.actor;

import akka.actor.typed.Behavior;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.japi.function.Creator;
import akka.japi.function.Function;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;

/**
 * What an actor does with each message, as {@code newReceiveBuilder()} builds it, at a part of the
 * cost: Akka's asks every case's predicate in turn and makes two objects for each.
 *
 * <p>The first case counts that a message fits; one that fits none is unhandled.
 *
 * @param <T> the actor's messages
 */
public final class ReceiveByClass<T> extends Receive<T> {
    private final Case<T>[] messages;
    private final Case<T>[] signals;

    /**
     * One kind of message.
     *
     * @param isExact the class has no subclasses, so that comparing it suffices
     * @param value the one message that is meant; null for all of the class
     */
    private record Case<T>(
            Class<?> type, boolean isExact, Object value, Function<Object, Behavior<T>> handler) {
        private static <T> Case<T> of(
                Class<?> type, Object value, Function<Object, Behavior<T>> handler) {
            return new Case<>(type, Modifier.isFinal(type.getModifiers()), value, handler);
        }

        boolean fits(Object message) {
            boolean fitsClass = isExact ? message.getClass() == type : type.isInstance(message);
            return fitsClass && (value == null || value.equals(message));
        }
    }

    private ReceiveByClass(Builder<T> builder) {
        this.messages = array(builder.messages);
        this.signals = array(builder.signals);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static <T> Case<T>[] array(List<Case<T>> cases) {
        return cases.toArray(new Case[0]);
    }

    /** Nothing is handled yet. */
    public static <T> Builder<T> builder() {
        return new Builder<>();
    }

    @Override
    public Behavior<T> receiveMessage(T message) throws Exception {
        return handle(messages, message);
    }

    @Override
    public Behavior<T> receiveSignal(Signal signal) throws Exception {
        return handle(signals, signal);
    }

    private static <T> Behavior<T> handle(Case<T>[] cases, Object message) throws Exception {
        for (Case<T> one : cases) {
            if (one.fits(message)) {
                return one.handler.apply(message);
            }
        }
        return Behaviors.unhandled();
    }

    /**
     * Collects the cases, in the order in which they count.
     *
     * @param <T> the actor's messages
     */
    public static final class Builder<T> {
        private final List<Case<T>> messages = new ArrayList<>();
        private final List<Case<T>> signals = new ArrayList<>();

        private Builder() {}

        /** A case hands its handler only what fits it. */
        @SuppressWarnings("unchecked")
        private Function<Object, Behavior<T>> erased(Function<?, Behavior<T>> handler) {
            return (Function<Object, Behavior<T>>) handler;
        }

        /** All messages of a class. */
        public <M extends T> Builder<T> onMessage(Class<M> type, Function<M, Behavior<T>> handler) {
            messages.add(Case.of(type, null, erased(handler)));
            return this;
        }

        /** One message. */
        public Builder<T> onMessageEquals(T message, Creator<Behavior<T>> handler) {
            messages.add(Case.of(message.getClass(), message, same -> handler.create()));
            return this;
        }

        /** All messages that fit no case before. */
        public Builder<T> onAnyMessage(Function<T, Behavior<T>> handler) {
            messages.add(Case.of(Object.class, null, erased(handler)));
            return this;
        }

        /** All signals of a class. */
        public <M extends Signal> Builder<T> onSignal(
                Class<M> type, Function<M, Behavior<T>> handler) {
            signals.add(Case.of(type, null, erased(handler)));
            return this;
        }

        /** The finished behaviour. */
        public ReceiveByClass<T> build() {
            return new ReceiveByClass<>(this);
        }
    }
}
