package io.biplane.sqlserver.tenant;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;

import io.biplane.base.async.Promise;
import io.biplane.kernel.host.Transport;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sql.variable.SessionDefaults;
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

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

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

    private final ActorContext<TenantServerProtocol.Command> context;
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
            BooleanSupplier isRefusing) {
        this.isRefusing = isRefusing;
        this.context = context;
        this.setup = setup;
        this.state = state;
        this.kv = kv;
        this.sessionSetup = sessionSetup;
        this.keepAlive = new KeepAlive(setup.services().transport(), state);
        this.sessionUsers =
                new SessionUsers(state.tenant(), sessionSetup.kv().leases(), state.users());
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
    }

    /** Opens a session for a client that can prove its user, or says what proves one. */
    void take(ConnectProtocol.ToServer request) {
        if (isTurnedAway(request)) {
            return;
        }
        switch (request) {
            case ConnectProtocol.Connect connect ->
                afterRead(connect, verifier(connect.user()), verifier -> admit(connect, verifier));
            case ConnectProtocol.Identify(var _, String user, boolean isLocal, var replyTo) ->
                withUsers(request, users -> replyTo.tell(asked(users, user, isLocal)));
            case ConnectProtocol.Admit admit -> admitProven(admit);
        }
    }

    /** Goes on with what was read, or refuses. Until then {@link #reset} refuses the request. */
    private <T> void afterRead(
            ConnectProtocol.ToServer request, Promise<T> read, Consumer<? super T> next) {
        pending.add(request);
        read.onComplete(outcome -> {
            pending.remove(request);
            switch (outcome) {
                case Promise.Success<T>(T value) -> next.accept(value);
                case Promise.Failure<T>(var error) ->
                    refuse(request, SqlError.from(error).code(), error.message());
            }
        });
    }

    /** Goes on with the users as they are now; refuses if they cannot be read. */
    private void withUsers(
            ConnectProtocol.ToServer request, Consumer<Map<String, UserRecord>> next) {
        afterRead(request, UserDirectory.refresh(state, kv), next);
    }

    /**
     * A client may take its time over its proof. Meanwhile its user may have gone, and the name
     * that it asked for may lead to another virtual cluster.
     */
    private void admitProven(ConnectProtocol.Admit admit) {
        Predicate<Map<String, UserRecord>> holds = users ->
                asked(users, admit.connect().user(), admit.isLocal()).equals(admit.proven());
        if (holds.test(state.users().directory())) {
            open(admit, state.users().directory());
            return;
        }
        // A server that has started since may not know its users yet.
        withUsers(admit, users -> {
            if (holds.test(users)) {
                open(admit, users);
            } else {
                refuseUnproven(admit.connect());
            }
        });
    }

    private static void refuseUnproven(ConnectProtocol.Connect connect) {
        refuse(connect, "28P01", "password authentication failed for user " + connect.user());
    }

    private ConnectProtocol.Identified asked(
            Map<String, UserRecord> users, String name, boolean isLocal) {
        String asked = AuthenticationRules.verifier(
                        state.settings(), users, name, isLocal, setup.services().wallNanos())
                .orElseGet(() -> nobody(name));
        return new ConnectProtocol.Identified(state.tenant(), asked);
    }

    /**
     * What a user that does not exist is asked to prove, so that nobody learns who exists. Source:
     * {@code mock_scram_secret} of PostgreSQL.
     */
    private String nobody(String user) {
        return ScramVerifier.ofNobody(state.name() + "/" + user).toString();
    }

    /** What proves the user; empty when there is no such user. Read once, then cached. */
    private Promise<Optional<String>> verifier(String user) {
        Optional<Optional<String>> known =
                CACHES_USERS.in(state.settings()) ? state.users().find(user) : Optional.empty();
        if (known.isPresent()) {
            return Promise.ready(known.get());
        }
        setup.services().emit(new SqlServerChange.UserCacheMissed(state.name()));
        return state.users().load(kv, user);
    }

    private void admit(ConnectProtocol.Connect connect, Optional<String> verifier) {
        boolean isProven = verifier.isPresent()
                && (verifier.get().isEmpty()
                        || ScramVerifier.parse(verifier.get())
                                .filter(known -> known.matches(connect.password()))
                                .isPresent());
        if (!isProven) {
            refuseUnproven(connect);
            return;
        }
        if (!connect.password().isEmpty()) {
            setup.services().charge(setup.costs().login().passwordNanos());
        }
        if (state.users().mayHaveDefaults(connect.user())) {
            withUsers(connect, users -> {
                UserRecord user = users.get(connect.user());
                if (user == null || user.options().allowsLogin(setup.services().wallNanos())) {
                    open(connect, users);
                } else {
                    refuseUnproven(connect);
                }
            });
        } else {
            open(connect, new TreeMap<>());
        }
    }

    private boolean isTurnedAway(ConnectProtocol.ToServer request) {
        boolean isDraining = isRefusing.getAsBoolean();
        if (isDraining) {
            request.replyTo().tell(ConnectProtocol.Refused.DRAINING);
        }
        return isDraining;
    }

    private void open(ConnectProtocol.Admit admit, Map<String, UserRecord> users) {
        open(admit.connect(), users, transport -> transport.probe(admit.clientHost()));
    }

    private void open(ConnectProtocol.Connect connect, Map<String, UserRecord> users) {
        open(connect, users, transport -> transport.probe(connect.events()));
    }

    /** @param users empty if the login has not read them */
    private void open(
            ConnectProtocol.Connect connect,
            Map<String, UserRecord> users,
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
        Optional<UserRecord> user = Optional.ofNullable(users.get(connect.user()));
        long id = ++lastId;
        SessionActivity activity = new SessionActivity(
                setup.services(), setup.node(), id, connect.user(), connect.clientName());
        activities.put(id, activity);
        SessionActor.Client client = new SessionActor.Client(
                connect.clientName(),
                connect.user(),
                user.map(UserRecord::defaults).orElse(SessionDefaults.NONE),
                sessionUsers.opened(id, connect.user(), user.map(UserRecord::id)),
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
