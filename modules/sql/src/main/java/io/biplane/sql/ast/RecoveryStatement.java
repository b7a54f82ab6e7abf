package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

/** A statement on backups, their storage or their schedules. */
@NullMarked
public sealed interface RecoveryStatement extends Statement, Restricted
        permits CreateSchedule, BackupStatement, ConnectionStatement, ReplicationStatement {

    /** Whether it changes anything, and so is refused in transactions. */
    boolean isChange();
}
