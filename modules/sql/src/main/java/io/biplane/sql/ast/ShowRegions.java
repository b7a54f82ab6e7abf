package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * A statement that shows the regions of the cluster or of databases.
 *
 * @param database absent for the current one, and in the forms that name none
 */
@NullMarked
public record ShowRegions(Form form, Optional<Name> database) implements ShowDefinitions {
    /** Which statement it is. */
    public enum Form {
        USE("SHOW REGIONS"),
        CLUSTER("SHOW REGIONS FROM CLUSTER"),
        ALL_DATABASES("SHOW REGIONS FROM ALL DATABASES"),
        DATABASE("SHOW REGIONS FROM DATABASE"),
        SURVIVAL_GOAL("SHOW SURVIVAL GOAL FROM DATABASE"),
        CREATE("SHOW CREATE DATABASE");

        private final String text;

        Form(String text) {
            this.text = text;
        }

        /** The words before the name. */
        public String text() {
            return text;
        }
    }
}
