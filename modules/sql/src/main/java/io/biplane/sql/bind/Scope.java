package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns an expression can see: those of its own query, and behind them, through a
 * {@link Frame}, those of the queries around it. Immutable.
 */
final class Scope {
    static final Scope EMPTY = new Scope(List.of(), Optional.empty());

    /** A column of a stored table. */
    record Origin(TableDescriptor table, int ordinal) {}

    /**
     * One column.
     *
     * @param path the database and schema of its table; empty if {@code table} is an alias
     * @param isHidden not part of {@code *}
     * @param isMerged replaced by USING, so that only its qualified name finds it
     * @param origin empty if it is not a column of a stored table
     */
    record Entry(
            List<String> path,
            String table,
            String name,
            SqlType type,
            boolean isHidden,
            boolean isMerged,
            Optional<Origin> origin) {
        Entry(List<String> path, String table, String name, SqlType type, boolean isHidden) {
            this(path, table, name, type, isHidden, false, Optional.empty());
        }

        Entry named(String newName) {
            return new Entry(path, table, newName, type, isHidden, isMerged, origin);
        }

        Entry merged() {
            return new Entry(path, table, name, type, isHidden, true, origin);
        }

        /** Whether no qualifiers can distinguish its table from that of {@code other}. */
        boolean hasTableNameOf(Entry other) {
            return table.equals(other.table)
                    && (path.isEmpty() || other.path.isEmpty() || path.equals(other.path));
        }
    }

    private final List<Entry> entries;
    /** Places of those that {@code *} stands for, in its order. */
    private final List<Integer> starred;

    private final Optional<Frame> frame;

    private Scope(List<Entry> entries, Optional<Frame> frame) {
        this(
                entries,
                IntStream.range(0, entries.size())
                        .filter(i -> !entries.get(i).isHidden())
                        .boxed()
                        .toList(),
                frame);
    }

    private Scope(List<Entry> entries, List<Integer> starred, Optional<Frame> frame) {
        this.entries = entries;
        this.starred = starred;
        this.frame = frame;
    }

    /** A column that is not public keeps its place, and has no name. */
    static Scope of(TableDescriptor table, List<String> path, String alias) {
        return of(table, path, alias, false);
    }

    /** For an expression in the table's descriptor, which may use columns in any state. */
    static Scope ofStored(TableDescriptor table) {
        return of(table, List.of("public"), table.name(), true);
    }

    private static Scope of(
            TableDescriptor table, List<String> path, String alias, boolean seesAll) {
        List<Entry> entries = new ArrayList<>(table.columns().size());
        boolean isStored = !table.isSystem() && table.info().type() == ObjectType.TABLE;
        for (ColumnDescriptor column : table.columns()) {
            int place = entries.size();
            boolean isSeen = seesAll || column.isNamed();
            entries.add(new Entry(
                    path,
                    alias,
                    isSeen ? column.name() : "",
                    column.type().base(),
                    column.isHidden() || !isSeen,
                    false,
                    isStored ? Optional.of(new Origin(table, place)) : Optional.empty()));
        }
        return new Scope(entries, Optional.empty());
    }

    /** The columns of a query; {@code table} is empty if it has no name. */
    static Scope of(List<Output> outputs, String table) {
        List<Entry> entries = new ArrayList<>(outputs.size());
        outputs.forEach(o -> entries.add(new Entry(List.of(), table, o.name(), o.type(), false)));
        return new Scope(entries, Optional.empty());
    }

    /** The same columns, with what {@code newFrame} leads to behind them. */
    Scope within(Optional<Frame> newFrame) {
        return new Scope(entries, starred, newFrame);
    }

    Optional<Frame> frame() {
        return frame;
    }

    /** The first visible columns under the names {@code alias} gives them; 42P10 for too many. */
    Scope renamed(Query.Alias alias, int position) {
        List<Entry> changed = new ArrayList<>(entries);
        int next = 0;
        for (int i = 0; i < changed.size() && next < alias.columns().size(); i++) {
            if (!changed.get(i).isHidden()) {
                changed.set(i, changed.get(i).named(alias.columns().get(next++).text()));
            }
        }
        if (next < alias.columns().size()) {
            throw new SqlException(
                    SqlState.INVALID_COLUMN_REFERENCE,
                    "table \"" + alias.name() + "\" has " + next + " columns available but "
                            + alias.columns().size() + " columns specified",
                    position);
        }
        return new Scope(changed, frame);
    }

    /** This scope's columns, then {@code right}'s; the table names must differ (42712). */
    Scope join(Scope right) {
        for (Entry entry : right.entries) {
            if (!entry.table().isEmpty() && entries.stream().anyMatch(entry::hasTableNameOf)) {
                throw new SqlException(
                        SqlState.DUPLICATE_ALIAS,
                        "source name \"" + entry.table()
                                + "\" specified more than once (missing AS clause)");
            }
        }
        List<Entry> joined = new ArrayList<>(entries);
        joined.addAll(right.entries);
        List<Integer> both = new ArrayList<>(starred);
        right.starred.forEach(place -> both.add(width() + place));
        return new Scope(joined, both, frame);
    }

    /**
     * This scope after USING: {@code kept} stand first in {@code *}, in place of {@code replaced}.
     */
    Scope merged(List<Integer> kept, List<Integer> replaced) {
        List<Entry> changed = new ArrayList<>(entries);
        replaced.forEach(place -> changed.set(place, entries.get(place).merged()));
        List<Integer> order = Stream.concat(kept.stream(), starred.stream())
                .distinct()
                .filter(place -> !replaced.contains(place))
                .toList();
        return new Scope(changed, order, frame);
    }

    /** The names of the columns in {@code *}. */
    List<String> starredNames() {
        return starred.stream().map(place -> entries.get(place).name()).toList();
    }

    /**
     * Whether {@code keys} contain the primary key of the table that {@code column} is from.
     *
     * @param isInView whether a unique index without NULLs counts too, since ALTER PRIMARY KEY
     *     turns the key that a view groups by into one
     */
    boolean isDetermined(Scalar.Column column, List<Scalar> keys, boolean isInView) {
        Optional<Origin> origin = entries.get(column.index()).origin();
        if (origin.isEmpty()) {
            return false;
        }
        TableDescriptor table = origin.get().table();
        int first = column.index() - origin.get().ordinal();
        Stream<List<Integer>> unique = table.indexes().stream()
                .filter(index -> isInView
                        && index.isUnique()
                        && index.isReadable()
                        && index.predicateSql().isEmpty())
                .map(IndexDescriptor::declaredOrdinals)
                .filter(key -> key.stream().noneMatch(at -> table.column(at).isNullable()));
        return Stream.concat(Stream.of(table.declaredKey()), unique)
                .anyMatch(key -> !key.isEmpty()
                        && key.stream().allMatch(at -> keys.contains(column(first + at))));
    }

    int width() {
        return entries.size();
    }

    Scalar.Column column(int index) {
        Entry entry = entries.get(index);
        return new Scalar.Column(index, entry.type(), entry.name());
    }

    /**
     * The column {@code name} means, from the innermost query that has one; 42703 if none, 42702 if
     * several, 42P01 for an unknown table.
     */
    Scalar resolve(Expr.ColumnName name) {
        return find(name).orElseThrow(() -> undefined(name));
    }

    private Optional<Scalar> find(Expr.ColumnName name) {
        Optional<Scalar.Column> own = own(name);
        if (own.isPresent()) {
            return Optional.of(own.get());
        }
        boolean isTableHere = !name.qualifiers().isEmpty() && hasTable(name.qualifiers());
        return isTableHere
                ? Optional.empty()
                : frame.flatMap(border -> border.outer().find(name).map(border::pass));
    }

    /** The column of this query that {@code name} means; 42702 if several. */
    Optional<Scalar.Column> own(Expr.ColumnName name) {
        int found = -1;
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (!entry.name().equals(name.column())
                    || !isOf(entry, name.qualifiers())
                    || entry.isMerged() && name.qualifiers().isEmpty()) {
                continue;
            }
            boolean isShadowed = found >= 0
                    && name.qualifiers().isEmpty()
                    && !starred.contains(i)
                    && starred.contains(found);
            if (found >= 0 && !isShadowed) {
                throw new SqlException(
                        SqlState.AMBIGUOUS_COLUMN,
                        "column reference \"" + name.column() + "\" is ambiguous",
                        name.position());
            }
            found = found < 0 ? i : found;
        }
        return found < 0 ? Optional.empty() : Optional.of(column(found));
    }

    /** The columns of the table that {@code name} means; none if a column has that name. */
    List<Scalar.Column> wholeRow(Expr.ColumnName name) {
        return name.qualifiers().isEmpty()
                        && hasTable(List.of(name.column()))
                        && own(name).isEmpty()
                ? expand(new Query.Star(Optional.of(name.column()), name.position()))
                : List.of();
    }

    /** The scope of one table with a further column, which {@code *} leaves out. */
    Scope withHidden(String name, SqlType type) {
        List<Entry> more = new ArrayList<>(entries);
        more.add(
                new Entry(entries.getFirst().path(), entries.getFirst().table(), name, type, true));
        return new Scope(more, starred, frame);
    }

    private boolean hasTable(List<String> table) {
        return entries.stream().anyMatch(e -> isOf(e, table));
    }

    /** Whether a table of that name is in this query or one around it. */
    private boolean seesTable(List<String> table) {
        return table.isEmpty()
                || hasTable(table)
                || frame.map(border -> border.outer().seesTable(table)).orElse(false);
    }

    private SqlException undefined(Expr.ColumnName name) {
        String prefix = String.join(".", name.qualifiers());
        String full = (prefix.isEmpty() ? "" : prefix + ".") + name.column();
        return seesTable(name.qualifiers())
                ? new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"" + full + "\" does not exist",
                        name.position())
                : new SqlException(
                        SqlState.UNDEFINED_TABLE,
                        "no data source matches prefix: " + prefix,
                        name.position());
    }

    /** The columns {@code star} stands for. */
    List<Scalar.Column> expand(Query.Star star) {
        List<String> table = star.table().stream().toList();
        long sourceCount = table.isEmpty()
                ? 1
                : entries.stream()
                        .filter(entry -> isOf(entry, table))
                        .map(Entry::path)
                        .distinct()
                        .count();
        if (sourceCount > 1) {
            throw new SqlException(
                    SqlState.AMBIGUOUS_ALIAS,
                    "ambiguous source name: \"" + table.get(0) + "\"",
                    star.position());
        }
        if (sourceCount == 0) {
            throw new SqlException(
                    SqlState.UNDEFINED_TABLE,
                    "no data source matches pattern: " + star.table().orElse("") + ".*",
                    star.position());
        }
        if (entries.isEmpty()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "SELECT * with no tables specified is not valid",
                    star.position());
        }
        Stream<Integer> places = star.table().isEmpty()
                ? starred.stream()
                : IntStream.range(0, width())
                        .filter(i ->
                                isOf(entries.get(i), table) && !entries.get(i).isHidden())
                        .boxed();
        return places.map(this::column).toList();
    }

    private static boolean isOf(Entry entry, List<String> qualifiers) {
        if (qualifiers.isEmpty()) {
            return true;
        }
        List<String> path = qualifiers.subList(0, qualifiers.size() - 1);
        return entry.table().equals(qualifiers.get(path.size()))
                && (path.size() < 2
                        ? entry.path().containsAll(path)
                        : entry.path().equals(path));
    }
}
