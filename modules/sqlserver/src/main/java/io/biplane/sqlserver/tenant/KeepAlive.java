package io.biplane.sqlserver.tenant;

import akka.actor.typed.ActorRef;

import io.biplane.kernel.host.Transport;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sqlserver.session.SessionProtocol;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Ends the sessions of clients that cannot be reached any more, and so their transactions. All
 * sessions of a server are probed in one round. Source: CockroachDB {@code tcp_keepalive.go}.
 */
final class KeepAlive {
    static final Setting<Duration> INTERVAL =
            Setting.duration("server.sql_tcp_keep_alive.interval", SettingScope.APPLICATION);
    private static final Setting<Long> COUNT =
            Setting.integer("server.sql_tcp_keep_alive.count", SettingScope.APPLICATION);

    /** What 0 stands for. Source: Linux, {@code tcp_keepalive_intvl}. */
    private static final Duration SYSTEM_INTERVAL = Duration.ofSeconds(75);
    /** Source: Linux, {@code tcp_keepalive_probes}. */
    private static final long SYSTEM_COUNT = 9;

    private final Transport transport;
    private final ServerState state;
    /** By the session's number. */
    private final TreeMap<Long, Probed> probed = new TreeMap<>();

    /** @param missed probes in a row that were not answered */
    private record Probed(
            ActorRef<SessionProtocol.Command> session,
            Function<Transport, OptionalLong> probe,
            long missed) {
        Probed missed(long now) {
            return new Probed(session, probe, now);
        }
    }

    KeepAlive(Transport transport, ServerState state) {
        this.transport = transport;
        this.state = state;
    }

    /**
     * @param probe probes the session's connection, with the result of
     *     {@link Transport#probe(String)}
     */
    void opened(
            long id,
            ActorRef<SessionProtocol.Command> session,
            Function<Transport, OptionalLong> probe) {
        probed.put(id, new Probed(session, probe, 0));
    }

    void ended(long id) {
        probed.remove(id);
    }

    /** Until the next round. */
    Duration interval() {
        Duration set = INTERVAL.in(state.settings());
        // The socket option counts whole seconds.
        return set.isZero()
                ? SYSTEM_INTERVAL
                : Duration.ofSeconds(set.minusNanos(1).toSeconds() + 1);
    }

    /** One round. The last probe has an interval to be answered in, too. */
    void probe() {
        long set = COUNT.in(state.settings());
        long count = set <= 0 ? SYSTEM_COUNT : set;
        probed.replaceAll((id, one) -> one.missed(missed(one)));
        probed.values().stream()
                .filter(one -> one.missed() > count)
                .forEach(one -> one.session()
                        .tell(new SessionProtocol.End("08006", "connection timed out")));
    }

    private long missed(Probed one) {
        OptionalLong silentNanos = one.probe().apply(transport);
        if (silentNanos.isEmpty()) {
            return 0;
        }
        return silentNanos.getAsLong() < interval().toNanos() ? 1 : one.missed() + 1;
    }
}
