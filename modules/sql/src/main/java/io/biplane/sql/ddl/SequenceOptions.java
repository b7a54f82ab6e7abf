package io.biplane.sql.ddl;

import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectStatement.Word;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.SequenceState;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.typing.TypeNames;

import org.jspecify.annotations.NullMarked;

import java.util.EnumMap;
import java.util.List;
import java.util.Optional;

/** The options of one CREATE or ALTER SEQUENCE. Source: PostgreSQL 15 manual, CREATE SEQUENCE. */
@NullMarked
final class SequenceOptions {
    /** That of a sequence without AS. */
    static final Kind USUAL_TYPE = Kind.INT8;

    private final EnumMap<Word, ObjectStatement.Numeric> numbers = new EnumMap<>(Word.class);
    private Optional<ObjectStatement.OfType> type = Optional.empty();
    private Optional<ObjectStatement.OwnedBy> owner = Optional.empty();

    SequenceOptions(List<ObjectStatement.SequenceOption> written) {
        for (ObjectStatement.SequenceOption option : written) {
            boolean isRepeated;
            switch (option) {
                case ObjectStatement.Numeric numeric ->
                    isRepeated = numbers.put(numeric.word(), numeric) != null;
                case ObjectStatement.OfType of -> {
                    isRepeated = type.isPresent();
                    type = Optional.of(of);
                }
                case ObjectStatement.OwnedBy by -> {
                    isRepeated = owner.isPresent();
                    owner = Optional.of(by);
                }
            }
            if (isRepeated) {
                throw new SqlException(
                        SqlState.SYNTAX_ERROR,
                        "conflicting or redundant options",
                        option.position());
            }
        }
    }

    Optional<ObjectStatement.OwnedBy> owner() {
        return owner;
    }

    static boolean isSequenceType(Kind kind) {
        return List.of(Kind.INT2, Kind.INT4, Kind.INT8).contains(kind);
    }

    /** The definition of a new sequence, whose type is {@code usual} unless AS is written. */
    SequenceDefinition define(Kind usual) {
        return define(usual, Optional.empty());
    }

    SequenceDefinition applyTo(SequenceDefinition old) {
        return define(old.type(), Optional.of(old));
    }

    private SequenceDefinition define(Kind usual, Optional<SequenceDefinition> old) {
        Kind kind = type.map(of -> TypeNames.resolve(of.type()).kind()).orElse(usual);
        check(isSequenceType(kind), "sequence type must be smallint, integer, or bigint");
        long increment = value(Word.INCREMENT)
                .or(() -> old.map(SequenceDefinition::increment))
                .orElse(1L);
        check(increment != 0, "INCREMENT must not be zero");
        // A bound that was the limit of the old type becomes that of the new one.
        long max = bound(
                Word.MAXVALUE,
                old.map(was -> was.max() == greatest(usual) ? greatest(kind) : was.max()),
                increment > 0 ? greatest(kind) : -1,
                kind);
        long min = bound(
                Word.MINVALUE,
                old.map(was -> was.min() == ~greatest(usual) ? ~greatest(kind) : was.min()),
                increment > 0 ? 1 : ~greatest(kind),
                kind);
        check(min < max, "MINVALUE (" + min + ") must be less than MAXVALUE (" + max + ")");
        long cache =
                value(Word.CACHE).or(() -> old.map(SequenceDefinition::cache)).orElse(1L);
        check(cache > 0, "CACHE (" + cache + ") must be greater than zero");
        SequenceDefinition definition = new SequenceDefinition(
                kind,
                value(Word.START)
                        .or(() -> old.map(SequenceDefinition::start))
                        .orElse(increment > 0 ? min : max),
                increment,
                min,
                max,
                cache,
                written(Word.CYCLE)
                        .map(cycle -> !cycle.isNo())
                        .or(() -> old.map(SequenceDefinition::isCycle))
                        .orElse(false),
                old.flatMap(SequenceDefinition::owner));
        checkWithin("START", definition.start(), definition);
        return definition;
    }

    /** The state after RESTART, if that is written; 22023 if it is out of the bounds. */
    SequenceState applyTo(SequenceState old, SequenceDefinition definition) {
        SequenceState state = written(Word.RESTART)
                .map(restart -> old.then(restart.value().orElse(definition.start()), false))
                .orElseGet(() -> old.then(old.last(), old.isCalled()));
        checkWithin("RESTART", state.last(), definition);
        return state;
    }

    private long bound(Word word, Optional<Long> old, long usual, Kind kind) {
        long bound = written(word)
                .map(option -> option.value().orElse(usual))
                .or(() -> old)
                .orElse(usual);
        check(
                bound <= greatest(kind) && bound >= ~greatest(kind),
                word + " (" + bound + ") is out of range for sequence data type "
                        + kind.standardName());
        return bound;
    }

    private static long greatest(Kind kind) {
        return Long.MAX_VALUE >> Byte.SIZE * (Long.BYTES - kind.binaryLength());
    }

    private Optional<ObjectStatement.Numeric> written(Word word) {
        return Optional.ofNullable(numbers.get(word));
    }

    private Optional<Long> value(Word word) {
        return written(word).flatMap(ObjectStatement.Numeric::value);
    }

    private static void checkWithin(String option, long value, SequenceDefinition bounds) {
        String subject = option + " value (" + value + ") cannot be ";
        check(value >= bounds.min(), subject + "less than MINVALUE (" + bounds.min() + ")");
        check(value <= bounds.max(), subject + "greater than MAXVALUE (" + bounds.max() + ")");
    }

    private static void check(boolean holds, String message) {
        if (!holds) {
            throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
        }
    }
}
