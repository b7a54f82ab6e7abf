package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.HeldRows;

import java.util.List;
import java.util.Optional;

/**
 * The rows WITH has defined around a part of a plan: a chain, the nearest first. State: the promise
 * of the rows, once somebody has asked for them.
 */
final class CommonRows {
    static final CommonRows NONE = new CommonRows(0, () -> Promise.ready(RowBatch.END), null);

    private final int id;
    private final Operator definition;
    /** Absent for {@link #NONE}. */
    private final CommonRows outer;

    private Optional<Promise<List<Object[]>>> rows = Optional.empty();

    private CommonRows(int id, Operator definition, CommonRows outer) {
        this.id = id;
        this.definition = definition;
        this.outer = outer;
    }

    CommonRows with(int newId, Operator newDefinition) {
        return new CommonRows(newId, newDefinition, this);
    }

    /** The same for rows that are there, and whose memory is counted already. */
    CommonRows with(int newId, List<Object[]> known) {
        CommonRows more = new CommonRows(newId, NONE.definition, this);
        more.rows = Optional.of(Promise.ready(known));
        return more;
    }

    /** All rows of {@code wanted}, read when they are asked for first and kept from then on. */
    Promise<List<Object[]>> rows(int wanted, HeldRows held) {
        CommonRows found = this;
        while (found.id != wanted) {
            found = found.outer;
        }
        if (found.rows.isEmpty()) {
            found.rows = Optional.of(found.definition.drain(held));
        }
        return found.rows.get();
    }
}
