package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;

/** The loss that a multi-region database must survive. Stored by position. */
@NullMarked
public enum SurvivalGoal {
    ZONE,
    REGION;

    /** As SHOW DATABASES prints it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
