package io.biplane.sql.ddl;

import io.biplane.sql.ast.TableChange;
import io.biplane.sql.ast.TableChange.Action;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.PendingChange.Phase;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.AlterSyntax;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an open transaction has changed of a table that existed before it. Its statements make one
 * {@link PendingChange}, whose job starts at the commit. Later schema changes can name what earlier
 * ones have added, and queries cannot. Pure. Source: CockroachDB "Online Schema Changes", schema
 * changes within transactions.
 */
@NullMarked
public final class OpenChange {
    private final TableDescriptor stored;
    private final PendingChange earlier;

    /** @param stored has no pending change but the transaction's own */
    OpenChange(TableDescriptor stored) {
        this.stored = stored;
        this.earlier = stored.change()
                .orElse(PendingChange.removing(0, Phase.DROPPING, List.of(), Optional.empty()));
    }

    /** Fails with 0A000 if the transaction cannot commit this table. */
    public static void checkComplete(TableDescriptor table) {
        OpenChange change = new OpenChange(table);
        if (change.earlier.otherKey().isEmpty()
                && change.deferred().stream().anyMatch(change::dropsPrimaryKey)) {
            throw refused(
                    "primary key of table " + table.name()
                            + " dropped without subsequent addition of new primary key in same transaction");
        }
    }

    /** The table as a further statement sees it: with the additions, and without a change. */
    TableDescriptor draft() {
        TableDescriptor table = earlier.isAdding() ? ChangePhases.revealed(stored) : stored;
        return table.toBuilder()
                .constraints(table.constraints().withAll(earlier.added()))
                .change(Optional.empty())
                .build();
    }

    /** The actions of earlier statements that wait for the job. */
    List<Action> deferred() {
        return earlier.deferred().stream().map(AlterSyntax::parse).toList();
    }

    boolean dropsPrimaryKey(Action action) {
        return action instanceof TableChange.DropConstraint drop
                && stored.hasPrimaryKey()
                && drop.constraint().text().equals(stored.primaryKeyName());
    }

    /** Whether an action has to take effect after the deferred ones, which may name its column. */
    boolean mustFollow(Action action) {
        Optional<String> column = switch (action) {
            case TableChange.DropColumn drop -> Optional.of(drop.column().text());
            case TableChange.RenameColumn rename -> Optional.of(rename.column().text());
            case TableChange.SetDefault set -> Optional.of(set.column().text());
            case TableChange.SetType set -> Optional.of(set.column().text());
            case Action _ -> Optional.empty();
        };
        return column.filter(name -> earlier.deferred().stream()
                        .anyMatch(sql -> List.of(sql.split("[\\s\"(),]+")).contains(name)))
                .isPresent();
    }

    /** Fails if the transaction cannot change the table any further. */
    void checkOpen() {
        if (earlier.otherKey().isPresent()) {
            throw refused(
                    "cannot perform other schema changes in the same transaction as a primary key change");
        }
    }

    /** Joins a statement's edit of {@link #draft} with the earlier statements. */
    TableDescriptor merge(TableDescriptor edited, List<Action> actions) {
        PendingChange own = edited.change().orElseThrow();
        check(edited, own);
        List<Integer> addedColumns = edited.columns().stream()
                .filter(column -> column.state() == ElementState.DELETE_ONLY || isAdded(column))
                .map(ColumnDescriptor::id)
                .toList();
        List<Long> addedIndexes = edited.indexes().stream()
                .filter(index -> index.state() == ElementState.DELETE_ONLY || isAdded(index))
                .map(IndexDescriptor::id)
                .toList();
        TableDescriptor table = edited.toBuilder()
                .columns(edited.columns().stream()
                        .map(column -> addedColumns.contains(column.id())
                                ? column.withState(ElementState.DELETE_ONLY)
                                : column)
                        .toList())
                .indexes(edited.indexes().stream()
                        .map(index -> addedIndexes.contains(index.id())
                                ? index.withState(ElementState.DELETE_ONLY)
                                : index)
                        .toList())
                .constraints(edited.constraints().without(this::isAdded))
                .build();
        PendingChange.Dropped dropped = new PendingChange.Dropped(
                table.columns().stream()
                        .filter(column -> column.state() == ElementState.WRITE_ONLY)
                        .map(ColumnDescriptor::id)
                        .toList(),
                table.indexes().stream()
                        .filter(index -> index.state() == ElementState.WRITE_ONLY)
                        .map(IndexDescriptor::id)
                        .toList());
        Phase phase = !addedColumns.isEmpty() || !addedIndexes.isEmpty()
                ? Phase.STARTING
                : own.isAdding() || earlier.isAdding() ? Phase.BACKFILLING : Phase.DROPPING;
        List<Integer> notNull = Stream.concat(
                        earlier.notNull().stream().filter(id -> !dropsNotNull(actions, edited, id)),
                        own.notNull().stream().filter(_ -> own.isAdding()))
                .filter(id -> !dropped.columns().contains(id))
                .distinct()
                .toList();
        return table.toBuilder()
                .change(Optional.of(new PendingChange(
                        PendingChange.UNCOMMITTED,
                        phase,
                        notNull,
                        Stream.concat(
                                        edited.constraints().all().stream().filter(this::isAdded),
                                        own.added().stream())
                                .toList(),
                        Stream.concat(earlier.validated().stream(), own.validated().stream())
                                .distinct()
                                .toList(),
                        own.otherKey(),
                        own.isAdding() ? own.deferred() : earlier.deferred(),
                        dropped)))
                .build();
    }

    private static boolean dropsNotNull(List<Action> actions, TableDescriptor table, int columnId) {
        return actions.stream()
                .anyMatch(action -> action instanceof TableChange.DropNotNull drop
                        && table.ordinal(drop.column().text()).equals(table.ordinalOfId(columnId)));
    }

    private void check(TableDescriptor edited, PendingChange own) {
        if (edited.isConverting()) {
            throw refused(
                    "ALTER COLUMN TYPE requiring rewrite of on-disk data is not supported inside a transaction");
        }
        if (own.otherKey().isPresent() && !ChangePhases.isAllPublic(stored)) {
            throw refused("cannot perform a primary key change on " + stored.name()
                    + " with other schema changes on it in the same transaction");
        }
        for (ColumnDescriptor column : edited.columns()) {
            if (isAdded(column) && !column.isPublic()) {
                throw beingAdded("column", column.name());
            }
        }
        for (IndexDescriptor index : edited.indexes()) {
            if (isAdded(index) && !index.isReadable()) {
                throw beingAdded("index", index.name());
            }
        }
        for (Constraint constraint : earlier.added()) {
            if (!edited.constraints().has(constraint.name())) {
                throw beingAdded("constraint", constraint.name());
            }
        }
    }

    private boolean isAdded(ColumnDescriptor column) {
        return stored.columns().stream()
                .anyMatch(
                        old -> old.id() == column.id() && old.state() == ElementState.DELETE_ONLY);
    }

    private boolean isAdded(IndexDescriptor index) {
        return stored.indexes().stream()
                .anyMatch(old -> old.id() == index.id() && old.state() == ElementState.DELETE_ONLY);
    }

    private boolean isAdded(Constraint constraint) {
        return earlier.added().stream().anyMatch(old -> old.name().equals(constraint.name()));
    }

    private static SqlException beingAdded(String kind, String name) {
        return SqlError.of(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        kind + " \"" + name + "\" in the middle of being added, try again later")
                .hint("Commit the transaction first.")
                .toException();
    }

    static SqlException refused(String message) {
        return SqlError.of(SqlState.FEATURE_NOT_SUPPORTED, message)
                .hint("Run the change as one statement outside a transaction.")
                .toException();
    }
}
