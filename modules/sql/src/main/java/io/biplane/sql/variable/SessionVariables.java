package io.biplane.sql.variable;

import io.biplane.sql.admin.TenantIdentity;
import io.biplane.sql.ast.Isolation;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.exec.TxnRules;
import io.biplane.sql.pgcatalog.SessionFacts;
import io.biplane.sql.plan.Distribution;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.types.style.TextSettings.IntervalForm;
import io.biplane.sql.types.style.TimeZones;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The settings of one session: the map of current values. What every statement asks for is kept
 * beside it, as it is used. Only what SET LOCAL has set ends with its transaction; a rollback does
 * not undo SET. Source: CockroachDB "SET {session variable}", known limitations.
 */
public final class SessionVariables {
    /**
     * Times a statement or batch runs again after a conflict. The default is no limit in practice.
     */
    public static final String AUTOMATIC_RETRIES = "automatic_retries_max";

    /** The limit for a statement in a READ COMMITTED transaction. */
    public static final String READ_COMMITTED_RETRIES = "max_retries_for_read_committed";

    /** How much of its results a batch holds back, so that it can run again. */
    public static final String RESULTS_BUFFER = "results_buffer_size";

    /** Whether the transaction at the time reads only; sessions keep it. */
    public static final String TRANSACTION_READ_ONLY = "transaction_read_only";

    /** The level of the open transaction, or else of the next one; sessions keep it. */
    public static final String TRANSACTION_ISOLATION = "transaction_isolation";

    /** Likewise, its priority. */
    public static final String TRANSACTION_PRIORITY = "transaction_priority";

    /** Whether statements in explicit transactions fail with 40001, to test a client's retries. */
    public static final String INJECT_RETRY_ERRORS = "inject_retry_errors_enabled";

    /** Whether another statement may run while a portal is suspended. */
    public static final String MULTIPLE_PORTALS = "multiple_active_portals_enabled";

    /** Whether a schema change first commits the open transaction. */
    public static final String AUTOCOMMIT_BEFORE_DDL = "autocommit_before_ddl";

    public static final String LOCKS_NEW_TABLES = "create_table_with_schema_locked";

    /** Whether several parts of one statement may change the same table. */
    public static final String MULTIPLE_MODIFICATIONS = "enable_multiple_modifications_of_table";

    /** Whether all of {@code crdb_internal} and {@code system} may be read. */
    public static final String UNSAFE_INTERNALS = "allow_unsafe_internals";

    /** The role that SET ROLE has chosen, or {@link #NO_ROLE}. */
    public static final String ROLE = "role";

    public static final String NO_ROLE = "none";

    /** Whether readers pass the writes of an explicit SERIALIZABLE transaction. */
    public static final String BUFFERED_WRITES = "kv_transaction_buffered_writes_enabled";

    /** Whether zone fields that regions generate may be set by hand, and overwritten. */
    public static final String OVERRIDE_ZONES = "override_multi_region_zone_config";

    /** The name of the current database. */
    public static final String DATABASE = "database";

    /** What every statement asks for, as it is used. */
    private record Used(
            String user,
            String database,
            String searchPath,
            Distribution.Mode distributionMode,
            boolean isReadOnly,
            boolean usesFollowerReads,
            long transactionTimeoutMillis,
            long workmemBytes,
            long resultsBufferBytes,
            long statementTimeoutMillis,
            long lockTimeoutMillis,
            Isolation isolation,
            TxnPriority priority,
            TextSettings text) {}

    /** What a SET LOCAL has set, or a later SET of the same variable. */
    private record Local(String key, String value) {}

    private static final SortedMap<String, Variable> KNOWN = known();

    /** What {@link TextSettings} are made of. */
    private static final List<String> TEXT =
            List.of("bytea_output", "datestyle", "extra_float_digits", "intervalstyle", "timezone");

    /** What the cluster's settings and the client have said when the session began. */
    private final TreeMap<String, String> defaults = new TreeMap<>();

    private final TreeMap<String, String> values = new TreeMap<>();
    private Used used;
    private boolean areWritesForbidden;
    private final TreeSet<String> absent = new TreeSet<>();
    /** Of the open transaction, oldest first. */
    private final List<Local> locals = new ArrayList<>();

    /** The session's values of the variables in {@link #locals}. */
    private final TreeMap<String, String> hidden = new TreeMap<>();

    public SessionVariables(TenantIdentity tenant, String user) {
        KNOWN.forEach((name, variable) -> values.put(name, variable.initialValue()));
        values.put("virtual_cluster_name", tenant.name());
        values.put("session_user", user);
        values.put("session_authorization", user);
        used = used(TextSettings.DEFAULT);
    }

    /**
     * Names, initial values, types and words. Sources: PostgreSQL 15 manual ch. 20; CockroachDB
     * "SET (session setting)". Those of PostgreSQL that change nothing here are taken because tools
     * set them at the beginning of each session.
     */
    private static SortedMap<String, Variable> known() {
        List<String> table = List.of(
                "allow_unsafe_internals|on|BOOLEAN",
                "application_name||TEXT",
                "automatic_retries_max|999999999|NUMBER",
                "autocommit_before_ddl|on|BOOLEAN",
                "bytea_output|hex|WORD|hex,escape",
                "check_function_bodies|on|BOOLEAN",
                "client_encoding|UTF8|ENCODING",
                "client_min_messages|notice|WORD|debug5,debug4,debug3,debug2,debug1,log,notice,warning,error",
                "copy_from_atomic_enabled|on|BOOLEAN",
                "crdb_version||READ_ONLY",
                "create_table_with_schema_locked|off|BOOLEAN",
                "database|defaultdb|TEXT",
                "datestyle|ISO, MDY|DATE_STYLE",
                "default_int_size|8|WORD|4,8",
                "default_table_access_method|heap|WORD|heap",
                "default_tablespace||TEXT",
                "default_transaction_isolation|serializable|ISOLATION",
                "default_transaction_priority|normal|WORD|low,normal,high",
                "default_transaction_read_only|off|BOOLEAN",
                "default_transaction_use_follower_reads|off|BOOLEAN",
                "distsql|auto|WORD|off,auto,on,always",
                "distsql_workmem|64 MiB|SIZE",
                "enable_multiple_modifications_of_table|off|BOOLEAN",
                "enable_durable_locking_for_serializable|off|BOOLEAN",
                "enable_implicit_fk_locking_for_serializable|off|BOOLEAN",
                "enable_shared_locking_for_serializable|off|BOOLEAN",
                "escape_string_warning|on|BOOLEAN",
                "extra_float_digits|1|NUMBER",
                "idle_in_session_timeout|0|DURATION",
                "idle_in_transaction_session_timeout|0|DURATION",
                "inject_retry_errors_enabled|off|BOOLEAN",
                "integer_datetimes|on|READ_ONLY",
                "intervalstyle|postgres|WORD|postgres,postgres_verbose,sql_standard,iso_8601",
                "is_superuser|on|READ_ONLY",
                "kv_transaction_buffered_writes_enabled|off|BOOLEAN",
                "locality||READ_ONLY",
                "lock_timeout|0|DURATION",
                "max_identifier_length|63|READ_ONLY",
                "max_index_keys|32|READ_ONLY",
                "max_retries_for_read_committed|10|NUMBER",
                "multiple_active_portals_enabled|off|BOOLEAN",
                "node_id||READ_ONLY",
                "override_multi_region_zone_config|off|BOOLEAN",
                "password_encryption|scram-sha-256|WORD|scram-sha-256",
                "results_buffer_size|512 KiB|SIZE",
                "role|none|ROLE",
                "row_security|off|BOOLEAN",
                "search_path|\"$user\", public|TEXT",
                "serial_normalization|rowid|WORD|rowid,unordered_rowid,virtual_sequence,sql_sequence,sql_sequence_cached,sql_sequence_cached_node",
                "server_encoding|UTF8|READ_ONLY",
                "server_version|13.0.0|READ_ONLY",
                "server_version_num|130000|READ_ONLY",
                "session_authorization||READ_ONLY",
                "session_id||READ_ONLY",
                "session_user||READ_ONLY",
                "sql_safe_updates|off|BOOLEAN",
                "standard_conforming_strings|on|WORD|on",
                "statement_timeout|0|DURATION",
                "synchronous_commit|on|WORD|on",
                "timezone|UTC|TIME_ZONE",
                "transaction_isolation|serializable|ISOLATION",
                "transaction_priority|normal|WORD|low,normal,high",
                "transaction_read_only|off|BOOLEAN",
                "transaction_timeout|0|DURATION",
                "transaction_status|NoTxn|READ_ONLY",
                "virtual_cluster_name||READ_ONLY",
                "xmloption|content|WORD|content,document");
        return Variable.parse(table);
    }

    /** The value of a known variable. */
    public String value(String name) {
        String value = values.get(name);
        return value == null ? value(new Name(name, 0)) : value;
    }

    public String value(Name name) {
        checkExists(name);
        String value = values.get(name.text().toLowerCase(Locale.ROOT));
        return value == null ? variable(name).initialValue() : value;
    }

    private Used used(TextSettings text) {
        Distribution.Mode mode =
                Distribution.Mode.valueOf(value("distsql").toUpperCase(Locale.ROOT));
        boolean usesFollowerReads = isOn("default_transaction_use_follower_reads");
        return new Used(
                value(value(ROLE).equals(NO_ROLE) ? "session_user" : ROLE),
                value(DATABASE),
                value("search_path"),
                // Other instances know how text is written as long as nobody has changed that.
                text == TextSettings.DEFAULT ? mode : Distribution.Mode.OFF,
                areWritesForbidden || usesFollowerReads || isOn("default_transaction_read_only"),
                usesFollowerReads,
                number("transaction_timeout"),
                Units.bytes(value("distsql_workmem")).orElseThrow(),
                Units.bytes(value(RESULTS_BUFFER)).orElseThrow(),
                number("statement_timeout"),
                number("lock_timeout"),
                Isolation.named(value("default_transaction_isolation")).orElseThrow(),
                TxnPriority.valueOf(value("default_transaction_priority").toUpperCase(Locale.ROOT)),
                text);
    }

    /** Sessions that set nothing of this load nothing for it. */
    private TextSettings text() {
        if (TEXT.stream().allMatch(name -> value(name).equals(KNOWN.get(name).initialValue()))) {
            return TextSettings.DEFAULT;
        }
        TextSettings text = new TextSettings(
                DateStyles.form(value("datestyle")),
                DateStyles.order(value("datestyle")),
                IntervalForm.valueOf(value("intervalstyle").toUpperCase(Locale.ROOT)),
                TimeZones.find(value("timezone")).orElseThrow(),
                Math.min(1, (int) number("extra_float_digits")),
                value("bytea_output").equals("escape"));
        return text.equals(TextSettings.DEFAULT) ? TextSettings.DEFAULT : text;
    }

    public boolean isOn(String name) {
        return value(name).equals("on");
    }

    public long number(String name) {
        return Long.parseLong(value(name));
    }

    /** The current user: the session's, or the role that it has set. */
    public String user() {
        return used.user();
    }

    /** The name of the current database, which may not exist. */
    public String database() {
        return used.database();
    }

    /** The text of {@code search_path}. */
    public String searchPath() {
        return used.searchPath();
    }

    /** What a statement may hold. */
    public long workmemBytes() {
        return used.workmemBytes();
    }

    /** How long a statement may run, 0 for ever. */
    public long statementTimeoutMillis() {
        return used.statementTimeoutMillis();
    }

    /** How long an explicit transaction may run, 0 for ever. */
    public long transactionTimeoutMillis() {
        return used.transactionTimeoutMillis();
    }

    /** Whether transactions that name no time read at {@code follower_read_timestamp()}. */
    public boolean usesFollowerReads() {
        return used.usesFollowerReads();
    }

    /** Removes a variable that the release does not have. */
    public void remove(String name) {
        values.remove(name);
        absent.add(name);
    }

    public boolean has(String name) {
        return !absent.contains(name);
    }

    private void checkExists(Name name) {
        if (!has(key(name))) {
            throw unknown(name);
        }
    }

    /** Gives {@link #AUTOCOMMIT_BEFORE_DDL} the default of releases before 25.1. */
    public void keepDdlInTransactions() {
        values.put(AUTOCOMMIT_BEFORE_DDL, "off");
        defaults.put(AUTOCOMMIT_BEFORE_DDL, "off");
    }

    /** How long each wait for a lock may take, 0 for ever. */
    public long lockTimeoutNanos() {
        return TimeUnit.MILLISECONDS.toNanos(used.lockTimeoutMillis());
    }

    /** The level that transactions ask for unless they name one. */
    public Isolation isolation() {
        return used.isolation();
    }

    /** The priority of transactions that name none. */
    public TxnPriority priority() {
        return used.priority();
    }

    /**
     * The rules of a transaction. A statement of its own holds no lock after it, and runs again in
     * the server, so it needs neither replicated locks nor its own timestamp.
     *
     * @param mayCommitInPast false if its writes must lie above what it has learnt of the catalog
     */
    public TxnRules rules(Isolation level, boolean isImplicit, boolean mayCommitInPast) {
        if (level == Isolation.READ_COMMITTED) {
            return new TxnRules(true, true, true, true, !isImplicit, false, false, false);
        }
        boolean locksShared = isOn("enable_shared_locking_for_serializable");
        return new TxnRules(
                false,
                false,
                locksShared,
                locksShared && isOn("enable_implicit_fk_locking_for_serializable"),
                !isImplicit && isOn("enable_durable_locking_for_serializable"),
                isImplicit || isOn(BUFFERED_WRITES),
                !isImplicit && mayCommitInPast,
                false);
    }

    /** What variable {@code distsql} says. Source: CockroachDB, "SET (session setting)". */
    public Distribution.Mode distributionMode() {
        return used.distributionMode();
    }

    /** Whether transactions read only unless they say otherwise. */
    public boolean isReadOnly() {
        return used.isReadOnly();
    }

    /** Makes the session read-only, whatever it sets later. */
    public void forbidWrites() {
        areWritesForbidden = true;
        used = used(used.text());
        transactionIsReadOnly(true);
    }

    /** How values are read and written; the very default if nothing is set. */
    public TextSettings textSettings() {
        return used.text();
    }

    /** The variables by name, without those that nothing reads and nobody has set. */
    public SortedMap<String, String> all() {
        return Collections.unmodifiableSortedMap(values);
    }

    /** All variables with what can be done with them. */
    public List<SessionFacts.Variable> described() {
        List<SessionFacts.Variable> all = new ArrayList<>();
        TreeMap<String, Variable> documented = new TreeMap<>();
        documented.putAll(UnusedVariables.IGNORED);
        documented.putAll(UnusedVariables.FIXED);
        documented.putAll(KNOWN);
        documented.keySet().removeAll(absent);
        documented.forEach((name, variable) -> {
            boolean isReadOnly = variable.type() == VariableType.READ_ONLY;
            all.add(new SessionFacts.Variable(
                    name,
                    value(name),
                    isReadOnly ? value(name) : defaults.getOrDefault(name, variable.initialValue()),
                    isReadOnly,
                    variable.type().typeName()));
        });
        return all;
    }

    /** Where a value holds: until the end of the session, or of the transaction it is set in. */
    public enum Scope {
        SESSION,
        TRANSACTION
    }

    /** Sets what the session begins with, and what a reset goes back to. */
    public void setDefault(Name name, String value) {
        put(key(name), normalized(name, value), Scope.SESSION);
        defaults.put(key(name), value(name));
    }

    public void reset(Name name, Scope scope) {
        set(name, defaults.getOrDefault(key(name), variable(name).initialValue()), scope);
    }

    /** Everything that can be set, except the role, is as it was in the beginning. */
    public void resetAll(Scope scope) {
        for (String key : List.copyOf(values.keySet())) {
            Name name = new Name(key, 0);
            if (variable(name).type() != VariableType.READ_ONLY
                    && !key.equals(ROLE)
                    && !key.equals(RESULTS_BUFFER)) {
                reset(name, scope);
            }
        }
    }

    /** Whether a variable can be set and has no effect. */
    public static boolean isIgnored(Name name) {
        return !KNOWN.containsKey(key(name)) && UnusedVariables.IGNORED.containsKey(key(name));
    }

    /** A value as it is kept; fails as SET does. */
    public static String normalized(Name name, String value) {
        Variable variable = variable(name);
        String kept = variable.type().normalized(name, variable.words(), value);
        if (!KNOWN.containsKey(key(name))
                && UnusedVariables.FIXED.containsKey(key(name))
                && !kept.equals(variable.initialValue())) {
            throw Unsupported.VARIABLE
                    .at(name.position(), key(name) + " = " + kept)
                    .toException();
        }
        return kept;
    }

    /** SET ROLE, which the caller has authorized. */
    public void setRole(String role, boolean isAdmin, Scope scope) {
        put("is_superuser", isAdmin ? "on" : "off", scope);
        put(ROLE, role, scope);
    }

    public void set(Name name, String value) {
        set(name, value, Scope.SESSION);
    }

    public void set(Name name, String value, Scope scope) {
        checkExists(name);
        if (key(name).equals(RESULTS_BUFFER)) {
            throw SqlError.of(
                            SqlState.CANT_CHANGE_RUNTIME_PARAM,
                            "parameter \"" + RESULTS_BUFFER + "\" cannot be changed")
                    .at(name.position())
                    .hint("Give it in the connection string, as in ?" + RESULTS_BUFFER
                            + "=1048576.")
                    .toException();
        }
        put(key(name), normalized(name, value), scope);
    }

    private void put(String key, String kept, Scope scope) {
        if (scope == Scope.TRANSACTION) {
            hidden.putIfAbsent(key, value(key));
            locals.add(new Local(key, kept));
        } else if (hidden.replace(key, kept) != null) {
            locals.replaceAll(local -> local.key().equals(key) ? new Local(key, kept) : local);
        }
        values.put(key, kept);
        used = used(text());
    }

    /** Returns an action that undoes each SET LOCAL from here on. */
    public Runnable savepoint() {
        int count = locals.size();
        return () -> keepLocals(count);
    }

    /** Undoes each SET LOCAL. */
    public void transactionEnded() {
        keepLocals(0);
        hidden.clear();
    }

    private void keepLocals(int count) {
        if (locals.size() > count) {
            locals.subList(count, locals.size()).clear();
            values.putAll(hidden);
            locals.forEach(local -> values.put(local.key(), local.value()));
            used = used(text());
        }
    }

    /** Whether a statement or batch that has run again so often may do so once more. */
    public boolean mayRetry(int retries) {
        return retries < number(AUTOMATIC_RETRIES);
    }

    /** The size of {@link #RESULTS_BUFFER}. */
    public long resultsBufferBytes() {
        return used.resultsBufferBytes();
    }

    /** Sets {@code crdb_version}, in which drivers look for a release such as {@code v25.2.0}. */
    public void release(String release) {
        values.put("crdb_version", "CockroachDB " + release + " (simulated by Biplane)");
    }

    /** Sets {@code session_id} and {@code locality}. */
    public void identify(String sessionId, String locality) {
        values.put("session_id", sessionId);
        values.put("locality", locality);
    }

    /** What {@code transaction_status} shows until the next call. */
    public void transactionIs(String status) {
        values.put("transaction_status", status);
    }

    /** Sets {@code node_id}. */
    public void nodeId(int node) {
        values.put("node_id", String.valueOf(node));
    }

    /** What {@code is_superuser} says; before the session's first statement. */
    public void userIsAdmin(boolean isAdmin) {
        values.put("is_superuser", isAdmin ? "on" : "off");
    }

    /** What {@code transaction_read_only} says until the next call. */
    public void transactionIsReadOnly(boolean isReadOnly) {
        String value = isReadOnly ? "on" : "off";
        if (!values.get(TRANSACTION_READ_ONLY).equals(value)) {
            values.put(TRANSACTION_READ_ONLY, value);
        }
    }

    /**
     * What {@code transaction_isolation} and {@code transaction_priority} show until the next call.
     */
    public void transactionRunsAt(Isolation isolation, TxnPriority priority) {
        values.put(TRANSACTION_ISOLATION, isolation.text());
        values.put(TRANSACTION_PRIORITY, priority.text());
    }

    private static String key(Name name) {
        return name.text().toLowerCase(Locale.ROOT);
    }

    private static Variable variable(Name name) {
        Variable variable = KNOWN.get(key(name));
        if (variable == null) {
            variable = UnusedVariables.IGNORED.getOrDefault(
                    key(name), UnusedVariables.FIXED.get(key(name)));
        }
        if (variable == null) {
            throw unknown(name);
        }
        return variable;
    }

    private static SqlException unknown(Name name) {
        return new SqlException(
                SqlState.UNDEFINED_OBJECT,
                "unrecognized configuration parameter \"" + name.text() + "\"",
                name.position());
    }
}
