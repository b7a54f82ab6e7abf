package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.SequenceState;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.ddl.SequenceRows;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvSavepoint;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.privilege.ObjectPrivilege;
import io.biplane.sql.privilege.Principal;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The calls of sequence functions in one statement.
 *
 * <p>An expression cannot wait. A call that lacks something ends the execution, whose writes are
 * undone. The statement then fetches it and executes again, and earlier calls get their earlier
 * results. Each reservation quadruples the statement's values, so the work stays linear. At the
 * end, unused values go back unless another caller has changed the sequence since.
 */
@NullMarked
final class SequenceCalls {
    /** Where the statement runs. */
    record Place(
            KvTransaction kv,
            PhysicalPlan plan,
            Optional<CatalogSnapshot> ownCatalog,
            boolean isReadOnly) {}

    /** The values that follow the statement's start or one of its {@code setval} calls. */
    private static final class Stretch {
        /** The arguments of that call. */
        final Optional<SequenceState> set;

        final List<Long> values = new ArrayList<>();
        boolean isStored;
        Optional<SequenceRows.Reserved> latest = Optional.empty();

        Stretch(Optional<SequenceState> set) {
            this.set = set;
            this.isStored = set.isEmpty();
        }

        SequenceState applyTo(SequenceState stored) {
            return isStored
                    ? stored
                    : stored.then(set.orElseThrow().last(), set.orElseThrow().isCalled());
        }
    }

    /** One sequence, and how far the present execution has come in it. */
    private static final class Track {
        final StoredTable sequence;
        final List<Stretch> stretches = new ArrayList<>(List.of(new Stretch(Optional.empty())));
        int stretch;
        int used;

        Track(StoredTable sequence) {
            this.sequence = sequence;
        }

        Stretch current() {
            return stretches.get(stretch);
        }

        void forgetLater() {
            stretches.subList(stretch + 1, stretches.size()).clear();
        }
    }

    private final TenantSql server;
    private final SessionContext view;
    private final PlanSource plans;
    private final SequenceWrites writes;
    private final WorkCounters work;
    private final SessionSequences.Latest atStart;
    private final TreeMap<Long, Track> tracks = new TreeMap<>();
    private final TreeMap<String, TableDescriptor> resolved = new TreeMap<>();
    private Optional<Place> place = Optional.empty();
    private Optional<CatalogSnapshot> newestCatalog = Optional.empty();
    private boolean hasNewestUser;
    private Optional<SessionSequences.Latest> latest = Optional.empty();

    /** What the call that has ended the execution needs. */
    private Optional<Supplier<Promise<?>>> lacking = Optional.empty();

    SequenceCalls(
            TenantSql server,
            SessionContext view,
            PlanSource plans,
            SequenceWrites writes,
            WorkCounters work) {
        this.server = server;
        this.view = view;
        this.plans = plans;
        this.writes = writes;
        this.work = work;
        this.atStart = view.sequences().latest();
    }

    /** Runs one try of the statement. A later try reuses the values, which no client has seen. */
    <T> Promise<T> run(Place where, Supplier<Promise<T>> execution) {
        place = Optional.of(where);
        // The failed try's buffered changes are undone.
        tracks.values().removeIf(track -> SequenceWrites.isBufferedBy(where.kv(), track.sequence));

        return execute(execution)
                .recover(
                        SqlError.class,
                        error -> finish().recover(SqlError.class, other -> Promise.done())
                                .flatMap(done -> Promise.failed(error)))
                .flatMap(result -> finish().map(done -> result));
    }

    private <T> Promise<T> execute(Supplier<Promise<T>> execution) {
        latest = Optional.empty();
        for (Track track : tracks.values()) {
            track.stretch = 0;
            track.used = 0;
        }
        KvSavepoint start = place.orElseThrow().kv().savepoint();
        return Promise.of(execution)
                .then(result -> start.release())
                .recover(SqlError.class, error -> {
                    Optional<Supplier<Promise<?>>> fetch =
                            lacking.filter(any -> !writes.isAbandoned());
                    lacking = Optional.empty();
                    fetch.ifPresent(any -> start.rollBack());
                    start.release();
                    return fetch.isEmpty()
                            ? Promise.failed(error)
                            : fetch.get().get().flatMap(done -> {
                                if (writes.isAbandoned()) {
                                    throw SqlSession.CLOSED.toException();
                                }
                                return execute(execution);
                            });
                });
    }

    private SqlException lacks(Supplier<Promise<?>> fetch) {
        lacking = Optional.of(fetch);
        return new SqlException(SqlState.QUERY_CANCELED, "the statement waits for a sequence");
    }

    /** Stores the last {@code setval} of each sequence, and gives unused values back. */
    private Promise<Unit> finish() {
        if (latest.isEmpty() || writes.isAbandoned()) {
            return Promise.done();
        }
        view.sequences().remember(latest.get());
        latest = Optional.empty();
        return Async.each(List.copyOf(tracks.values()), this::finish);
    }

    private Promise<?> finish(Track track) {
        Stretch stretch = track.current();
        KvTransaction kv = place.orElseThrow().kv();
        if (!stretch.isStored) {
            return writes.change(kv, track.sequence, stretch::applyTo)
                    .then(state -> stretch.isStored = true);
        }
        int unused = stretch.values.size() - track.used;
        Optional<SequenceRows.Reserved> reserved =
                stretch.latest.filter(last -> unused < last.values().size());
        if (unused == 0 || reserved.isEmpty()) {
            return Promise.done();
        }
        stretch.values.subList(track.used, stretch.values.size()).clear();
        stretch.latest = Optional.empty();
        long last = stretch.values.get(track.used - 1);
        return writes.change(
                kv,
                track.sequence,
                stored -> stored.equals(reserved.get().state()) ? stored.then(last, true) : stored);
    }

    void abandon() {
        writes.abandon();
    }

    Object call(String function, Object[] arguments) {
        if (function.equals("lastval")) {
            return Optional.ofNullable(latest().values.get(latest().lastId))
                    .orElseThrow(() -> undefinedYet("lastval"));
        }
        TableDescriptor sequence = sequence((String) arguments[0]);
        if (function.equals("currval")) {
            require(sequence, ObjectPrivilege.USAGE, ObjectPrivilege.SELECT);
            return Optional.ofNullable(latest().values.get(sequence.id()))
                    .orElseThrow(
                            () -> undefinedYet("currval of sequence \"" + sequence.name() + "\""));
        }
        if (place.orElseThrow().isReadOnly()) {
            throw new SqlException(
                    SqlState.READ_ONLY_TRANSACTION,
                    "cannot execute " + function + "() in a read-only transaction");
        }
        return function.equals("nextval")
                ? next(sequence)
                : set(
                        sequence,
                        (Long) arguments[1],
                        arguments.length < 3 || (Boolean) arguments[2]);
    }

    private static SqlException undefinedYet(String what) {
        return new SqlException(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                what + " is not yet defined in this session");
    }

    private SessionSequences.Latest latest() {
        if (latest.isEmpty()) {
            latest = Optional.of(atStart.copy());
        }
        return latest.get();
    }

    private Track track(TableDescriptor sequence) {
        return tracks.computeIfAbsent(
                sequence.id(), id -> new Track(new StoredTable(server.tenantPrefix(), sequence)));
    }

    private long next(TableDescriptor sequence) {
        PhysicalPlan plan = place.orElseThrow().plan();
        SequenceDefinition definition = sequence.info().sequence().orElseThrow();
        // Whoever may write a table may use the sequences of its columns.
        if (!plan.isWrite()
                || plan.tables().stream().noneMatch(table -> definition.isOwnedBy(table.id()))) {
            require(sequence, ObjectPrivilege.USAGE, ObjectPrivilege.UPDATE);
        }
        Track track = track(sequence);
        Stretch stretch = track.current();
        if (track.used == stretch.values.size()) {
            track.forgetLater();
            int count = stretch.values.isEmpty() ? expectedRows(plan) : 3 * stretch.values.size();
            throw lacks(() -> writes.reserve(
                            place.orElseThrow().kv(), track.sequence, stretch::applyTo, count)
                    .then(reserved -> {
                        stretch.isStored = true;
                        stretch.values.addAll(reserved.values());
                        stretch.latest = Optional.of(reserved);
                    }));
        }
        long value = stretch.values.get(track.used++);
        latest().values.put(sequence.id(), value);
        latest().lastId = sequence.id();
        return value;
    }

    private static int expectedRows(PhysicalPlan plan) {
        return plan.action() instanceof PhysicalPlan.Change change
                        && change.source() instanceof PlanNode.Values values
                ? Math.max(1, values.rows().size())
                : 1;
    }

    private long set(TableDescriptor sequence, long value, boolean isCalled) {
        require(sequence, ObjectPrivilege.UPDATE);
        SequenceDefinition definition = sequence.info().sequence().orElseThrow();
        if (value < definition.min() || value > definition.max()) {
            throw new SqlException(
                    SqlState.NUMERIC_OUT_OF_RANGE,
                    "setval: value " + value + " is out of bounds for sequence \"" + sequence.name()
                            + "\" (" + definition.min() + ".." + definition.max() + ")");
        }
        Track track = track(sequence);
        Optional<SequenceState> set = Optional.of(new SequenceState(value, isCalled, 0));
        if (track.stretch + 1 == track.stretches.size()
                || !track.stretches.get(track.stretch + 1).set.equals(set)) {
            track.forgetLater();
            track.stretches.add(new Stretch(set));
        }
        track.stretch++;
        track.used = 0;
        SessionSequences.Latest known = latest();
        if (isCalled) {
            known.values.put(sequence.id(), value);
        }
        return value;
    }

    private Optional<CatalogSnapshot> catalog() {
        return place.orElseThrow()
                .ownCatalog()
                .or(() -> newestCatalog)
                .or(server.catalogCache()::leased);
    }

    private TableDescriptor sequence(String name) {
        TableDescriptor known = resolved.get(name);
        if (known != null) {
            return known;
        }
        Query.TableName parts = new Query.TableName(SearchPath.identifiers(name), 0);
        boolean isNewest =
                place.orElseThrow().ownCatalog().isPresent() || newestCatalog.isPresent();
        Optional<TableDescriptor> found = isNewest
                ? catalog().map(all -> TableNames.resolve(all, view.path(), parts))
                : catalog().flatMap(all -> TableNames.findIfKnown(all, view.path(), parts));
        TableDescriptor sequence = found.orElseThrow(() -> lacks(this::readCatalog));
        resolved.put(name, TableNames.ofType(sequence, ObjectType.SEQUENCE, parts));
        return sequence;
    }

    private Promise<?> readCatalog() {
        return plans.newestCatalog(Optional.empty(), work)
                .then(all -> newestCatalog = Optional.of(all));
    }

    private void require(TableDescriptor sequence, ObjectPrivilege... anyOf) {
        Authorizer authorizer = plans.authorizer();
        if (authorizer.isRoot()) {
            return;
        }
        CatalogSnapshot catalog = catalog().orElseThrow(() -> lacks(this::readCatalog));
        Optional<Principal> user = authorizer.cachedUser();
        if (!hasNewestUser
                && user.filter(known -> authorizer.rules(known, catalog).allows(sequence, anyOf))
                        .isEmpty()) {
            throw lacks(() -> authorizer.users().then(users -> hasNewestUser = true));
        }
        authorizer
                .rules(user.orElseThrow(() -> Principal.unknown(view.user())), catalog)
                .require(sequence, anyOf);
    }
}
