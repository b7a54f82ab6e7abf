/**
 * The SQL statements on backups, their storage and their schedules.
 *
 * <p>Entry type: {@link io.biplane.recovery.statement.RecoveryStatements}, which a node gives to
 * each session. The session has checked that its user is a member of admin.
 *
 * <p>Thread and time: the session's actor.
 *
 * <p>Source: docs/reference/operations.md §5.
 */
@NullMarked
package io.biplane.recovery.statement;

import org.jspecify.annotations.NullMarked;
