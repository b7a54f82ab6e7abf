package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.style.CatalogNames;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.types.style.TextStyle;
import io.biplane.sql.typing.Parameters;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text that a descriptor stores for a DEFAULT or an index predicate. Other sessions parse that
 * text, so a literal that depends on the time zone or the interval style is replaced by one that
 * does not: {@code '2026-01-01 12:00'} from Berlin becomes {@code '2026-01-01 11:00:00+00'}.
 */
@NullMarked
final class StoredExpressions {
    /** In canonical text: a quoted name, a bytes literal, or a string literal as group 1. */
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"|x'[^']*+'|((?:'[^']*+')++)");

    private StoredExpressions() {}

    /**
     * @param settings of the session that defines the expression
     * @param binder binds the expression where it belongs, and throws if it does not fit there
     */
    static String text(Expr expr, TextSettings settings, BiConsumer<Expr, Parameters> binder) {
        binder.accept(expr, new Parameters(0, List.of(), settings));
        String sql = Unparser.unparse(expr);
        // A placeholder gets its type from its surroundings exactly as a string literal does.
        int count = (int) QUOTED.matcher(sql)
                .results()
                .filter(found -> found.group(1) != null)
                .count();
        Parameters types = new Parameters(count, List.of(), settings);
        binder.accept(
                ChangeBinder.parse(replaceStrings(sql, (number, literal) -> "$" + number)), types);
        TextStyle style = new TextStyle(settings, CatalogNames.NONE);
        return replaceStrings(
                sql,
                (number, literal) ->
                        portable(literal, types.reference(number).type().kind(), style));
    }

    private static String portable(String literal, Kind kind, TextStyle style) {
        if (!kind.isReadByStyle() || kind.isNamed()) {
            return literal;
        }
        String text = ((Expr.StringLiteral) ChangeBinder.parse(literal)).value();
        return Unparser.unparse(new Expr.StringLiteral(kind.format(kind.parse(text, style)), 0));
    }

    /** @param replacement of a string literal, given its number from 1 and its quoted text */
    private static String replaceStrings(
            String sql, BiFunction<Integer, String, String> replacement) {
        StringBuilder replaced = new StringBuilder();
        Matcher quoted = QUOTED.matcher(sql);
        int number = 0;
        while (quoted.find()) {
            String text = quoted.group(1) == null
                    ? quoted.group()
                    : replacement.apply(++number, quoted.group());
            quoted.appendReplacement(replaced, Matcher.quoteReplacement(text));
        }
        return quoted.appendTail(replaced).toString();
    }
}
