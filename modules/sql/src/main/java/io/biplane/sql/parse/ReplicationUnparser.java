package io.biplane.sql.parse;

import io.biplane.base.invariant.InvariantViolation;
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
        if (statement instanceof ReplicationStatement.Create create) {
            return Unparser.unparse(new ControlStatement.CreateVirtualCluster(
                            create.isIfNotExists(), create.name(), create.like()))
                    + " FROM " + source(create.source(), create.options());
        }
        if (statement instanceof ReplicationStatement.Show show) {
            return "SHOW VIRTUAL CLUSTER " + target + " WITH "
                    + (show.hasStatus() ? "REPLICATION STATUS" : "")
                    + (show.hasStatus() && show.hasPriorDetails() ? ", " : "")
                    + (show.hasPriorDetails() ? "PRIOR REPLICATION DETAILS" : "");
        }
        return "ALTER VIRTUAL CLUSTER " + target + " " + action(statement);
    }

    private static String action(ReplicationStatement statement) {
        if (statement instanceof ReplicationStatement.Start start) {
            return "START " + source(start.source(), start.options());
        }
        if (statement instanceof ReplicationStatement.Complete complete) {
            return "COMPLETE REPLICATION TO "
                    + complete.time()
                            .map(time -> "SYSTEM TIME " + Unparser.unparse(time))
                            .orElse("LATEST");
        }
        if (statement instanceof ReplicationStatement.Pause) {
            return "PAUSE REPLICATION";
        }
        if (statement instanceof ReplicationStatement.Resume) {
            return "RESUME REPLICATION";
        }
        if (statement instanceof ReplicationStatement.SetOptions set) {
            return "SET REPLICATION " + options(set.options());
        }
        if (statement instanceof ReplicationStatement.SetSource set) {
            return "SET REPLICATION "
                    + option(ReplicationBuilder.SOURCE_WINDOW, set.expirationWindow());
        }
        throw InvariantViolation.noCase(statement);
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
