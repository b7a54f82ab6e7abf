package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

/** A statement on backups, their storage or their schedules. Only members of admin may run it. */
@NullMarked
public sealed interface RecoveryStatement extends Statement
        permits CreateSchedule, BackupStatement, ConnectionStatement {

    /** The command tag. */
    String tag();

    /** Whether it changes anything, and so is refused in transactions. */
    boolean isChange();
}
