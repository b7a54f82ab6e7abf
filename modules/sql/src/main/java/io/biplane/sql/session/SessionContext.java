package io.biplane.sql.session;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.random.SimRandom;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.pgcatalog.SessionFacts;
import io.biplane.sql.pgcatalog.SqlRole;
import io.biplane.sql.pgcatalog.SystemCatalog;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Evaluators;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.SequenceFunctions;
import io.biplane.sql.scalar.SessionInfo;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.style.CatalogNames;
import io.biplane.sql.types.style.TextStyle;
import io.biplane.sql.variable.SessionVariables;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One session as its own statements see it. State: the system catalogs over the newest snapshot
 * that a statement has asked for; absent before the first.
 */
final class SessionContext implements SessionInfo, SessionFacts, CatalogNames {
    /** Longer than any run, and short enough to be added to a time. */
    private static final long SLEEP_NANOS_MAX = Long.MAX_VALUE / 8;

    private final TenantSql server;
    private final SessionVariables variables;
    private final SettingStatements settings;
    private final PreparedStatements prepared;
    private final Cursors cursors = new Cursors();
    private final long backendId;
    private Optional<SystemCatalog> catalog = Optional.empty();
    private long statementStartMicros;
    private final SessionSequences sequences = new SessionSequences();

    /** The value of {@code search_path} from which {@link #path} was parsed. */
    private String pathText = "";

    private String pathUser = "";
    private SearchPath path = SearchPath.of("");

    /** What the running plan has asked for by {@code pg_sleep}. */
    private long sleepNanos;

    /** The transaction in which the present statement runs a plan. */
    private Optional<KvTransaction> running = Optional.empty();

    /**
     * The rows that the running statement has read from the cluster, by the id of their system
     * table.
     */
    private final TreeMap<Long, List<Object[]>> fetched = new TreeMap<>();

    /** Of the running statement, once it is known which tables it uses. */
    private RegionFunctions regions = new RegionFunctions(CatalogSnapshot.INITIAL, List.of());

    SessionContext(
            TenantSql server,
            SessionVariables variables,
            SettingStatements settings,
            PreparedStatements prepared) {
        this.server = server;
        this.prepared = prepared;
        this.variables = variables;
        this.settings = settings;
        this.backendId = server.nextBackendId();
    }

    @Override
    public SearchPath path() {
        String text = variables.searchPath();
        if (!text.equals(pathText)
                || !user().equals(pathUser)
                || !variables.database().equals(path.database())) {
            pathText = text;
            pathUser = user();
            path = SearchPath.parse(variables.database(), text, user());
        }
        return path;
    }

    SessionSequences sequences() {
        return sequences;
    }

    SettingStatements settings() {
        return settings;
    }

    Cursors cursors() {
        return cursors;
    }

    @Override
    public List<Cursor> openCursors() {
        return cursors.described();
    }

    SessionVariables sessionVariables() {
        return variables;
    }

    /** Reads the clock for the statement that begins. */
    void beginStatement() {
        statementStartMicros = nowMicros();
        fetched.clear();
        sequences.begin();
        running = Optional.empty();
    }

    @Override
    public boolean checksRandomUuids() {
        return server.environment().checksRandomUuids();
    }

    @Override
    public Optional<String> gatewayRegion() {
        return RegionFunctions.region(variables.value("locality"));
    }

    /** @param own the catalog, if the statement's transaction has read it */
    void worksOn(List<TableDescriptor> tables, Optional<CatalogSnapshot> own) {
        regions = new RegionFunctions(own.orElse(server.catalogCache().lastLoaded()), tables);
    }

    /** The statement runs a plan in this transaction. */
    void runsIn(KvTransaction transaction) {
        running = Optional.of(transaction);
        sleepNanos = 0;
    }

    @Override
    public SimRandom random() {
        return server.environment().random();
    }

    @Override
    public void sleep(long nanos) {
        sleepNanos = Math.min(SLEEP_NANOS_MAX, sleepNanos + Math.min(SLEEP_NANOS_MAX, nanos));
    }

    long sleepNanos() {
        return sleepNanos;
    }

    @Override
    public long statementStartMicros() {
        return statementStartMicros;
    }

    /** From now on {@code snapshot} is what there is. */
    void use(CatalogSnapshot snapshot) {
        if (catalog.filter(known -> known.snapshot() == snapshot).isEmpty()) {
            catalog = Optional.of(new SystemCatalog(this, snapshot));
        }
    }

    /** The value of an expression that names no column. */
    Object evaluate(Scalar scalar) {
        EvalContext context = new EvalContext(
                new Object[0],
                nowMicros() - TimestampText.EPOCH_MICROS,
                server.environment()::uniqueRowId,
                Evaluators.create(),
                this);
        return Evaluator.of(scalar).evaluate(new Object[0], context);
    }

    /** The running statement has read the rows of a system table from the cluster. */
    void use(TableDescriptor table, List<Object[]> rows) {
        fetched.put(table.id(), CatalogTables.withTableOid(table, rows));
    }

    /** The system catalogs of the current database. */
    private SystemCatalog catalog() {
        if (catalog.isEmpty()) {
            use(server.catalogCache().cached().orElse(CatalogSnapshot.INITIAL));
        }
        return catalog.orElseThrow().in(variables.database());
    }

    @Override
    public TextStyle style() {
        return new TextStyle(variables.textSettings(), this);
    }

    @Override
    public Object call(String function, Object[] arguments) {
        if (function.equals("cluster_logical_timestamp")) {
            return SystemTime.decimal(
                    running.map(KvTransaction::fixReadTime).orElseGet(server.environment()::now));
        }
        if (function.equals("follower_read_timestamp")) {
            return statementStartMicros
                    - server.environment().followerReadLagMicros()
                    - TimestampText.EPOCH_MICROS;
        }
        if (function.equals("gateway_region")) {
            return RegionFunctions.gatewayRegion(variables.value("locality"));
        }
        if (function.equals("default_to_database_primary_region")) {
            return regions.defaultToPrimary((String) arguments[0], variables.database());
        }
        return SequenceFunctions.NAMES.contains(function)
                ? sequences.call(function, arguments)
                : catalog().call(function, arguments);
    }

    @Override
    public List<Object[]> rows(TableDescriptor table) {
        List<Object[]> read = fetched.get(table.id());
        if (read != null) {
            return read;
        }
        SystemCatalog current = catalog();
        if (table.databaseId() == TableDescriptor.NO_DATABASE) {
            return current.rows(table);
        }
        // The database may have been dropped since the statement was planned.
        DatabaseDescriptor database = current.snapshot()
                .database(table.databaseId())
                .orElseThrow(() -> TransactionScope.restart(TransactionScope.SCHEMA_CHANGED)
                        .toException());
        return current.in(database.name()).rows(table);
    }

    @Override
    public long oid(String type, String name) {
        return catalog().oid(type, name);
    }

    @Override
    public String name(String type, long oid) {
        return catalog().name(type, oid);
    }

    @Override
    public String user() {
        return variables.user();
    }

    @Override
    public List<Variable> variables() {
        return variables.described();
    }

    @Override
    public String variable(String name) {
        return variables.value(name);
    }

    @Override
    public void setVariable(String name, String value, boolean isLocal) {
        settings.setAmidStatement(new Name(name, 0), value, isLocal);
    }

    /** Where nobody knows more: the two that every virtual cluster has, and who asks. */
    @Override
    public List<SqlRole> roles() {
        List<SqlRole> known = server.environment().roles();
        if (!known.isEmpty()) {
            return known;
        }
        List<SqlRole> roles = new ArrayList<>();
        roles.add(new SqlRole("admin", true, false, List.of()));
        if (!user().equals("root")) {
            roles.add(new SqlRole(user(), false, true, List.of()));
        }
        roles.add(new SqlRole("root", true, true, List.of("admin")));
        roles.sort(Comparator.comparing(SqlRole::name));
        return roles;
    }

    @Override
    public long backendId() {
        return backendId;
    }

    @Override
    public List<Prepared> preparedStatements() {
        return prepared.described();
    }

    @Override
    public long nowMicros() {
        return server.environment().nowMicros();
    }

    @Override
    public String version() {
        // Hibernate and Flyway choose their dialect by the first word.
        return "CockroachDB CCL " + release() + " (simulated by Biplane)";
    }

    @Override
    public long clockMicros(long otherwise) {
        return nowMicros() - TimestampText.EPOCH_MICROS;
    }

    @Override
    public String release() {
        ClusterVersion release = server.environment().release();
        return "v" + release.year() + "." + release.release() + ".0";
    }
}
