package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.ObjectInfo;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.SequenceState;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.UnaryOperator;

/** Runs CREATE SEQUENCE and ALTER SEQUENCE. */
@NullMarked
final class SequenceStatements {
    private final CatalogEdit edit;

    SequenceStatements(CatalogEdit edit) {
        this.edit = edit;
    }

    Promise<?> create(ObjectStatement.CreateSequence create) {
        SequenceOptions options = new SequenceOptions(create.options());
        SequenceDefinition definition = options.define(SequenceOptions.USUAL_TYPE);
        return edit.place(ObjectType.SEQUENCE, create)
                .then(place -> place.ifPresent(free -> create(
                        free,
                        owned(
                                definition,
                                options,
                                free.databaseId(),
                                free.name().schema()),
                        options)));
    }

    void create(NewObject place, SequenceDefinition definition, SequenceOptions options) {
        TableDescriptor sequence = place.holding(new TableDescriptor(
                        place.id(),
                        1,
                        place.name().table(),
                        SequenceState.COLUMNS,
                        List.of(SequenceState.COLUMNS.size() - 1))
                .toBuilder()
                        .info(ObjectInfo.of(ObjectType.SEQUENCE).with(definition))
                        .build());
        edit.create(place, sequence);
        SequenceRows.put(
                edit.transaction(),
                edit.store().stored(sequence),
                options.applyTo(SequenceState.initial(definition), definition));
    }

    /** It always writes the row, so later calls in its transaction see the new options. */
    Promise<?> alter(ObjectStatement.AlterSequence alter) {
        return edit.find(ObjectType.SEQUENCE, alter.name(), alter.isIfExists())
                .<Promise<?>>map(sequence -> alter(sequence, new SequenceOptions(alter.options())))
                .orElseGet(Promise::done);
    }

    Promise<?> alter(TableDescriptor sequence, SequenceOptions options) {
        SequenceDefinition old = sequence.info().sequence().orElseThrow();
        SequenceDefinition definition = owned(
                options.applyTo(old),
                options,
                sequence.databaseId(),
                sequence.info().schema());
        if (!definition.owner().equals(old.owner())
                && ObjectLinks.isOfIdentity(edit.catalog(), sequence)) {
            throw Unsupported.IDENTITY_OWNER.at(0).toException();
        }
        if (!definition.equals(old)) {
            edit.change(
                    sequence.toBuilder().info(sequence.info().with(definition)).build());
        }
        return change(sequence, state -> options.applyTo(state, definition));
    }

    /**
     * Within a longer transaction it takes no lock. Callers of {@code nextval} wait in transactions
     * of their own, so a deadlock with them could not be detected.
     */
    private Promise<SequenceState> change(
            TableDescriptor sequence, UnaryOperator<SequenceState> change) {
        return SequenceRows.change(
                edit.transaction(),
                edit.store().stored(sequence),
                edit.session().isAlone(),
                change);
    }

    private SequenceDefinition owned(
            SequenceDefinition definition,
            SequenceOptions options,
            long databaseId,
            String schema) {
        if (options.owner().isEmpty()) {
            return definition;
        }
        return definition.ownedBy(options.owner().get().column().map(name -> {
            TableDescriptor table = TableNames.changed(
                    NamedObjects.tableOf(edit.catalog(), edit.session().path(), name), name);
            if (table.databaseId() != databaseId || !table.info().schema().equals(schema)) {
                throw new SqlException(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "sequence must be in same schema as table it is linked to",
                        name.position());
            }
            return new SequenceDefinition.Owner(
                    table.id(), NamedObjects.column(table, name).id());
        }));
    }
}
