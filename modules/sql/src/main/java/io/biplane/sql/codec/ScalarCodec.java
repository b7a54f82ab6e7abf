package io.biplane.sql.codec;

import static io.biplane.sql.codec.Forms.form;

import io.biplane.sql.ast.WindowFrame;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.SetFunction;
import io.biplane.sql.scalar.ZippedSets;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import java.util.List;
import java.util.Optional;

/** Scalars, aggregates and set-returning functions as bytes. */
final class ScalarCodec {
    private static final Scalar.Form[] SUBQUERIES = Scalar.Form.values();

    static final Forms<Scalar> ALL = new Forms<>(List.of(
            form(
                    1,
                    Scalar.Constant.class,
                    (constant, out) -> out.type(constant.type()).value(constant.value()),
                    ScalarCodec::constant),
            form(
                    2,
                    Scalar.Column.class,
                    (column, out) ->
                            out.number(column.index()).type(column.type()).text(column.name()),
                    in -> new Scalar.Column(in.number(), in.type(), in.text())),
            form(
                    3,
                    Scalar.Parameter.class,
                    (parameter, out) -> out.number(parameter.index()).type(parameter.type()),
                    in -> new Scalar.Parameter(in.number(), in.type())),
            form(
                    4,
                    Scalar.Argument.class,
                    (argument, out) -> out.number(argument.index())
                            .type(argument.type())
                            .text(argument.name()),
                    in -> new Scalar.Argument(in.number(), in.type(), in.text())),
            form(
                    5,
                    Scalar.Call.class,
                    (call, out) -> out.function(call.function()).scalars(call.arguments()),
                    in -> new Scalar.Call(in.function(), in.scalars())),
            form(
                    6,
                    Scalar.Cast.class,
                    (cast, out) ->
                            out.scalar(cast.operand()).type(cast.type()).flag(cast.isAssignment()),
                    in -> new Scalar.Cast(in.scalar(), in.type(), in.flag())),
            form(
                    7,
                    Scalar.And.class,
                    (and, out) -> out.scalar(and.left()).scalar(and.right()),
                    in -> new Scalar.And(in.scalar(), in.scalar())),
            form(
                    8,
                    Scalar.Or.class,
                    (or, out) -> out.scalar(or.left()).scalar(or.right()),
                    in -> new Scalar.Or(in.scalar(), in.scalar())),
            form(
                    9,
                    Scalar.Choice.class,
                    (choice, out) -> out.scalars(choice.conditions())
                            .scalars(choice.results())
                            .scalar(choice.otherwise()),
                    in -> new Scalar.Choice(in.scalars(), in.scalars(), in.scalar())),
            form(
                    10,
                    Scalar.Coalesce.class,
                    (coalesce, out) -> out.scalars(coalesce.items()),
                    in -> new Scalar.Coalesce(in.scalars())),
            form(
                    11,
                    Scalar.InList.class,
                    (in, out) -> out.scalar(in.operand()).scalars(in.items()),
                    in -> new Scalar.InList(in.scalar(), in.scalars())),
            form(
                    12,
                    Scalar.Now.class,
                    (now, out) -> out.type(now.type()),
                    in -> new Scalar.Now(in.type())),
            form(13, Scalar.RowId.class, (rowId, out) -> {}, in -> Scalar.RowId.ROW_ID),
            form(
                    14,
                    Scalar.Subquery.class,
                    (subquery, out) -> out.constant(subquery.form())
                            .rel((Rel) subquery.relation())
                            .scalars(subquery.arguments())
                            .type(subquery.type()),
                    in -> new Scalar.Subquery(
                            in.constant(SUBQUERIES), in.rel(), in.scalars(), in.type())),
            form(15, Scalar.WindowCall.class, ScalarCodec::write, ScalarCodec::windowCall),
            form(
                    16,
                    Scalar.AggregateResult.class,
                    (result, out) -> out.number(result.index()).type(result.type()),
                    in -> new Scalar.AggregateResult(in.number(), in.type())),
            form(
                    17,
                    Scalar.SetResult.class,
                    (result, out) -> out.number(result.index()).type(result.type()),
                    in -> new Scalar.SetResult(in.number(), in.type()))));

    private ScalarCodec() {}

    private static Scalar.Constant constant(PlanReader in) {
        SqlType type = in.type();
        return new Scalar.Constant(in.value(), type);
    }

    static void write(Scalar.WindowCall call, PlanWriter out) {
        out.text(call.name())
                .scalars(call.arguments())
                .scalars(call.partition())
                .list(
                        call.order(),
                        (key, to) -> to.scalar(key.scalar())
                                .flag(key.isDescending())
                                .flag(key.isNullsFirst()))
                .constant(call.frame().units());
        for (WindowFrame.Bound<Scalar> bound :
                List.of(call.frame().start(), call.frame().end())) {
            out.constant(bound.side()).maybeScalar(bound.offset());
        }
        out.constant(call.frame().exclusion()).type(call.type());
    }

    private static WindowFrame.Bound<Scalar> bound(PlanReader in) {
        return new WindowFrame.Bound<>(in.constant(WindowFrame.Side.values()), in.maybeScalar());
    }

    static Scalar.WindowCall windowCall(PlanReader in) {
        return new Scalar.WindowCall(
                in.text(),
                in.scalars(),
                in.scalars(),
                in.list(from -> new Scalar.WindowOrder(from.scalar(), from.flag(), from.flag())),
                new WindowFrame<>(
                        in.constant(WindowFrame.Units.values()),
                        bound(in),
                        bound(in),
                        in.constant(WindowFrame.Exclusion.values())),
                in.type());
    }

    /** An aggregate by its signature. */
    static void write(Aggregate aggregate, PlanWriter out) {
        out.text(aggregate.signature().name())
                .kind(aggregate.signature().operand())
                .maybeScalar(aggregate.operand())
                .flag(aggregate.isDistinct());
    }

    static Aggregate aggregate(PlanReader in) {
        String name = in.text();
        Kind operand = in.kind();
        return new Aggregate(
                Types.aggregate(name, operand)
                        .orElseThrow(() ->
                                PlanReader.unknown("aggregate " + name + "(" + operand + ")")),
                in.maybeScalar(),
                in.flag());
    }

    /** A set-returning function by its signature; zipped ones have no name, and their parts. */
    static void write(SetFunction function, PlanWriter out) {
        if (function.body() instanceof ZippedSets(List<SetFunction> parts)) {
            out.text("").list(parts, ScalarCodec::write);
        } else {
            out.text(function.name()).list(function.parameters(), (type, to) -> to.type(type));
        }
    }

    static SetFunction setFunction(PlanReader in) {
        String name = in.text();
        if (name.isEmpty()) {
            return ZippedSets.of(in.list(ScalarCodec::setFunction));
        }
        List<SqlType> parameters = in.list(PlanReader::type);
        Optional<SetFunction> found = SetFunction.isOfArray(name)
                ? SetFunction.ofArray(name, parameters)
                : SetFunction.overloads(name).stream()
                        .filter(function -> function.parameters().equals(parameters))
                        .findFirst();
        return found.orElseThrow(() -> PlanReader.unknown("function " + name + parameters));
    }
}
