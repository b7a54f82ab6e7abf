package io.biplane.sql.typing;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.SessionInfo;
import io.biplane.sql.scalar.SessionNeed;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.types.style.TextStyle;

import java.util.ArrayList;
import java.util.List;

/**
 * The types of a statement's placeholders, settled as they meet their surroundings; and whether any
 * of its expressions asks the session or its catalog.
 */
public final class Parameters {
    private final List<SqlType> types = new ArrayList<>();
    private final SessionInfo constants;
    private SessionNeed need = SessionNeed.NONE;
    private UserTypes userTypes = UserTypes.NONE;
    private TextStyle literals;
    private boolean isOfStoredText;

    /** For stored text. {@code declared} may be shorter than {@code count} and hold UNKNOWN. */
    public Parameters(int count, List<SqlType> declared) {
        this(count, declared, TextSettings.DEFAULT);
        isOfStoredText = true;
    }

    /** The same in a session where text means what {@code settings} say. */
    public Parameters(int count, List<SqlType> declared, TextSettings settings) {
        this.constants = SessionInfo.ofConstants(settings);
        this.literals = constants.style();
        for (int i = 0; i < count; i++) {
            SqlType type = i < declared.size() ? declared.get(i) : SqlType.UNKNOWN;
            types.add(SqlType.of(Types.inStatement(type.kind())));
        }
    }

    /** The placeholder as far as its type is known; 42P02 where none are allowed. */
    public Scalar reference(int number) {
        if (number > types.size()) {
            throw new SqlException(
                    SqlState.UNDEFINED_PARAMETER, "there is no parameter $" + number);
        }
        return new Scalar.Parameter(number - 1, types.get(number - 1));
    }

    /** {@code parameter}, which had no type where it stood, as a value of {@code type}. */
    public Scalar settle(Scalar.Parameter parameter, SqlType type) {
        int index = parameter.index();
        SqlType known = types.get(index);
        if (known.kind() == Kind.UNKNOWN) {
            types.set(index, type.base());
            return new Scalar.Parameter(index, type.base());
        }
        Scalar settled = new Scalar.Parameter(index, known);
        return known.equals(type.base()) ? settled : new Scalar.Cast(settled, type.base(), false);
    }

    /** A view or constraint from an older backup may have what a new statement is refused for. */
    public boolean isOfStoredText() {
        return isOfStoredText;
    }

    public void readStoredText(boolean isStored) {
        isOfStoredText = isStored;
    }

    /** The enums that casts can name. */
    public UserTypes userTypes() {
        return userTypes;
    }

    public void useTypes(UserTypes known) {
        userTypes = known;
    }

    /** How string literals become values: as in the session, or in that which created a view. */
    public TextStyle literals() {
        return literals;
    }

    public void readLiteralsBy(TextStyle style) {
        literals = style;
    }

    /** What constants are computed with. */
    SessionInfo constants() {
        return constants;
    }

    /** Notes what an expression asks for when it is computed. */
    public void need(SessionNeed more) {
        need = more.compareTo(need) > 0 ? more : need;
    }

    /** The most that any expression asks for. */
    public SessionNeed need() {
        return need;
    }

    /** All types; fails with 42P18 if one is not settled. */
    public List<SqlType> settled() {
        for (int i = 0; i < types.size(); i++) {
            if (types.get(i).kind() == Kind.UNKNOWN) {
                throw new SqlException(
                        SqlState.INDETERMINATE_DATATYPE,
                        "could not determine data type of placeholder $" + (i + 1));
            }
        }
        return List.copyOf(types);
    }
}
