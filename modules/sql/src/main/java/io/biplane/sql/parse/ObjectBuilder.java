package io.biplane.sql.parse;

import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectStatement.Word;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.types.Kind;

import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Builds each {@link ObjectStatement} from its parse tree. */
@NullMarked
final class ObjectBuilder {
    private final ExprBuilder exprs;

    ObjectBuilder(ExprBuilder exprs) {
        this.exprs = exprs;
    }

    ObjectStatement statement(BiplaneSqlParser.ObjectStatementContext context) {
        if (context instanceof BiplaneSqlParser.CreateSequenceContext create) {
            return new ObjectStatement.CreateSequence(
                    create.IF() != null,
                    Names.table(create.tableName()),
                    options(create.sequenceOption()));
        }
        if (context instanceof BiplaneSqlParser.AlterSequenceContext alter) {
            return new ObjectStatement.AlterSequence(
                    alter.IF() != null,
                    Names.table(alter.tableName()),
                    options(alter.sequenceOption()));
        }
        if (context instanceof BiplaneSqlParser.RenameObjectContext rename) {
            return new ObjectStatement.Rename(
                    word(ObjectType.values(), rename.kind),
                    rename.IF() != null,
                    Names.table(rename.tableName()),
                    Names.name(rename.name()));
        }
        if (context instanceof BiplaneSqlParser.CreateViewContext create) {
            if (create.replace != null) {
                RangeBuilder.expect("replace", create.replace);
            }
            return new ObjectStatement.CreateView(
                    create.replace != null,
                    create.IF() != null,
                    Names.table(create.tableName()),
                    columns(create.aliasColumns()),
                    exprs.queries().select(create.select()));
        }
        if (context instanceof BiplaneSqlParser.CreateTableAsContext create) {
            return new TableBuilder(exprs).createAs(create);
        }
        if (context instanceof BiplaneSqlParser.CreateTypeContext create) {
            return createType(create);
        }
        if (context instanceof BiplaneSqlParser.AlterTypeContext alter) {
            return alterType(alter);
        }
        if (context instanceof BiplaneSqlParser.CreateSchemaContext create) {
            return createSchema(create);
        }
        if (context instanceof BiplaneSqlParser.DropObjectsContext drop) {
            return new ObjectStatement.Drop(
                    word(ObjectType.values(), drop.kind),
                    drop.IF() != null,
                    drop.tableName().stream().map(Names::table).toList(),
                    drop.CASCADE() != null);
        }
        if (context instanceof BiplaneSqlParser.CommentOnContext comment) {
            return comment(comment);
        }
        BiplaneSqlParser.ShowObjectsContext show = (BiplaneSqlParser.ShowObjectsContext) context;
        return new ObjectStatement.Show(
                word(ObjectStatement.Listed.values(), show.kind),
                Optional.ofNullable(show.name()).map(Names::name));
    }

    private static <E extends Enum<E>> E word(E[] words, org.antlr.v4.runtime.Token token) {
        return Arrays.stream(words)
                .filter(word -> word.name().equalsIgnoreCase(token.getText()))
                .findFirst()
                .orElseThrow(() -> SqlParser.syntaxError(token));
    }

    private static List<Name> columns(BiplaneSqlParser.@Nullable AliasColumnsContext context) {
        return context == null ? List.of() : Names.names(context.name());
    }

    List<ObjectStatement.SequenceOption> options(List<BiplaneSqlParser.SequenceOptionContext> all) {
        return all.stream().map(this::option).toList();
    }

    private ObjectStatement.SequenceOption option(BiplaneSqlParser.SequenceOptionContext context) {
        int position = Names.position(context);
        if (context.AS() != null) {
            return new ObjectStatement.OfType(exprs.typeName(context.typeName()), position);
        }
        if (context.OWNED() != null) {
            return new ObjectStatement.OwnedBy(
                    Optional.of(Names.table(context.tableName()))
                            .filter(name -> !name.parts().equals(List.of("none"))),
                    position);
        }
        Word word = word(Word.values(), context.word.getStart());
        boolean isNo = context.NO() != null;
        boolean hasValue = context.INTEGER() != null;
        boolean fits = switch (word) {
            case CYCLE -> !hasValue;
            case MINVALUE, MAXVALUE -> isNo || hasValue;
            case RESTART -> !isNo;
            case INCREMENT, START, CACHE -> hasValue;
        };
        if (!fits) {
            throw SqlParser.syntaxError(context.getStop());
        }
        if (word == Word.CYCLE && !isNo) {
            throw Unsupported.SEQUENCE_CYCLE.at(position).toException();
        }
        return new ObjectStatement.Numeric(
                word,
                isNo,
                Optional.ofNullable(context.INTEGER()).map(digits -> (Long)
                        Kind.INT8.parse((context.MINUS() != null ? "-" : "") + digits.getText())),
                position);
    }

    private static ObjectStatement createType(BiplaneSqlParser.CreateTypeContext context) {
        if (context.ENUM() == null) {
            throw Unsupported.OTHER_USER_TYPE.at(Names.position(context)).toException();
        }
        return new ObjectStatement.CreateEnum(
                context.IF() != null,
                Names.table(context.tableName()),
                context.string().stream().map(Names::string).toList());
    }

    private static ObjectStatement alterType(BiplaneSqlParser.AlterTypeContext context) {
        BiplaneSqlParser.RenameInTypeContext rename = context.renameInType();
        if (rename != null) {
            TableName type = Names.table(context.tableName());
            if (rename.newName != null) {
                return new ObjectStatement.Rename(
                        ObjectType.TYPE, false, type, Names.name(rename.newName));
            }
            RangeBuilder.expect("value", rename.word);
            return new ObjectStatement.RenameValue(
                    type, Names.string(rename.label), Names.string(rename.newLabel));
        }
        RangeBuilder.expect("value", context.word);
        boolean isBefore = context.side != null && Names.text(context.side).equals("before");
        if (context.side != null && !isBefore) {
            RangeBuilder.expect("after", context.side);
        }
        return new ObjectStatement.AddValue(
                Names.table(context.tableName()),
                context.IF() != null,
                Names.string(context.label),
                Optional.ofNullable(context.neighbor).map(Names::string),
                isBefore);
    }

    private static ObjectStatement createSchema(BiplaneSqlParser.CreateSchemaContext context) {
        if (context.owner != null) {
            RangeBuilder.expect("authorization", context.word);
        }
        return new ObjectStatement.CreateSchema(
                context.IF() != null,
                context.tableName() == null
                        ? single(context.owner)
                        : Names.table(context.tableName()),
                Optional.ofNullable(context.owner).map(Names::text));
    }

    static ObjectStatement renameSchema(BiplaneSqlParser.RenameSchemaContext context) {
        TableName name = Names.table(context.tableName());
        if (name.table().equals("public")) {
            throw new SqlException(
                    SqlState.INVALID_SCHEMA_NAME,
                    "cannot modify schema \"public\"",
                    name.position());
        }
        return new ObjectStatement.Rename(
                ObjectType.SCHEMA, false, name, Names.name(context.newName));
    }

    private static TableName single(ParserRuleContext name) {
        return new TableName(List.of(Names.text(name)), Names.position(name));
    }

    private static ObjectStatement comment(BiplaneSqlParser.CommentOnContext context) {
        TableName name = Names.table(context.tableName());
        Optional<TableName> table = Optional.of(name).filter(any -> context.part != null);
        ObjectStatement.Commented target = Arrays.stream(ObjectStatement.Commented.values())
                .filter(one -> one.name().equalsIgnoreCase(context.kind.getText()))
                .findFirst()
                .orElseThrow(() -> Unsupported.COMMENT_ON
                        .at(
                                Names.position(context),
                                context.kind.getText().toUpperCase(Locale.ROOT))
                        .toException());
        return new ObjectStatement.Comment(
                target,
                table,
                context.part == null ? name : single(context.part),
                Optional.ofNullable(context.string()).map(Names::string));
    }
}
