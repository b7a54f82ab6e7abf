package io.biplane.scenario.language.bind;

import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.SqlInvariant;
import io.biplane.scenario.language.grammar.LoadKeys;
import io.biplane.scenario.language.grammar.SqlKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.migration.Migration;
import io.biplane.scenario.migration.MigrationFolder;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.SetUpSpec;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.script.BadScript;
import io.biplane.scenario.script.Execution;
import io.biplane.scenario.script.Script;
import io.biplane.scenario.script.ScriptParser;
import io.biplane.scenario.script.SqlFile;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Binds the user's SQL: the scenario's files, its set-up, scripts and invariants. */
@NullMarked
final class SqlBinder {
    private final ReadContext context;
    private final Map<String, SqlFile> files = new TreeMap<>();

    /** Files that could not be read, which has been reported. */
    private final Set<String> broken = new TreeSet<>();

    SqlBinder(Tree scenario, ReadContext context) {
        this.context = context;
        if (scenario.at(SqlKeys.FILES.name()).orElse(null) instanceof Tree.Mapping all) {
            for (Tree.Entry entry : all.entries()) {
                String name = entry.key().text();
                if (entry.value() instanceof Tree.Scalar text) {
                    SourcePosition start = text.position();
                    boolean isOnDisk = start.line() == 1 && start.column() == 1;
                    files.put(
                            name,
                            new SqlFile(
                                    name,
                                    text.text(),
                                    isOnDisk ? start : new SourcePosition(name, 1, 1, "")));
                } else {
                    broken.add(name);
                }
            }
        }
    }

    List<String> texts() {
        return files.values().stream().map(SqlFile::text).toList();
    }

    /** One entry per file, in the order in which they run. */
    List<SetUpSpec> setUp(List<Fields> entries, Known known) {
        List<SetUpSpec> specs = new ArrayList<>();
        Optional<LoadSpec> first = known.loads().stream().findFirst();
        for (Fields entry : entries.stream().filter(one -> !one.isBroken()).toList()) {
            String virtualCluster = entry.optional(SqlKeys.VIRTUAL_CLUSTER)
                    .map(name ->
                            known.virtualCluster(name, entry.position(SqlKeys.VIRTUAL_CLUSTER)))
                    .or(() -> first.map(LoadSpec::virtualCluster))
                    .orElseGet(() -> known.virtualCluster("main", entry.position()));
            Optional<String> database = entry.optional(SqlKeys.SET_UP_DATABASE)
                    .or(() -> first.filter(load -> load.virtualCluster().equals(virtualCluster))
                            .flatMap(load -> load.workload().database()));
            boolean continues = !specs.isEmpty()
                    && entry.optional(SqlKeys.SET_UP_DATABASE).isEmpty()
                    && specs.getLast().virtualCluster().equals(virtualCluster)
                    && specs.getLast().database().equals(database);
            for (Migration file :
                    migrationsAt(entry.value(SqlKeys.PATH), entry.position(SqlKeys.PATH))) {
                specs.add(new SetUpSpec(virtualCluster, database, continues, file.statements()));
                continues = true;
            }
        }
        return specs;
    }

    private List<Migration> migrationsAt(String path, SourcePosition position) {
        SqlFile single = files.get(path);
        SortedMap<String, SqlFile> inner = new TreeMap<>();
        files.forEach((name, file) -> {
            if (name.startsWith(path + "/")) {
                inner.put(name.substring(path.length() + 1), file);
            }
        });
        MigrationFolder folder =
                single == null ? MigrationFolder.of(inner) : MigrationFolder.of(single);
        folder.problems().forEach(context::report);
        for (Note unread : folder.unread()) {
            report(
                    unread.position(),
                    "the set-up would be incomplete; " + unread.text(),
                    "name a dump of the schema under 'setup', or list the SQL files one by one");
        }
        if (folder.migrations().isEmpty()
                && folder.problems().isEmpty()
                && folder.unread().isEmpty()) {
            missing(path, "no file, and no folder with .sql files,", position);
        } else if (single == null || !folder.allNotes().isEmpty()) {
            context.note(position, folder.summary());
        }
        return folder.migrations();
    }

    private void missing(String path, String what, SourcePosition position) {
        if (broken.stream().noneMatch(name -> name.startsWith(path))) {
            report(
                    position,
                    "there is " + what + " at '" + path + "'",
                    "paths are relative to the scenario's folder");
        }
    }

    WorkloadSpec.Sql workload(Fields load) {
        SortedMap<String, String> variables = new TreeMap<>();
        variables.put("scale", "1");
        variables.put(Execution.DEFAULT_SEED, "0");
        List<String> ofClient = new ArrayList<>(List.of(Execution.CLIENT_ID, Execution.ITERATION));
        if (load.has(LoadKeys.REGION) || load.has(LoadKeys.REGIONS)) {
            ofClient.add(Execution.REGION);
        }
        for (var variable : load.optional(SqlKeys.VARIABLES).orElse(List.of())) {
            variables.put(variable.key(), variable.value());
            if (ofClient.contains(variable.key())) {
                report(
                        variable.position(),
                        "each client sets :" + variable.key() + " itself",
                        "choose another name");
            }
        }
        Set<String> given = new TreeSet<>(variables.keySet());
        given.addAll(ofClient);
        List<MapShape.Named<String, Integer>> written =
                load.optional(SqlKeys.SCRIPTS).orElse(List.of());
        if (written.stream().allMatch(entry -> entry.value() == 0)) {
            report(
                    load.position(SqlKeys.SCRIPTS),
                    "workload sql needs a script with a weight above 0",
                    "write it like scripts: { browse.sql: 9, order.sql: 1 }");
        }
        Map<String, WorkloadSpec.Weighted> scripts = new TreeMap<>();
        for (MapShape.Named<String, Integer> entry : written) {
            script(entry, given).ifPresent(script -> {
                if (scripts.put(script.name(), new WorkloadSpec.Weighted(script, entry.value()))
                        != null) {
                    report(
                            entry.position(),
                            "two scripts have the operation name '" + script.name() + "'",
                            "rename one of the files");
                }
            });
        }
        return new WorkloadSpec.Sql(
                List.copyOf(scripts.values()),
                variables,
                load.value(SqlKeys.MAX_TRIES),
                load.optional(SqlKeys.DATABASE));
    }

    private Optional<Script> script(MapShape.Named<String, Integer> entry, Set<String> given) {
        SqlFile file = files.get(entry.key());
        if (file == null) {
            missing(entry.key(), "no file", entry.position());
            return context.silently();
        }
        try {
            return Optional.of(ScriptParser.parse(file, given));
        } catch (BadScript bad) {
            return context.report(bad.problem());
        }
    }

    /** The check with the full name of its virtual cluster, if it is an invariant with one. */
    static Check bound(Check check, Known known) {
        return check.invariant()
                .map(sql -> Check.of(
                        new SqlInvariant(
                                sql.query(),
                                sql.name(),
                                sql.rows(),
                                sql.everyNanos(),
                                sql.virtualCluster()
                                        .map(name -> known.virtualCluster(name, check.position())),
                                sql.database()),
                        check.position()))
                .orElse(check);
    }

    /** Results and failures are identified by the names of their checks. */
    static void checkNames(List<Check> checks, ReadContext context) {
        Set<String> labels = new TreeSet<>();
        for (Check check : checks) {
            if (check.invariant().isPresent() && !labels.add(check.label())) {
                context.mistake(
                        check.position(),
                        "two checks are called " + check.label(),
                        "give this one its own name, such as name: totals agree");
            }
        }
    }

    private void report(SourcePosition position, String message, String remedy) {
        context.mistake(position, message, remedy);
    }
}
