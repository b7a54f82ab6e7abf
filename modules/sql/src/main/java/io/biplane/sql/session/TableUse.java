package io.biplane.sql.session;

import static io.biplane.sql.privilege.ObjectPrivilege.DELETE;
import static io.biplane.sql.privilege.ObjectPrivilege.INSERT;
import static io.biplane.sql.privilege.ObjectPrivilege.SELECT;
import static io.biplane.sql.privilege.ObjectPrivilege.UPDATE;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.privilege.ObjectPrivilege;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A privilege that a plan needs on a stored table. It is kept with the plan and checked at each
 * run.
 *
 * @param view through which the table is read. Its owner needs the privilege, and the user does
 *     not.
 */
@NullMarked
record TableUse(TableDescriptor table, ObjectPrivilege privilege, Optional<TableDescriptor> view) {
    TableUse(TableDescriptor table, ObjectPrivilege privilege) {
        this(table, privilege, Optional.empty());
    }

    /**
     * All that a bound statement needs. A table that it names and does not change needs SELECT; one
     * that only a foreign key leads to needs nothing. Source: CockroachDB's pages on INSERT,
     * UPSERT, UPDATE, DELETE and SPLIT AT.
     */
    static List<TableUse> of(Statement.Plannable statement, Binder.Result bound) {
        List<TableDescriptor> read = new ArrayList<>(bound.named());
        List<TableDescriptor> targets = statement instanceof Statement.SplitPoints
                ? bound.named().subList(0, 1)
                : bound.statement().changes().stream()
                        .map(BoundStatement.Change::table)
                        .toList();
        List<Statement.Plannable> changes = statement.statements().stream()
                .filter(part -> !(part instanceof Statement.Select))
                .toList();
        List<TableUse> uses = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            TableDescriptor target = targets.get(i);
            read.remove(target);
            onTarget(changes.get(i))
                    .forEach(privilege -> uses.add(new TableUse(target, privilege)));
        }
        read.forEach(table -> uses.add(new TableUse(table, SELECT)));
        bound.objects().indirect().stream()
                .filter(use -> use.view().isPresent())
                .forEach(use -> uses.add(new TableUse(use.object(), SELECT, use.view())));
        return uses.stream().filter(use -> !use.table().isSystem()).toList();
    }

    /** Any locking clause needs UPDATE, because it can block writers. */
    static TableUse of(PlanNode.Locked locked) {
        return new TableUse(locked.table().descriptor(), UPDATE);
    }

    private static List<ObjectPrivilege> onTarget(Statement.Plannable statement) {
        return switch (statement) {
            case Statement.Insert insert ->
                switch (insert.conflict().action()) {
                    case FAIL ->
                        insert.returning().isEmpty() ? List.of(INSERT) : List.of(INSERT, SELECT);
                    case DO_NOTHING -> List.of(INSERT, SELECT);
                    case OVERWRITE, UPDATE -> List.of(INSERT, SELECT, UPDATE);
                };
            case Statement.Update _ -> List.of(UPDATE, SELECT);
            case Statement.Delete _ -> List.of(DELETE, SELECT);
            case Statement.SplitPoints _ -> List.of(INSERT);
            case Statement.Select _, Statement.WithChanges _ ->
                throw new InvariantViolation("no table is changed by " + statement);
        };
    }
}
