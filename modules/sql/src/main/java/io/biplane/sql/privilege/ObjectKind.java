package io.biplane.sql.privilege;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The kinds of object that have privileges. Source: CockroachDB "Supported privileges". */
public enum ObjectKind {
    DATABASE("database"),
    SCHEMA("schema"),
    /** Also a view. */
    TABLE("relation"),
    SEQUENCE("sequence"),
    TYPE("type");

    private final String noun;

    ObjectKind(String noun) {
        this.noun = noun;
    }

    /** The word for it in refusals. */
    public String noun() {
        return noun;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The names of its privileges, for which ALL stands. */
    public List<String> privileges() {
        return Stream.of(ObjectPrivilege.values())
                .filter(privilege -> privilege.appliesTo(this))
                .map(ObjectPrivilege::name)
                .toList();
    }
}
