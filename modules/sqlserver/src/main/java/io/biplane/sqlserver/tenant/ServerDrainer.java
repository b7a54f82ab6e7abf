package io.biplane.sqlserver.tenant;

import io.biplane.base.invariant.Invariant;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.drain.ServerDrain;
import io.biplane.sqlserver.session.SessionProtocol;

import java.time.Duration;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Carries {@link ServerDrain} out for a tenant server. Mutable: where the drain stands. */
final class ServerDrainer {
    private final TenantServerSetup setup;
    private final ServerState state;
    private final SqlInstance instance;
    private final Hands hands;
    /** Where the drain stands; empty before it begins, and there is no way back. */
    private Optional<ServerDrain> drain = Optional.empty();

    /** What the setting promises, kept apart from {@link #drain}, which is held to it. */
    private long transactionsEndAtNanos = Long.MAX_VALUE;

    /** What the drainer has its server do. */
    interface Hands {
        /** Clients' sessions that are left. */
        int sessions();

        /** Other nodes' flows that run here. */
        int flows();

        void tellSessions(SessionProtocol.Command command);

        /** Has {@link #advance} called after a time. */
        void lookAgain(Duration delay);

        /** The parent is to know. */
        void report(ServerDrain.Phase phase, int sessions);
    }

    ServerDrainer(TenantServerSetup setup, ServerState state, SqlInstance instance, Hands hands) {
        this.setup = setup;
        this.state = state;
        this.instance = instance;
        this.hands = hands;
    }

    boolean isDraining() {
        return drain.isPresent();
    }

    boolean refusesConnections() {
        return drain.isPresent() && drain.get().refusesConnections();
    }

    /** Begins, unless it has. */
    void begin() {
        if (drain.isEmpty()) {
            instance.showDraining();
            drain = Optional.of(ServerDrain.begin(limits(), now()));
            onPhase(drain.get());
        }
    }

    /** Goes on as far as what is left allows; true when the drain is over. */
    boolean advance() {
        ServerDrain before = drain.orElseThrow();
        ServerDrain after = before.advance(limits(), hands.sessions(), hands.flows(), now());
        drain = Optional.of(after);
        boolean isNext = after.phase() != before.phase();
        if (isNext) {
            onPhase(after);
        } else if (!after.mustEndSessions(now())) {
            // Behind that limit there is no other: the end of the last session is waited for.
            lookAgain(after);
        }
        if (after.mustEndSessions(now())) {
            Invariant.check(
                    hands.sessions() == 0 || now() >= transactionsEndAtNanos,
                    () -> "a drain of " + state.name() + " on " + setup.node()
                            + " ends sessions before its limit");
            hands.tellSessions(new SessionProtocol.End("57P01", "server is shutting down"));
        }
        Invariant.check(
                !after.isDone() || hands.sessions() == 0,
                () -> "a drain of " + state.name() + " on " + setup.node()
                        + " is done, and leaves a SQL session open");
        hands.report(after.phase(), hands.sessions());
        return after.isDone();
    }

    private ToLongFunction<ServerDrain.Phase> limits() {
        return phase -> switch (phase) {
            case UNREADY -> ServerDrain.INITIAL_WAIT.in(state.settings()).toNanos();
            case CONNECTIONS ->
                ServerDrain.CONNECTIONS_TIMEOUT.in(state.settings()).toNanos();
            case TRANSACTIONS, FLOWS ->
                ServerDrain.TRANSACTIONS_TIMEOUT.in(state.settings()).toNanos();
            case DONE -> 0;
        };
    }

    private void onPhase(ServerDrain entered) {
        setup.services()
                .emit(new SqlServerChange.ServerDrainEntered(
                        setup.node(), state.name(), entered.phase()));
        lookAgain(entered);
        if (entered.phase() == ServerDrain.Phase.TRANSACTIONS) {
            transactionsEndAtNanos = now()
                    + ServerDrain.TRANSACTIONS_TIMEOUT.in(state.settings()).toNanos();
        }
        if (entered.phase().compareTo(ServerDrain.Phase.TRANSACTIONS) >= 0) {
            hands.tellSessions(SessionProtocol.Drain.INSTANCE);
        }
        if (entered.phase() == ServerDrain.Phase.FLOWS) {
            instance.gossip(true);
        }
    }

    private void lookAgain(ServerDrain at) {
        long waitNanos = at.nextLookAtNanos(now()) - now();
        hands.lookAgain(Duration.ofNanos(Math.max(0, waitNanos)));
    }

    private long now() {
        return setup.services().monotonicNanos();
    }
}
