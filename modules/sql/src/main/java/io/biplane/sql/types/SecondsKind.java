package io.biplane.sql.types;

import org.jspecify.annotations.NullMarked;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * A kind whose values are microseconds, and whose types may keep fewer digits of a second. The
 * width of such a type is its precision plus 1, since a width of 0 means all six digits.
 */
@NullMarked
public abstract class SecondsKind extends Kind.OfLong {
    private static final int PRECISION_MAX = 6;

    protected SecondsKind(Entry entry) {
        super(entry, Long.BYTES);
    }

    /** As in PostgreSQL, a precision above 6 means 6. */
    @Override
    public final Optional<SqlType> withModifiers(List<Integer> modifiers) {
        int precision = modifiers.get(0);
        return modifiers.size() == 1
                ? Optional.of(new SqlType(this, precision < PRECISION_MAX ? precision + 1 : 0, 0))
                : Optional.empty();
    }

    /** {@code atttypmod} is the precision itself, without the offset of other types. */
    @Override
    public final int modifier(int width, int scale) {
        return width - 1 - MODIFIER_OFFSET;
    }

    @Override
    public final String standardName(int modifier) {
        return modifier < 0
                ? standardName()
                : standardName().replaceFirst(" ", "(" + modifier + ") ");
    }

    @Override
    public final String describe(int width, int scale) {
        return width == 0 ? name() : name() + "(" + (width - 1) + ")";
    }

    /** Rounds half away from zero. Source: PostgreSQL's {@code AdjustTimestampForTypmod}. */
    @Override
    public final Object fit(Object value, SqlType type, boolean isAssignment) {
        if (type.width() == 0
                || !(value instanceof Long micros)
                || TimestampText.isInfinite(micros)) {
            return value;
        }
        long unit = BigInteger.TEN.pow(PRECISION_MAX + 1 - type.width()).longValue();
        return Long.signum(micros) * ((Math.abs(micros) + unit / 2) / unit * unit);
    }
}
