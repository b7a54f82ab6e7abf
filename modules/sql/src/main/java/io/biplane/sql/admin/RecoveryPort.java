package io.biplane.sql.admin;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.RecoveryStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.Promise;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** A session's access to backups, their storage and their schedules. */
@NullMarked
public interface RecoveryPort {

    /** What a statement needs from the session that runs it. */
    interface Session {
        /** The name of the current database, which need not exist. */
        String database();

        /** The value of an expression without columns. */
        Object constant(Expr expr, SqlType type);
    }

    /** The columns of the statement's rows; none if it has no rows. Nothing is run. */
    List<ControlReply.Column> columns(RecoveryStatement statement);

    /** Runs a statement that the user may run. A refusal is a failure with its {@link SqlError}. */
    Promise<ControlReply> run(RecoveryStatement statement, Session session);
}
