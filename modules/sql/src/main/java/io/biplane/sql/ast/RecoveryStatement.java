package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

/** A statement on backups, their storage and schedules, replication or changefeeds. */
@NullMarked
public sealed interface RecoveryStatement extends Statement, Restricted
        permits CreateSchedule,
                BackupStatement,
                ChangefeedStatement,
                ConnectionStatement,
                ReplicationStatement {

    /** Whether it changes anything, and so is refused in transactions. */
    boolean isChange();
}
