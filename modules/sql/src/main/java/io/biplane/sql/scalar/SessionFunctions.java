package io.biplane.sql.scalar;

import io.biplane.sql.scalar.Builtins.Overload;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * Functions whose results depend on the session or its virtual cluster's catalog, by signature.
 * {@link SessionInfo#call} has what they do. Source: {@code pg_proc} of PostgreSQL 15.
 */
public final class SessionFunctions {
    /** What asks for names or definitions of objects: result, name, arguments. */
    private static final List<String> OF_CATALOG = List.of(
            "string col_description oid int8",
            "string obj_description oid name",
            "string obj_description oid",
            "string pg_get_constraintdef oid",
            "string pg_get_constraintdef oid bool",
            "string pg_get_indexdef oid",
            "string pg_get_indexdef oid int8 bool",
            "string pg_get_serial_sequence string string",
            "int8 pg_indexes_size regclass",
            "bool pg_relation_is_publishable regclass",
            "int8 pg_relation_size regclass",
            "bool pg_table_is_visible oid",
            "int8 pg_table_size regclass",
            "int8 pg_total_relation_size regclass",
            "string format_type oid int8",
            "string pg_get_viewdef oid",
            "string pg_get_viewdef oid bool",
            "bool pg_type_is_visible oid",
            "string shobj_description oid name",
            "regnamespace to_regnamespace string",
            "regtype to_regtype string",
            "name current_schema",
            "name[] current_schemas bool",
            "regclass to_regclass string");

    /** The same of what is known without a look at the catalog. */
    private static final List<String> OF_SESSION = List.of(
            "decimal cluster_logical_timestamp",
            "bool crdb_internal.increment_feature_counter string",
            "name current_catalog",
            "name current_database",
            "name current_role",
            "string current_setting string",
            "string current_setting string bool",
            "name current_user",
            "string default_to_database_primary_region string",
            "timestamptz follower_read_timestamp",
            "string gateway_region",
            "bool has_function_privilege oid string",
            "bool has_language_privilege oid string",
            "bool has_tablespace_privilege name string",
            "bool has_type_privilege oid string",
            "int4 information_schema._pg_char_max_length oid int8",
            "int4 information_schema._pg_datetime_precision oid int8",
            "int4 information_schema._pg_numeric_precision oid int8",
            "int4 information_schema._pg_numeric_scale oid int8",
            "string oidvectortypes oidvector",
            "bool pg_advisory_unlock int8",
            "bool pg_advisory_unlock int8 int8",
            "string pg_advisory_unlock_all",
            "bool pg_advisory_unlock_shared int8",
            "bool pg_advisory_unlock_shared int8 int8",
            "int4 pg_backend_pid",
            "int4 pg_char_to_encoding name",
            "name pg_client_encoding",
            "bool pg_collation_is_visible oid",
            "bool pg_conversion_is_visible oid",
            "int8 pg_database_size name",
            "int8 pg_database_size oid",
            "name pg_encoding_to_char int8",
            "bool pg_function_is_visible oid",
            "string pg_get_expr string oid",
            "string pg_get_expr string oid bool",
            "string pg_get_function_arguments oid",
            "string pg_get_function_identity_arguments oid",
            "string pg_get_function_result oid",
            "string pg_get_function_sqlbody oid",
            "string pg_get_functiondef oid",
            "string pg_get_ruledef oid",
            "string pg_get_ruledef oid bool",
            "string pg_get_statisticsobjdef_columns oid",
            "string pg_get_triggerdef oid",
            "string pg_get_triggerdef oid bool",
            "name pg_get_userbyid oid",
            "bool pg_has_role name string",
            "bool pg_has_role name name string",
            "bool pg_has_role name oid string",
            "bool pg_has_role oid string",
            "bool pg_is_in_recovery",
            "bool pg_is_other_temp_schema oid",
            "oid pg_my_temp_schema",
            "bool pg_opclass_is_visible oid",
            "bool pg_operator_is_visible oid",
            "bool pg_opfamily_is_visible oid",
            "string pg_size_pretty int8",
            "string pg_size_pretty decimal",
            "bool pg_statistics_obj_is_visible oid",
            "string pg_tablespace_location oid",
            "int8 pg_tablespace_size oid",
            "bool pg_try_advisory_lock int8",
            "bool pg_ts_config_is_visible oid",
            "bool pg_ts_dict_is_visible oid",
            "bool pg_ts_parser_is_visible oid",
            "bool pg_ts_template_is_visible oid",
            "string quote_ident string",
            "name session_user",
            "string set_config string string bool",
            "timestamptz statement_timestamp",
            "regproc to_regproc string",
            "regrole to_regrole string",
            "string version");

    /** An overload that takes a name precedes that for an id, so a literal is read as a name. */
    private static final List<String> OF_USERS = List.of(
            "bool has_any_column_privilege name string string",
            "bool has_any_column_privilege string string",
            "bool has_any_column_privilege oid string",
            "bool has_column_privilege name string string string",
            "bool has_column_privilege string string string",
            "bool has_column_privilege oid int8 string",
            "bool has_database_privilege name name string",
            "bool has_database_privilege name string",
            "bool has_database_privilege name oid string",
            "bool has_database_privilege oid string",
            "bool has_schema_privilege name name string",
            "bool has_schema_privilege name string",
            "bool has_schema_privilege name oid string",
            "bool has_schema_privilege oid string",
            "bool has_sequence_privilege name string string",
            "bool has_sequence_privilege string string",
            "bool has_sequence_privilege oid string",
            "bool has_table_privilege name string string",
            "bool has_table_privilege string string",
            "bool has_table_privilege name oid string",
            "bool has_table_privilege oid string");

    /** Those that make something of a NULL. */
    private static final List<String> LENIENT = List.of("format_type", "set_config");

    private static final TreeMap<String, List<Overload>> BY_NAME = new TreeMap<>();
    private static final TreeMap<String, SessionNeed> NEEDS = new TreeMap<>();

    static {
        OF_CATALOG.forEach(signature -> add(signature, SessionNeed.CATALOG));
        OF_USERS.forEach(signature -> add(signature, SessionNeed.USERS));
        OF_SESSION.forEach(signature -> add(signature, SessionNeed.SESSION));
        for (Function function : SequenceFunctions.all()) {
            BY_NAME.computeIfAbsent(function.name(), name -> new ArrayList<>())
                    .add(new Overload(function.kinds(), false, function));
        }
    }

    private SessionFunctions() {}

    private static void add(String signature, SessionNeed need) {
        List<String> words = Arrays.asList(signature.split(" "));
        String name = words.get(1);
        List<Kind> parameters =
                words.stream().skip(2).map(SessionFunctions::kind).toList();
        Function function = Function.ofSession(
                name, parameters, SqlType.of(kind(words.get(0))), !LENIENT.contains(name));
        BY_NAME.computeIfAbsent(name, n -> new ArrayList<>())
                .add(new Overload(parameters, false, function));
        NEEDS.put(name, need);
    }

    private static Kind kind(String name) {
        return Types.named(name).orElseThrow();
    }

    /** The names of those in {@code pg_catalog}, in order. */
    public static List<String> names() {
        return BY_NAME.keySet().stream().filter(name -> !name.contains(".")).toList();
    }

    /** The overloads of {@code name}, empty if there is no such function. */
    public static List<Overload> overloads(String name) {
        return BY_NAME.getOrDefault(name, List.of());
    }

    /** What a call of {@code function} asks for. */
    public static SessionNeed need(Function function) {
        if (function.body() instanceof Function.Volatile) {
            return SessionNeed.SESSION;
        }
        return function.body() instanceof Function.SessionCall
                ? NEEDS.get(function.name())
                : SessionNeed.NONE;
    }
}
