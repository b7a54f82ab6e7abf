package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** Where the rows of a table live, if its database has regions. */
@NullMarked
public sealed interface TableLocality {
    /**
     * Regional by table in the primary region. All tables of a database without regions have it.
     */
    TableLocality DEFAULT = new ByTable(Optional.empty());

    /** Read in every region, written through the primary one. */
    record Global() implements TableLocality {}

    /** @param region absent for the primary region, whichever that is */
    record ByTable(Optional<String> region) implements TableLocality {}

    /**
     * @param columnId of the column that holds a row's region
     * @param isNamed whether AS named that column
     */
    record ByRow(int columnId, boolean isNamed) implements TableLocality {}
}
