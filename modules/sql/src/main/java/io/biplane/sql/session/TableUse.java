package io.biplane.sql.session;

import static io.biplane.sql.privilege.ObjectPrivilege.DELETE;
import static io.biplane.sql.privilege.ObjectPrivilege.INSERT;
import static io.biplane.sql.privilege.ObjectPrivilege.SELECT;
import static io.biplane.sql.privilege.ObjectPrivilege.UPDATE;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.privilege.ObjectPrivilege;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/**
 * A privilege that a plan needs on a stored table. It is kept with the plan and checked at each
 * run.
 */
@NullMarked
record TableUse(TableDescriptor table, ObjectPrivilege privilege) {
    /**
     * All that a bound statement needs. The binder lists the table that a statement is about first.
     * Source: CockroachDB's pages on INSERT, UPSERT, UPDATE, DELETE and SPLIT AT.
     */
    static List<TableUse> of(Statement.Plannable statement, Binder.Result bound) {
        List<TableUse> uses = new ArrayList<>();
        List<ObjectPrivilege> onFirst = onFirstTable(statement);
        for (int i = 0; i < bound.tables().size(); i++) {
            TableDescriptor table = bound.tables().get(i);
            if (!table.isSystem()) {
                (i == 0 ? onFirst : List.of(SELECT))
                        .forEach(privilege -> uses.add(new TableUse(table, privilege)));
            }
        }
        return List.copyOf(uses);
    }

    /** Any locking clause needs UPDATE, because it can block writers. */
    static TableUse of(PlanNode.Locked locked) {
        return new TableUse(locked.table().descriptor(), UPDATE);
    }

    private static List<ObjectPrivilege> onFirstTable(Statement.Plannable statement) {
        if (statement instanceof Statement.Select) {
            return List.of(SELECT);
        }
        if (statement instanceof Statement.Insert insert) {
            return switch (insert.onConflict()) {
                case FAIL ->
                    insert.returning().isEmpty() ? List.of(INSERT) : List.of(INSERT, SELECT);
                case DO_NOTHING -> List.of(INSERT, SELECT);
                case OVERWRITE -> List.of(INSERT, SELECT, UPDATE);
            };
        }
        if (statement instanceof Statement.Update) {
            return List.of(UPDATE, SELECT);
        }
        if (statement instanceof Statement.Delete) {
            return List.of(DELETE, SELECT);
        }
        if (statement instanceof Statement.SplitPoints) {
            return List.of(INSERT);
        }
        throw InvariantViolation.noCase(statement);
    }
}
