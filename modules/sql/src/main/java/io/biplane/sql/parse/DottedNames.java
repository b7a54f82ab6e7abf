package io.biplane.sql.parse;

import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.UnaryOperator;

/** Rewrites the qualified names in the canonical text of a stored query. */
@NullMarked
public final class DottedNames {
    private final StringBuilder text;
    private final UnaryOperator<List<String>> objects;
    private final UnaryOperator<List<String>> columns;

    private DottedNames(
            String sql, UnaryOperator<List<String>> objects, UnaryOperator<List<String>> columns) {
        this.text = new StringBuilder(sql);
        this.objects = objects;
        this.columns = columns;
    }

    /**
     * @param objects gives the new parts of a relation's or a type's name
     * @param columns the same for a column's name, which includes its qualifiers
     */
    public static String rewrite(
            String sql, UnaryOperator<List<String>> objects, UnaryOperator<List<String>> columns) {
        DottedNames names = new DottedNames(sql, objects, columns);
        names.visit(SqlParser.parseTree(
                new CommonTokenStream(new BiplaneSqlLexer(CharStreams.fromString(sql)))));
        return names.text.toString();
    }

    /** Goes from right to left, so that the positions of the remaining names stay valid. */
    private void visit(ParseTree node) {
        switch (node) {
            case BiplaneSqlParser.TableNameContext table -> rewrite(table.name(), objects);
            case BiplaneSqlParser.ColumnNameContext column -> rewrite(column.name(), columns);
            case BiplaneSqlParser.ScalarTypeContext type -> rewriteType(type.name());
            default -> {
                for (int i = node.getChildCount() - 1; i >= 0; i--) {
                    visit(node.getChild(i));
                }
            }
        }
    }

    private void rewrite(
            List<BiplaneSqlParser.NameContext> name, UnaryOperator<List<String>> change) {
        List<String> parts = name.stream().map(Names::text).toList();
        List<String> changed = change.apply(parts);
        if (!changed.equals(parts)) {
            replace(name, String.join(".", changed.stream().map(Unparser::name).toList()));
        }
    }

    /** In canonical text, a type and its qualifier are one identifier. */
    private void rewriteType(List<BiplaneSqlParser.NameContext> name) {
        List<String> parts = List.of(Names.dotted(name).split("\\.", 2));
        List<String> changed = objects.apply(parts);
        if (!changed.equals(parts)) {
            replace(name, Unparser.name(String.join(".", changed)));
        }
    }

    /** ANTLR's positions count code points. */
    private void replace(List<BiplaneSqlParser.NameContext> name, String replacement) {
        text.replace(
                text.offsetByCodePoints(0, name.getFirst().getStart().getStartIndex()),
                text.offsetByCodePoints(0, name.getLast().getStop().getStopIndex() + 1),
                replacement);
    }
}
