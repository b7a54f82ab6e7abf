package io.biplane.sql.ddl;

import io.biplane.base.random.SimRandom;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.SequenceFunctions;
import io.biplane.sql.scalar.SessionInfo;
import io.biplane.sql.types.style.TextStyle;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * Refuses sequence functions in the defaults that a backfill computes, so such a column can be
 * added only to an empty table. Source: CockroachDB "Known Limitations".
 */
@NullMarked
final class BackfillSequences implements SessionInfo {
    private final EvalContext outer;

    BackfillSequences(EvalContext outer) {
        this.outer = outer;
    }

    EvalContext eval() {
        return new EvalContext(
                outer.parameters(), outer.nowMicros(), outer.rowIds(), outer.evaluators(), this);
    }

    @Override
    public Object call(String function, Object[] arguments) {
        if (SequenceFunctions.NAMES.contains(function)) {
            throw Unsupported.SEQUENCE_BACKFILL.at(0).toException();
        }
        return outer.session().call(function, arguments);
    }

    @Override
    public TextStyle style() {
        return outer.session().style();
    }

    @Override
    public List<Object[]> rows(TableDescriptor table) {
        return outer.session().rows(table);
    }

    @Override
    public SimRandom random() {
        return outer.session().random();
    }

    @Override
    public void sleep(long nanos) {
        outer.session().sleep(nanos);
    }
}
