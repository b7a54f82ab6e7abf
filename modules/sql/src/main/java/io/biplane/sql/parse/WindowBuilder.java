package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.WindowFrame;
import io.biplane.sql.ast.WindowFrame.Bound;
import io.biplane.sql.ast.WindowFrame.Side;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.BiplaneSqlParser.NamedWindowContext;

import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * OVER from its parse tree. A name from the WINDOW clause is replaced by its definition here, so
 * the syntax tree has no named windows. Source: PostgreSQL 15 manual, SELECT, "WINDOW Clause".
 */
@NullMarked
final class WindowBuilder {
    private final ExprBuilder exprs;

    private record Window(
            List<Expr> partition, List<Query.Sort> order, Optional<WindowFrame<Expr>> frame) {}

    WindowBuilder(ExprBuilder exprs) {
        this.exprs = exprs;
    }

    /** {@code call} with the OVER clause of {@code primary}. */
    Expr over(Expr call, BiplaneSqlParser.PrimaryContext primary) {
        List<NamedWindowContext> named = visibleFrom(primary);
        Window window = primary.windowName == null
                ? window(primary.window(), named)
                : named(primary.windowName, named);
        return new Expr.Windowed(
                call,
                window.partition(),
                window.order(),
                window.frame().orElse(WindowFrame.standard()));
    }

    /** Checks the definitions of a WINDOW clause, also those that no call uses. */
    void check(List<NamedWindowContext> named) {
        if (named.size() > SqlParser.NESTING_MAX) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX,
                    "more than " + SqlParser.NESTING_MAX + " named windows in one query",
                    Names.position(named.get(0)));
        }
        TreeSet<String> names = new TreeSet<>();
        for (int i = 0; i < named.size(); i++) {
            NamedWindowContext one = named.get(i);
            // Each use copies a definition, so nested ones would grow exponentially.
            for (ParserRuleContext outer = one.getParent();
                    outer != null;
                    outer = outer.getParent()) {
                if (outer instanceof NamedWindowContext) {
                    throw new SqlException(
                            SqlState.STATEMENT_TOO_COMPLEX,
                            "a WINDOW clause cannot be nested in a window definition",
                            Names.position(one));
                }
            }
            if (!names.add(Names.text(one.name()))) {
                throw error("window \"" + Names.text(one.name()) + "\" is already defined", one);
            }
            window(one.window(), named.subList(0, i));
        }
    }

    /** The WINDOW clause of the SELECT whose select list or ORDER BY contains {@code call}. */
    private static List<NamedWindowContext> visibleFrom(ParserRuleContext call) {
        for (ParserRuleContext outer = call; outer != null; outer = outer.getParent()) {
            if (outer instanceof NamedWindowContext) {
                throw error("window functions are not allowed in window definitions", call);
            }
            if (outer instanceof BiplaneSqlParser.QueryPrimaryContext block) {
                return block.namedWindow();
            }
            if (outer instanceof BiplaneSqlParser.SelectContext select) {
                BiplaneSqlParser.QueryPrimaryContext block =
                        select.unionArms().intersectArms(0).queryPrimary(0);
                while (block.select() != null) {
                    block = block.select().unionArms().intersectArms(0).queryPrimary(0);
                }
                return block.namedWindow();
            }
        }
        return List.of();
    }

    private Window named(BiplaneSqlParser.NameContext name, List<NamedWindowContext> named) {
        for (int i = 0; i < named.size(); i++) {
            if (Names.text(named.get(i).name()).equals(Names.text(name))) {
                return window(named.get(i).window(), named.subList(0, i));
            }
        }
        throw new SqlException(
                SqlState.UNDEFINED_OBJECT,
                "window \"" + Names.text(name) + "\" does not exist",
                Names.position(name));
    }

    private Window window(BiplaneSqlParser.WindowContext context, List<NamedWindowContext> named) {
        Window own = new Window(
                exprs.exprs(context.expr()),
                exprs.queries().sorts(context.orderItem()),
                Optional.ofNullable(context.frame()).map(this::frame));
        if (context.base == null) {
            return own;
        }
        Window base = named(context.base, named);
        String name = "window \"" + Names.text(context.base) + "\"";
        if (!own.partition().isEmpty()) {
            throw error("cannot override PARTITION BY clause of " + name, context);
        }
        if (!own.order().isEmpty() && !base.order().isEmpty()) {
            throw error("cannot override ORDER BY clause of " + name, context);
        }
        if (base.frame().isPresent()) {
            throw error("cannot copy " + name + " because it has a frame clause", context);
        }
        return new Window(
                base.partition(), own.order().isEmpty() ? base.order() : own.order(), own.frame());
    }

    private WindowFrame<Expr> frame(BiplaneSqlParser.FrameContext context) {
        Bound<Expr> start = bound(context.frameBound(0));
        Bound<Expr> end = context.BETWEEN() == null
                ? new Bound<>(Side.CURRENT_ROW)
                : bound(context.frameBound(1));
        if (start.side() == Side.UNBOUNDED_FOLLOWING) {
            throw error("frame start cannot be UNBOUNDED FOLLOWING", context.frameBound(0));
        }
        if (end.side() == Side.UNBOUNDED_PRECEDING) {
            throw error("frame end cannot be UNBOUNDED PRECEDING", context.frameBound(1));
        }
        if (start.side().compareTo(end.side()) > 0) {
            throw error("frame cannot end before it starts", context);
        }
        WindowFrame.Exclusion exclusion = context.EXCLUDE() == null
                ? WindowFrame.Exclusion.NO_OTHERS
                : context.GROUP() != null
                        ? WindowFrame.Exclusion.GROUP
                        : keyword(WindowFrame.Exclusion.values(), context.excluded);
        return new WindowFrame<>(
                keyword(WindowFrame.Units.values(), List.of(context.units)), start, end, exclusion);
    }

    private Bound<Expr> bound(BiplaneSqlParser.FrameBoundContext context) {
        if (context.current != null) {
            RangeBuilder.expect("current", context.current);
            return new Bound<>(Side.CURRENT_ROW);
        }
        boolean isPreceding = context.PRECEDING() != null;
        return context.expr().getText().equalsIgnoreCase("unbounded")
                ? new Bound<>(isPreceding ? Side.UNBOUNDED_PRECEDING : Side.UNBOUNDED_FOLLOWING)
                : new Bound<>(
                        isPreceding ? Side.PRECEDING : Side.FOLLOWING,
                        Optional.of(exprs.expr(context.expr())));
    }

    private static <E extends Enum<E>> E keyword(
            E[] constants, List<BiplaneSqlParser.NameContext> words) {
        String written =
                words.stream().map(ParserRuleContext::getText).collect(Collectors.joining("_"));
        return Arrays.stream(constants)
                .filter(constant -> constant.name().equalsIgnoreCase(written))
                .findFirst()
                .orElseThrow(() -> SqlParser.syntaxError(words.get(0).getStart()));
    }

    private static SqlException error(String message, ParserRuleContext at) {
        return new SqlException(SqlState.WINDOWING_ERROR, message, Names.position(at));
    }
}
