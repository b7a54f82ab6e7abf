package io.biplane.sql.bind;

import io.biplane.sql.scalar.Scalar;

import java.util.ArrayList;
import java.util.List;

/**
 * The border between a query and the one around it. State: the outer values that the inner query
 * uses, each once; they become the arguments it is run with.
 */
final class Frame {
    private final Scope outer;
    private final List<Scalar> arguments = new ArrayList<>();

    /**
     * While set, names resolve past the columns of {@link #outer}, as for a table that is not
     * LATERAL.
     */
    private boolean isHiding;

    Frame(Scope outer) {
        this.outer = outer;
    }

    Scope outer() {
        return isHiding ? Scope.EMPTY.within(outer.frame()) : outer;
    }

    void setHiding(boolean isHiding) {
        this.isHiding = isHiding;
    }

    /** {@code value} of the outer query as the inner one sees it. */
    Scalar pass(Scalar value) {
        int index = arguments.indexOf(value);
        if (index < 0) {
            index = arguments.size();
            arguments.add(value);
        }
        String name = value instanceof Scalar.Column column
                ? column.name()
                : value instanceof Scalar.Argument argument ? argument.name() : "value";
        return new Scalar.Argument(index, value.type(), name);
    }

    List<Scalar> arguments() {
        return List.copyOf(arguments);
    }
}
