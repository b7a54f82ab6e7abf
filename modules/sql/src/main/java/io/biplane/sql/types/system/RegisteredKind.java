package io.biplane.sql.types.system;

import static io.biplane.sql.types.Conversion.Context.IMPLICIT;

import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.style.TextStyle;

import java.util.ArrayList;
import java.util.List;

/** REGCLASS and its like: an object id that is read and shown as the object's name. */
public final class RegisteredKind extends OidKind {
    private final ObjectNames names;
    /** How no object is shown. */
    private final String none;
    /** Types that name the same objects in another way. */
    private final List<Kind> alike;

    public RegisteredKind(String name, int oid, int arrayOid, ObjectNames names) {
        this(name, oid, arrayOid, names, "-", List.of());
    }

    /**
     * @param none how no object is shown
     * @param alike types that name the same objects in another way
     */
    public RegisteredKind(
            String name, int oid, int arrayOid, ObjectNames names, String none, List<Kind> alike) {
        super(new Entry(name, oid, arrayOid, Category.NUMERIC));
        this.names = names;
        this.none = none;
        this.alike = List.copyOf(alike);
    }

    /** All but the names of built-in types are in a catalog. */
    @Override
    public boolean isStyled() {
        return true;
    }

    @Override
    public boolean isNamed() {
        return isStyled();
    }

    /** A number, a dash for none, or a name. */
    @Override
    public Object parse(String text) {
        return parse(text, TextStyle.DEFAULT);
    }

    @Override
    public Object parse(String text, TextStyle style) {
        String name = text.strip();
        if (name.equals("-")) {
            return 0L;
        }
        if (name.matches("[0-9]+")) {
            return super.parse(name);
        }
        return names.oid(name).orElseGet(() -> style.names().oid(sqlName(), name));
    }

    /** Without a catalog its number. */
    @Override
    public String format(Object value) {
        long oid = (Long) value;
        return oid == 0 ? none : names.name(oid).orElse(value.toString());
    }

    @Override
    public String format(Object value, TextStyle style) {
        long oid = (Long) value;
        return oid == 0
                ? none
                : names.name(oid).orElseGet(() -> style.names().name(sqlName(), oid));
    }

    @Override
    public Kind general() {
        return OID;
    }

    @Override
    public List<Conversion> conversions() {
        List<Conversion> all = new ArrayList<>(super.conversions());
        all.add(new Conversion(this, OID, IMPLICIT, Conversion.SAME));
        all.add(new Conversion(OID, this, IMPLICIT, value -> value));
        for (Kind other : alike) {
            all.add(new Conversion(this, other, IMPLICIT, value -> value));
            all.add(new Conversion(other, this, IMPLICIT, value -> value));
        }
        return all;
    }
}
