package io.biplane.sqlserver.tenant;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Sleeper;
import io.biplane.kernel.host.Transport;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.control.AuthenticationRules;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.session.SessionActivity;
import io.biplane.sqlserver.session.SessionActor;
import io.biplane.sqlserver.session.SessionProtocol;
import io.biplane.sqlserver.session.SessionSetup;
import io.biplane.sqlserver.status.ListedSession;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.status.StatusRequest;
import io.biplane.sqlserver.system.UserDirectory;
import io.biplane.sqlserver.transaction.KvPort;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The clients of a tenant server: proves who they are, opens their sessions and knows those that
 * are open.
 */
final class ClientSessions {
    /**
     * Clients a server takes at a time; below 0 for no limit. The modelled system exempts
     * superusers; here everybody is one, and counts.
     */
    private static final Setting<Long> CONNECTIONS_MAX =
            Setting.integer("server.max_connections_per_gateway", SettingScope.APPLICATION);

    private static final Setting<Boolean> CACHES_USERS =
            Setting.bool("server.authentication_cache.enabled", SettingScope.APPLICATION);

    /** Zero for no limit. */
    private static final Setting<Duration> LOGIN_TIMEOUT =
            Setting.duration("server.user_login.timeout", SettingScope.APPLICATION);

    private final ActorContext<TenantServerProtocol.Command> context;
    private final LeaseManager leases;
    private final Sleeper sleeper;
    private final TenantServerSetup setup;
    private final ServerState state;
    private final KvPort kv;
    private final SessionSetup sessionSetup;
    private final TreeMap<Long, ActorRef<SessionProtocol.Command>> open = new TreeMap<>();
    private final TreeMap<Long, SessionActivity> activities = new TreeMap<>();
    private final KeepAlive keepAlive;
    private final SessionUsers sessionUsers;
    private final BooleanSupplier isRefusing;
    /** Logins whose user is being read. */
    private final List<ConnectProtocol.ToServer> pending = new ArrayList<>();

    private long lastId;

    /** @param isRefusing whether a drain lets no new client in */
    ClientSessions(
            ActorContext<TenantServerProtocol.Command> context,
            TenantServerSetup setup,
            ServerState state,
            KvPort kv,
            SessionSetup sessionSetup,
            LeaseManager leases,
            Sleeper sleeper,
            BooleanSupplier isRefusing) {
        this.leases = leases;
        this.sleeper = sleeper;
        this.isRefusing = isRefusing;
        this.context = context;
        this.setup = setup;
        this.state = state;
        this.kv = kv;
        this.sessionSetup = sessionSetup;
        this.keepAlive = new KeepAlive(setup.services().transport(), state);
        this.sessionUsers = new SessionUsers(state.tenant(), leases, state.users());
    }

    SessionUsers.Poll pollUsers() {
        return sessionUsers.poll();
    }

    KeepAlive keepAlive() {
        return keepAlive;
    }

    int count() {
        return open.size();
    }

    void tellAll(SessionProtocol.Command command) {
        open.values().forEach(session -> session.tell(command));
    }

    /** Lists the open sessions, or cancels one or its query. */
    StatusReply answer(StatusRequest.ToServer request) {
        List<ListedSession> found = new ArrayList<>();
        activities.forEach((id, activity) -> activity.info().ifPresent(info -> {
            switch (request) {
                case StatusRequest.ListSessions _ -> found.add(info);
                case StatusRequest.Cancel cancel -> {
                    if (info.has(cancel.work(), cancel.id())) {
                        found.add(info);
                        open.get(id).tell(commandOf(cancel));
                    }
                }
            }
        }));
        return new StatusReply.Sessions(found);
    }

    /** CockroachDB closes the connection of a canceled session, so the code is a lost one's. */
    private static SessionProtocol.Command commandOf(StatusRequest.Cancel cancel) {
        return cancel.work() == StatusStatement.Work.SESSIONS
                ? new SessionProtocol.End("08006", "terminating connection due to CANCEL SESSION")
                : new SessionProtocol.CancelQuery(cancel.id());
    }

    /** The server ends: those whose user is being read get no other answer. */
    void reset() {
        pending.forEach(request -> refuse(request, "08006", "connection reset by peer"));
        pending.clear();
    }

    void ended(long id) {
        open.remove(id);
        activities.remove(id);
        keepAlive.ended(id);
        sessionUsers.ended(id);
        leases.ended(id);
    }

    /** Opens a session for a client that can prove its user, or says what proves one. */
    void take(ConnectProtocol.ToServer request) {
        if (isTurnedAway(request)) {
            return;
        }
        switch (request) {
            case ConnectProtocol.Connect connect ->
                withUser(connect, connect.user(), user -> admit(connect, user));
            case ConnectProtocol.Identify identify ->
                withUser(request, identify.user(), user -> identify(identify, user));
            case ConnectProtocol.Admit admit ->
                withUser(admit, admit.connect().user(), user -> admitProven(admit, user));
        }
    }

    /**
     * Goes on with a user, who is empty if there is none of that name. One that is not cached is
     * read, and until then {@link #reset} refuses the request.
     */
    private void withUser(
            ConnectProtocol.ToServer request, String name, Consumer<Optional<UserRecord>> next) {
        boolean mayBeCached = CACHES_USERS.in(state.settings()) && leases.held().isPresent();
        Optional<UserRecord> cached = state.users().find(name, mayBeCached);
        if (cached.isPresent()) {
            next.accept(cached);
            return;
        }
        setup.services().emit(new SqlServerChange.UserCacheMissed(state.name()));
        pending.add(request);
        inTime(state.users().load(name, UserDirectory.refresh(state, kv))).onComplete(outcome -> {
            if (!pending.remove(request)) {
                return;
            }
            switch (outcome) {
                case Promise.Success<Optional<UserRecord>>(var user) -> next.accept(user);
                case Promise.Failure<Optional<UserRecord>>(var error) ->
                    refuse(request, SqlError.from(error).code(), error.message());
            }
        });
    }

    private <T> Promise<T> inTime(Promise<T> read) {
        Duration limit = LOGIN_TIMEOUT.in(state.settings());
        return limit.isPositive()
                ? Async.within(
                        limit,
                        sleeper,
                        read,
                        () -> SqlError.of(
                                SqlState.INVALID_AUTHORIZATION,
                                "internal error while retrieving user account: the system tables did not answer within "
                                        + LOGIN_TIMEOUT.name()))
                : read;
    }

    private void identify(ConnectProtocol.Identify request, Optional<UserRecord> user) {
        Optional<String> verifier = verifier(user, request.isLocal());
        if (verifier.isEmpty()
                && AuthenticationRules.of(
                                AuthenticationRules.SETTING.in(state.settings()),
                                request.user(),
                                request.isLocal())
                        == AuthenticationRules.Method.TRUST) {
            refuseUnproven(request, request.user());
        } else {
            request.replyTo()
                    .tell(new ConnectProtocol.Identified(
                            state.tenant(), verifier.orElseGet(() -> nobody(request.user()))));
        }
    }

    /**
     * A client may take its time over its proof. Meanwhile its user may have gone, and the name
     * that it asked for may lead to another virtual cluster.
     */
    private void admitProven(ConnectProtocol.Admit admit, Optional<UserRecord> user) {
        if (admit.proven().tenant().equals(state.tenant())
                && verifier(user, admit.isLocal())
                        .equals(Optional.of(admit.proven().verifier()))) {
            open(
                    admit.connect(),
                    user.orElseThrow(),
                    transport -> transport.probe(admit.clientHost()));
        } else {
            refuseUnproven(admit, admit.connect().user());
        }
    }

    private static void refuseUnproven(ConnectProtocol.ToServer request, String user) {
        refuse(request, "28P01", "password authentication failed for user " + user);
    }

    private Optional<String> verifier(Optional<UserRecord> user, boolean isLocal) {
        return user.flatMap(found -> AuthenticationRules.verifier(
                state.settings(), found, isLocal, setup.services().wallNanos()));
    }

    /**
     * What a user that does not exist is asked to prove, so that nobody learns who exists. Source:
     * {@code mock_scram_secret} of PostgreSQL.
     */
    private String nobody(String user) {
        return ScramVerifier.ofNobody(state.name() + "/" + user).toString();
    }

    private void admit(ConnectProtocol.Connect connect, Optional<UserRecord> user) {
        Optional<UserRecord> proven = user.filter(
                        found -> found.options().allowsLogin(setup.services().wallNanos()))
                .filter(found -> found.credential().isEmpty()
                        || ScramVerifier.parse(found.credential())
                                .filter(known -> known.matches(connect.password()))
                                .isPresent());
        if (proven.isEmpty()) {
            refuseUnproven(connect, connect.user());
            return;
        }
        if (!connect.password().isEmpty()) {
            setup.services().charge(setup.costs().login().passwordNanos());
        }
        open(connect, proven.get(), transport -> transport.probe(connect.events()));
    }

    private boolean isTurnedAway(ConnectProtocol.ToServer request) {
        boolean isDraining = isRefusing.getAsBoolean();
        if (isDraining) {
            request.replyTo().tell(ConnectProtocol.Refused.DRAINING);
        }
        return isDraining;
    }

    private void open(
            ConnectProtocol.Connect connect,
            UserRecord user,
            Function<Transport, OptionalLong> probe) {
        // A drain may have told its sessions while the user was read; it would not tell this one.
        if (isTurnedAway(connect)) {
            return;
        }
        long connectionsMax = CONNECTIONS_MAX.in(state.settings());
        if (connectionsMax >= 0 && open.size() >= connectionsMax) {
            connect.replyTo()
                    .tell(new ConnectProtocol.Refused(
                            "53300",
                            "sorry, too many clients already",
                            "the maximum number of allowed connections is " + connectionsMax));
            return;
        }
        long id = ++lastId;
        SessionActivity activity = new SessionActivity(
                setup.services(), setup.node(), id, connect.user(), connect.clientName());
        activities.put(id, activity);
        SessionActor.Client client = new SessionActor.Client(
                connect.clientName(),
                user.principal(),
                user.defaults(),
                sessionUsers.opened(id, user),
                leases.opened(id),
                connect.events(),
                session -> connect.replyTo()
                        .tell(new ConnectProtocol.Connected(
                                session, state.name(), setup.node().toString())),
                activity);
        ActorRef<SessionProtocol.Command> session =
                context.spawn(SessionActor.create(sessionSetup, client), "session-" + id);
        context.watchWith(session, new TenantServerProtocol.SessionEnded(id));
        open.put(id, session);
        keepAlive.opened(id, session, probe);
    }

    static void refuse(ConnectProtocol.ToServer request, String sqlState, String message) {
        request.replyTo().tell(new ConnectProtocol.Refused(sqlState, message, ""));
    }
}
