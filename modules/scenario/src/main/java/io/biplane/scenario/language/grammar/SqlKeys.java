package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** Keys for the user's own SQL: set-up files, scripts and invariants. */
@NullMarked
public final class SqlKeys {
    /** Written with either kind of slash; the value has forward ones, and none at its ends. */
    public static final ScalarType<String> FILE = ScalarType.text(
                    "file",
                    "a path such as schema.sql",
                    "schema.sql",
                    ".+",
                    (text, _) -> text.replace('\\', '/').replaceAll("^(\\./)+(?=.)|(?<=.)/+$", ""))
            .withSchema(Names.TEXT.schema());

    private static final String VARIABLE_PATTERN = "[A-Za-z_][A-Za-z0-9_]*";

    private static final ScalarType<String> VARIABLE = ScalarType.text(
            "variable", "a variable such as scale", "scale", VARIABLE_PATTERN, (text, _) -> {
                if (!text.matches(VARIABLE_PATTERN)) {
                    throw BadValue.shape(
                            "'" + text + "' is no variable's name",
                            "use letters, digits and underscores, without a colon: scale");
                }
                return text;
            });

    public static final SchemaKey<List<MapShape.Named<String, String>>> FILES = optional(
            "files",
            new MapShape<>(FILE, Names.TEXT, 0),
            "Texts of SQL files by path, which are used instead of files on disk. The scenario.yaml"
                    + " of a run folder keeps the run's files here.");

    public static final SchemaKey<String> PATH = required(
            "path", FILE, "A SQL file, or a folder of migrations, relative to the scenario.");
    public static final SchemaKey<String> VIRTUAL_CLUSTER = optional(
            "virtual_cluster",
            Names.VIRTUAL_CLUSTER,
            "Virtual cluster to connect to. Default: that of the first load, or main.");
    public static final SchemaKey<String> SET_UP_DATABASE = optional(
            "database",
            Names.TEXT,
            "Database to run in, which is created if it does not exist. Default: that of the first"
                    + " load.");
    public static final SectionShape SET_UP_ENTRY = SectionShape.withShorthand(
            "setup-entry",
            "SQL that runs as root before time zero. A path alone can stand for the entry.",
            PATH,
            VIRTUAL_CLUSTER,
            SET_UP_DATABASE);
    public static final SchemaKey<List<Fields>> SET_UP = optional(
            "setup",
            ListShape.oneOrMore(SET_UP_ENTRY),
            "SQL files and folders of migrations that run in order before time zero"
                    + " (docs/sql-workloads.md).");

    public static final SchemaKey<List<MapShape.Named<String, Integer>>> SCRIPTS = optional(
            "scripts",
            new MapShape<>(FILE, Quantities.count("weight", 0, 1_000_000), 1),
            "Scripts in pgbench's language, with their weights. Paths are relative to the"
                    + " scenario, and a file's name is the name of its operation (sql).");
    public static final SchemaKey<List<MapShape.Named<String, String>>> VARIABLES = optional(
            "variables",
            new MapShape<>(VARIABLE, Names.TEXT, 0),
            "Variables that each execution of a script starts with, like pgbench's -D (sql).");
    public static final SchemaKey<Integer> MAX_TRIES = defaulted(
            "max_tries",
            new Drawable<>(Quantities.count("try-count", 0, 1_000_000)),
            "1",
            "How often a script is tried if it fails with 40001; 0 means until its timeout (sql).");
    public static final SchemaKey<String> DATABASE = optional(
            "database", Names.TEXT, "Database that the scripts run in. Default: defaultdb (sql).");

    public static final SchemaKey<String> QUERY = required(
            "sql", Names.TEXT, "One query, which must return the boolean true, or its 'rows'.");
    public static final SchemaKey<String> NAME = optional(
            "name", Names.TEXT, "Name of the check in results. Default: the query, shortened.");
    public static final SchemaKey<Long> EVERY = optional(
            "every",
            Quantities.DURATION,
            "How often the query also runs before the horizon; at least 10ms.");
    public static final SchemaKey<String> QUERY_DATABASE =
            optional("database", Names.TEXT, "Database to query. Default: that of the first load.");
    public static final SectionShape INVARIANT = SectionShape.of(
            "sql-invariant",
            "A query under 'always'. It runs as root at the end, when all faults are healed.",
            QUERY,
            NAME,
            VerbKeys.ROWS,
            EVERY,
            VIRTUAL_CLUSTER,
            QUERY_DATABASE);

    private SqlKeys() {}
}
