package io.biplane.sql.session;

import io.biplane.base.async.Promise;
import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.codec.PlanCodec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.generic.GenericPlan;
import io.biplane.sql.generic.GenericStatement;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.Planner;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.typing.Parameters;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Where a session's plans come from: the server's cache, or binder and planner. Stateless. */
final class PlanSource {
    /**
     * A statement to be planned.
     *
     * @param sql what the plan is kept under
     * @param path by which its names are resolved
     * @param declared types of its first placeholders
     * @param settings by which constants are read
     * @param described the columns that its client was told of when it was prepared; else none
     * @param sent the types that it was told of for the placeholders, and sends values of; else
     *     none
     */
    record Request(
            Statement.Plannable statement,
            String sql,
            SearchPath path,
            int placeholderCount,
            List<SqlType> declared,
            TextSettings settings,
            List<ResultColumn> described,
            List<SqlType> sent) {
        Request {
            // Constants of other sessions may mean something else.
            sql = settings.equals(TextSettings.DEFAULT) ? sql : settings + " " + sql;
        }

        /**
         * Whether a plan takes the kinds of values that come. A table may have been made anew, and
         * a date is no timestamp though both are numbers.
         */
        boolean isSentFor(CompiledPlan compiled) {
            List<SqlType> taken = compiled.plan().parameterTypes();
            boolean isSame = sent.size() == taken.size();
            for (int i = 0; isSame && i < sent.size(); i++) {
                isSame = sent.get(i).kind().equals(taken.get(i).kind());
            }
            return isSame;
        }

        /** The same with all placeholders declared as their values come. */
        Request asSent() {
            List<SqlType> kinds =
                    sent.stream().map(type -> SqlType.of(type.kind())).toList();
            return new Request(
                    statement, sql, path, placeholderCount, kinds, settings, described, List.of());
        }
    }

    private final TenantSql server;
    private final KvConnection connection;
    private final StatementBounds bounds;

    private final Authorizer authorizer;

    PlanSource(
            TenantSql server,
            KvConnection connection,
            StatementBounds bounds,
            Authorizer authorizer) {
        this.authorizer = authorizer;
        this.server = server;
        this.connection = connection;
        this.bounds = bounds;
    }

    Authorizer authorizer() {
        return authorizer;
    }

    /** The catalog for statements outside a changed transaction. */
    Promise<CatalogSnapshot> catalog(WorkCounters work) {
        return bounds.cancellation().orCancelled(server.catalogCache().current(connection, work));
    }

    /** The catalog as it is now, for statements that ask what there is. */
    Promise<CatalogSnapshot> newestCatalog(
            Optional<CatalogSnapshot> changedCatalog, WorkCounters work) {
        return changedCatalog.isPresent()
                ? Promise.ready(changedCatalog.get())
                : bounds.cancellation().orCancelled(server.catalogCache().newest(connection, work));
    }

    /**
     * The plan of {@code request}; fails with 42501 unless the session's user may run it now.
     *
     * @param changedCatalog the catalog of a transaction that has changed it; its plans are not
     *     shared
     */
    Promise<CompiledPlan> plan(
            Request request, Optional<CatalogSnapshot> changedCatalog, WorkCounters work) {
        Promise<CompiledPlan> planned = unchecked(request, changedCatalog, work);
        return authorizer.isRoot() || (changedCatalog.isEmpty() && isAllowedAtOnce(planned))
                ? planned
                : planned.flatMap(compiled -> compiled.uses().isEmpty()
                        ? Promise.ready(compiled)
                        : catalog(work)
                                .flatMap(latest -> authorizer.check(
                                        changedCatalog.orElse(latest), latest, compiled)));
    }

    /**
     * Plans within the open transaction, if there is one. A table that has changed since the
     * transaction first used it keeps its leased version.
     *
     * @param planner plans by a given catalog, or by the server's
     */
    Promise<CompiledPlan> within(
            TransactionScope transaction,
            Function<Optional<CatalogSnapshot>, Promise<CompiledPlan>> planner) {
        UsedTables used = transaction.usedTables();
        if (transaction.changedCatalog().isPresent() || used.isEmpty()) {
            return planner.apply(transaction.changedCatalog());
        }
        return Promise.of(() -> planner.apply(Optional.empty()))
                .then(compiled -> check(!used.conflictsWith(compiled.plan().tables())))
                .recover(SqlError.class, error -> {
                    CatalogSnapshot newest = server.catalogCache().newestKnown();
                    Optional<CatalogSnapshot> leased = used.leasedCatalog(newest);
                    return leased.isEmpty()
                            ? Promise.failed(error)
                            : planner.apply(leased)
                                    .then(compiled -> check(used.areUsedOrCurrent(
                                            compiled.plan().tables(), newest)));
                });
    }

    private static void check(boolean isAsKnown) {
        if (!isAsKnown) {
            throw TransactionScope.restart(TransactionScope.SCHEMA_CHANGED).toException();
        }
    }

    /** A plan that is there at once was made from the leased copy of the catalog. */
    private boolean isAllowedAtOnce(Promise<CompiledPlan> planned) {
        Optional<CatalogSnapshot> leased = server.catalogCache().cached();
        return leased.isPresent()
                && planned.isComplete()
                && planned.outcome() instanceof Promise.Success<CompiledPlan> cached
                && authorizer.allowsAtOnce(cached.value().uses(), leased.get());
    }

    /**
     * Returns {@code catalog}, which resolves the statement's names, if the user may run it now.
     */
    Promise<CatalogSnapshot> authorized(
            RangeStatement statement, CatalogSnapshot catalog, WorkCounters work) {
        return authorizer.isRoot()
                ? Promise.ready(catalog)
                : catalog(work)
                        .flatMap(latest -> authorizer.check(catalog, latest, statement))
                        .map(allowed -> catalog);
    }

    /**
     * A plan that takes the values as they are sent. It must not be run: no privilege is checked.
     */
    Promise<CompiledPlan> unchecked(
            Request request, Optional<CatalogSnapshot> changedCatalog, WorkCounters work) {
        Promise<CompiledPlan> planned = inferring(request, changedCatalog, work);
        // A cached plan that fits is the rule, and whoever asks is quicker with a promise that is
        // complete.
        if (request.sent().isEmpty()
                || planned.isComplete()
                        && planned.outcome() instanceof Promise.Success<CompiledPlan> cached
                        && request.isSentFor(cached.value())) {
            return planned;
        }
        return planned.flatMap(compiled -> request.isSentFor(compiled)
                ? Promise.ready(compiled)
                : inferring(request.asSent(), changedCatalog, work));
    }

    /** The plan, with the types of undeclared placeholders as the catalog has them now. */
    private Promise<CompiledPlan> inferring(
            Request request, Optional<CatalogSnapshot> changedCatalog, WorkCounters work) {
        if (changedCatalog.isPresent()) {
            return Promise.ready(make(request, changedCatalog.get(), work));
        }
        if (Buggify.at(BuggifyPoint.SQL_CATALOG_FORGOTTEN)) {
            server.catalogCache().invalidate();
        }
        Optional<CatalogSnapshot> cached = server.catalogCache().leased();
        if (cached.isEmpty()) {
            return catalog(work).map(catalog -> shared(request, catalog, work));
        }
        try {
            return Promise.ready(shared(request, cached.get(), work));
        } catch (SqlException failure) {
            if (!mayBeStale(failure.error())) {
                throw failure;
            }
            server.catalogCache().invalidate();
            return catalog(work).map(catalog -> shared(request, catalog, work));
        }
    }

    /** A name we do not know may have been created elsewhere since the catalog was read. */
    static boolean mayBeStale(SqlError error) {
        return error.state() == SqlState.UNDEFINED_TABLE
                || error.state() == SqlState.INVALID_CATALOG_NAME
                || error.state() == SqlState.INVALID_SCHEMA_NAME
                || error.state() == SqlState.UNDEFINED_COLUMN
                || error.state() == SqlState.UNDEFINED_OBJECT;
    }

    /** What a plan's names depend on: the database, and the schemas of the path that exist. */
    private static String scope(Request request, CatalogSnapshot catalog) {
        SearchPath path = request.path();
        return !catalog.hasSchemas() && path.isPlain()
                ? path.database()
                : path.database() + '\0' + String.join("\0", TableNames.existing(catalog, path));
    }

    private CompiledPlan shared(Request request, CatalogSnapshot catalog, WorkCounters work) {
        String scope = scope(request, catalog);
        Optional<CompiledPlan> known =
                server.planCache().plan(request.sql(), scope, request.declared(), catalog);
        if (known.isPresent()) {
            work.addPlanCacheHit();
            return known.get();
        }
        work.addPlanCacheMiss();
        Optional<PlanCache.Generic> generic = request.declared().isEmpty()
                ? server.planCache().generic(request.sql())
                : Optional.empty();
        CompiledPlan plan = generic.isPresent()
                ? ofGeneric(generic.get(), request, catalog, work)
                : make(request, catalog, work);
        server.planCache().put(request.sql(), scope, request.declared(), plan);
        return plan;
    }

    /** What {@link #make} would give, by the plan of another text where that will do. */
    private CompiledPlan ofGeneric(
            PlanCache.Generic generic,
            Request request,
            CatalogSnapshot catalog,
            WorkCounters work) {
        Optional<CompiledPlan> known = generic.plan()
                .filter(plan -> generic.database().equals(scope(request, catalog))
                        && PlanCache.fits(plan, catalog));
        if (known.isPresent() && generic.isForAll()) {
            work.addNodesPlanned(known.get().plan().nodeCount());
            return known.get().with(generic.statement().values(request.sql()));
        }
        CompiledPlan made = make(request, catalog, work);
        if (known.isEmpty()) {
            server.planCache().put(request.sql(), generalized(generic, request, made, catalog));
        }
        return made;
    }

    /** {@code generic} with a plan for all its texts, or with {@code made} if that is none. */
    private PlanCache.Generic generalized(
            PlanCache.Generic generic,
            Request request,
            CompiledPlan made,
            CatalogSnapshot catalog) {
        GenericStatement statement = generic.statement();
        if (GenericPlan.mayBeForAll(made.plan())) {
            Request open = new Request(
                    statement.parameterized(),
                    request.sql(),
                    request.path(),
                    statement.types().size(),
                    statement.types(),
                    request.settings(),
                    List.of(),
                    List.of());
            CompiledPlan plan = make(open, catalog, new WorkCounters());
            if (GenericPlan.isForAll(plan.plan(), made.plan(), statement.values(request.sql()))) {
                return new PlanCache.Generic(
                        statement,
                        Optional.of(plan.withoutParameters()),
                        true,
                        scope(request, catalog));
            }
        }
        return new PlanCache.Generic(statement, Optional.of(made), false, scope(request, catalog));
    }

    private CompiledPlan make(Request request, CatalogSnapshot catalog, WorkCounters work) {
        Binder.Result bound = Binder.bind(
                request.statement(),
                catalog,
                request.path(),
                new Parameters(request.placeholderCount(), request.declared(), request.settings()));
        PhysicalPlan plan = Planner.plan(bound, server.tenantPrefix());
        work.addNodesPlanned(plan.nodeCount());
        return CompiledPlan.of(
                server.environment().isCheckingPlans()
                        ? PlanCodec.statement(PlanCodec.encode(plan), server.tenantPrefix())
                        : plan,
                bound.statement(),
                TableUse.of(request.statement(), bound),
                bound.objects(),
                Restrictions.of(request, bound.statement(), bound.named()));
    }

    /**
     * A table may have been made anew since a statement was prepared, and the client reads rows by
     * what it was told then. Source: PostgreSQL 15, {@code RevalidateCachedQuery}.
     */
    static void checkColumns(List<ResultColumn> described, List<ResultColumn> planned) {
        if (described.isEmpty() || described == planned) {
            return;
        }
        boolean isSame = described.size() == planned.size();
        for (int i = 0; isSame && i < planned.size(); i++) {
            isSame = described.get(i).name().equals(planned.get(i).name())
                    && described
                            .get(i)
                            .type()
                            .kind()
                            .equals(planned.get(i).type().kind());
        }
        if (!isSame) {
            throw SqlError.RESULT_TYPE_CHANGED.toException();
        }
    }
}
