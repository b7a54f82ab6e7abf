package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.RecoveryStatement;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** A session's access to backups, their storage and their schedules. */
@NullMarked
public interface RecoveryPort {

    /** What a statement needs from the session that runs it. */
    interface Session {
        /** Where unqualified names are looked up. */
        SearchPath path();

        /** The open transaction, as of a new statement. */
        Optional<KvTransaction> transaction();

        /** The time after AS OF SYSTEM TIME; fails if it is in the future. */
        Timestamp pastTime(Expr clause);

        /** The same for a time on another cluster's clock, which may be in the future. */
        Timestamp anyTime(Expr clause);

        /** The value of an expression without columns or placeholders. */
        Object constant(Expr expr, SqlType type);
    }

    /** The columns of the statement's rows; none if it has no rows. Nothing is run. */
    List<ControlReply.Column> columns(RecoveryStatement statement);

    /** Runs a statement that the user may run. A refusal is a failure with its {@link SqlError}. */
    Promise<ControlReply> run(RecoveryStatement statement, Session session);

    /** The keys of a virtual cluster that replication copies, and that its fingerprint covers. */
    List<Span> replicatedSpans(TenantId tenant);

    /** The status of the stream that an ingestion job runs, such as {@code replicating}. */
    Promise<String> replicationStatus(long ingestionJob);
}
