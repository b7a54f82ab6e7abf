package io.biplane.sql.error;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The SQLSTATEs this module answers with. Source of codes: PostgreSQL 15 manual, appendix A. */
public enum SqlState {
    /**
     * Also the answer for a stopped or unknown virtual cluster;
     * docs/reference/cockroachdb-virtual-clusters.md §8.
     */
    CONNECTION_EXCEPTION("08000"),
    /**
     * CockroachDB rejects unsafe statements with the class of warnings;
     * docs/reference/cockroachdb-virtual-clusters.md §5.
     */
    SUCCESSFUL_COMPLETION("00000"),
    WARNING("01000"),
    CONNECTION_FAILURE("08006"),
    PROTOCOL_VIOLATION("08P01"),
    FEATURE_NOT_SUPPORTED("0A000"),
    INVALID_GRANT_OPERATION("0LP01"),
    CARDINALITY_VIOLATION("21000"),
    STRING_TOO_LONG("22001"),
    NUMERIC_OUT_OF_RANGE("22003"),
    NULL_VALUE_NOT_ALLOWED("22004"),
    DATETIME_OVERFLOW("22008"),
    SEQUENCE_LIMIT_EXCEEDED("2200H"),
    SUBSTRING_ERROR("22011"),
    DIVISION_BY_ZERO("22012"),
    CHARACTER_NOT_IN_REPERTOIRE("22021"),
    INVALID_FRAME_SIZE("22013"),
    INVALID_ARGUMENT_FOR_NTILE("22014"),
    INVALID_ARGUMENT_FOR_NTH_VALUE("22016"),
    INVALID_PARAMETER_VALUE("22023"),
    INVALID_ESCAPE_SEQUENCE("22025"),
    INVALID_REGULAR_EXPRESSION("2201B"),
    INVALID_ARGUMENT_FOR_LOGARITHM("2201E"),
    INVALID_ARGUMENT_FOR_POWER("2201F"),
    INVALID_ROW_COUNT_IN_LIMIT("2201W"),
    INVALID_ROW_COUNT_IN_OFFSET("2201X"),
    INVALID_TEXT_REPRESENTATION("22P02"),
    INVALID_BINARY_REPRESENTATION("22P03"),
    BAD_COPY_FILE_FORMAT("22P04"),
    UNTRANSLATABLE_CHARACTER("22P05"),
    NOT_NULL_VIOLATION("23502"),
    FOREIGN_KEY_VIOLATION("23503"),
    UNIQUE_VIOLATION("23505"),
    CHECK_VIOLATION("23514"),
    INVALID_TRANSACTION_STATE("25000"),
    ACTIVE_TRANSACTION("25001"),
    READ_ONLY_TRANSACTION("25006"),
    NO_ACTIVE_TRANSACTION("25P01"),
    IN_FAILED_TRANSACTION("25P02"),
    IDLE_IN_TRANSACTION_SESSION_TIMEOUT("25P03"),
    INVALID_STATEMENT_NAME("26000"),
    INVALID_AUTHORIZATION("28000"),
    INVALID_PASSWORD("28P01"),
    DEPENDENT_OBJECTS_STILL_EXIST("2BP01"),
    INVALID_CURSOR_NAME("34000"),
    INVALID_SAVEPOINT("3B001"),
    INVALID_CATALOG_NAME("3D000"),
    INVALID_SCHEMA_NAME("3F000"),
    /** Retry the transaction; message starts with {@code restart transaction} as CockroachDB's. */
    SERIALIZATION_FAILURE("40001"),
    STATEMENT_COMPLETION_UNKNOWN("40003"),
    INSUFFICIENT_PRIVILEGE("42501"),
    SYNTAX_ERROR("42601"),
    INVALID_NAME("42602"),
    DUPLICATE_COLUMN("42701"),
    AMBIGUOUS_COLUMN("42702"),
    UNDEFINED_COLUMN("42703"),
    RESERVED_NAME("42939"),
    UNDEFINED_OBJECT("42704"),
    DUPLICATE_OBJECT("42710"),
    DUPLICATE_ALIAS("42712"),
    INVALID_DATABASE_DEFINITION("42P12"),
    GROUPING_ERROR("42803"),
    DATATYPE_MISMATCH("42804"),
    WRONG_OBJECT_TYPE("42809"),
    INVALID_FOREIGN_KEY("42830"),
    CANNOT_COERCE("42846"),
    GENERATED_ALWAYS("428C9"),
    AMBIGUOUS_FUNCTION("42725"),
    UNDEFINED_FUNCTION("42883"),
    UNDEFINED_TABLE("42P01"),
    UNDEFINED_PARAMETER("42P02"),
    DUPLICATE_CURSOR("42P03"),
    DUPLICATE_DATABASE("42P04"),
    DUPLICATE_PREPARED_STATEMENT("42P05"),
    DUPLICATE_SCHEMA("42P06"),
    DUPLICATE_TABLE("42P07"),
    AMBIGUOUS_ALIAS("42P09"),
    INVALID_COLUMN_REFERENCE("42P10"),
    INVALID_COLUMN_DEFINITION("42611"),
    INVALID_TABLE_DEFINITION("42P16"),
    INVALID_OBJECT_DEFINITION("42P17"),
    INDETERMINATE_DATATYPE("42P18"),
    INVALID_RECURSION("42P19"),
    WINDOWING_ERROR("42P20"),
    OUT_OF_MEMORY("53200"),
    TOO_MANY_CONNECTIONS("53300"),
    CONFIGURATION_LIMIT_EXCEEDED("53400"),
    STATEMENT_TOO_COMPLEX("54001"),
    PROGRAM_LIMIT_EXCEEDED("54000"),
    TOO_MANY_COLUMNS("54011"),
    OBJECT_NOT_IN_PREREQUISITE_STATE("55000"),
    CANT_CHANGE_RUNTIME_PARAM("55P02"),
    LOCK_NOT_AVAILABLE("55P03"),
    OPERATOR_INTERVENTION("57000"),
    QUERY_CANCELED("57014"),
    /** The server or virtual cluster is shutting down or draining. */
    ADMIN_SHUTDOWN("57P01"),
    IDLE_SESSION_TIMEOUT("57P05"),
    /** A connection between SQL instances; CockroachDB's own code of this class. */
    INTERNAL_CONNECTION_FAILURE("58C01"),
    UNDEFINED_FILE("58P01"),
    CONFIG_FILE_ERROR("F0000"),
    INTERNAL_ERROR("XX000"),
    /** CockroachDB's own. */
    COMMITTED_WITH_SCHEMA_CHANGE_FAILURE("XXA00"),
    /** The nearest replica cannot serve a bounded-staleness read. */
    UNSATISFIABLE_BOUNDED_STALENESS("XCUBS"),
    /** An error without a code of its own. Source: CockroachDB {@code pgcode.Uncategorized}. */
    UNCATEGORIZED("XXUUU"),
    /** A stored row or descriptor that cannot be read back. */
    DATA_CORRUPTED("XX001");

    private static final SortedMap<String, SqlState> BY_CODE = new TreeMap<>();

    static {
        for (SqlState state : values()) {
            BY_CODE.put(state.code, state);
        }
    }

    private final String code;

    SqlState(String code) {
        this.code = code;
    }

    /** The state with this code, if there is one here. */
    public static Optional<SqlState> of(String code) {
        return Optional.ofNullable(BY_CODE.get(code));
    }

    /** The five characters clients see. */
    public String code() {
        return code;
    }
}
