package io.biplane.sql.parse;

import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ReplicationStatement;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/** Statements on replication to canonical text. */
@NullMarked
final class ReplicationUnparser {
    private ReplicationUnparser() {}

    static String unparse(ReplicationStatement statement) {
        String target = statement.targetText(Unparser.QUOTING);
        String alter = "ALTER VIRTUAL CLUSTER " + target + " ";
        return switch (statement) {
            case ReplicationStatement.Create create ->
                Unparser.unparse(new ControlStatement.CreateVirtualCluster(
                                create.isIfNotExists(), create.name(), create.like()))
                        + " FROM " + source(create.source(), create.options());
            case ReplicationStatement.Show show ->
                "SHOW VIRTUAL CLUSTER " + target + " WITH "
                        + (show.hasStatus() ? "REPLICATION STATUS" : "")
                        + (show.hasStatus() && show.hasPriorDetails() ? ", " : "")
                        + (show.hasPriorDetails() ? "PRIOR REPLICATION DETAILS" : "");

            case ReplicationStatement.Start start ->
                alter + "START " + source(start.source(), start.options());
            case ReplicationStatement.Complete complete ->
                alter + "COMPLETE REPLICATION TO "
                        + complete.time()
                                .map(time -> "SYSTEM TIME " + Unparser.unparse(time))
                                .orElse("LATEST");
            case ReplicationStatement.Pause _ -> alter + "PAUSE REPLICATION";
            case ReplicationStatement.Resume _ -> alter + "RESUME REPLICATION";
            case ReplicationStatement.SetOptions set ->
                alter + "SET REPLICATION " + options(set.options());
            case ReplicationStatement.SetSource set ->
                alter + "SET REPLICATION "
                        + option(ReplicationBuilder.SOURCE_WINDOW, set.expirationWindow());
        };
    }

    private static String source(
            ReplicationStatement.Source source, ReplicationStatement.Options options) {
        String written = options(options);
        return "REPLICATION OF " + Unparser.name(source.name()) + " ON "
                + ExprUnparser.quoted(source.uri()) + (written.isEmpty() ? "" : " WITH " + written);
    }

    private static String options(ReplicationStatement.Options options) {
        List<String> written = new ArrayList<>();
        options.retention()
                .ifPresent(value -> written.add(option(ReplicationBuilder.RETENTION, value)));
        options.expirationWindow()
                .ifPresent(
                        value -> written.add(option(ReplicationBuilder.EXPIRATION_WINDOW, value)));
        if (options.hasReader()) {
            written.add(ReplicationBuilder.READER);
        }
        return String.join(", ", written);
    }

    private static String option(String name, Expr value) {
        return name + " = " + Unparser.unparse(value);
    }
}
