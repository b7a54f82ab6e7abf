package io.biplane.sql.parse;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

/**
 * How COPY writes rows. Source: PostgreSQL 15 manual, "COPY", file formats.
 *
 * @param isBinary only from the client; the other fields then have no effect
 * @param isCsv otherwise text with backslashes
 * @param hasHeader whether the first line names the columns
 * @param nullText what stands for NULL
 * @param quote of csv, around values that need it
 * @param escape of csv, before a quote within a value
 */
public record CopyFormat(
        boolean isBinary,
        boolean isCsv,
        boolean hasHeader,
        char delimiter,
        String nullText,
        char quote,
        char escape) {
    /** Takes options in any order; what is not said depends on the format. */
    static final class Builder {
        private static final char UNSAID = '\0';
        private boolean isBinary;
        private boolean isCsv;
        private boolean hasHeader;
        /** Delimiter, quote, escape. */
        private final char[] characters = {UNSAID, UNSAID, UNSAID};

        private final StringBuilder nullText = new StringBuilder("\0");

        void binary() {
            isBinary = true;
        }

        void csv(boolean is) {
            isCsv = is;
        }

        void header(boolean has) {
            hasHeader = has;
        }

        void nullText(String text) {
            nullText.setLength(0);
            nullText.append(text);
        }

        void character(String option, String value, int position) {
            if (value.length() != 1 || "\r\n".contains(value)) {
                throw new SqlException(
                        SqlState.FEATURE_NOT_SUPPORTED,
                        "COPY " + option + " must be a single one-byte character",
                        position);
            }
            int index = option.equals("delimiter") ? 0 : option.equals("quote") ? 1 : 2;
            characters[index] = value.charAt(0);
        }

        private char said(int index, char otherwise) {
            return characters[index] == UNSAID ? otherwise : characters[index];
        }

        CopyFormat build() {
            char quote = said(1, '"');
            boolean isNullSaid = nullText.indexOf("\0") < 0;
            return new CopyFormat(
                    isBinary,
                    isCsv,
                    hasHeader,
                    said(0, isCsv ? ',' : '\t'),
                    isNullSaid ? nullText.toString() : isCsv ? "" : "\\N",
                    quote,
                    said(2, quote));
        }
    }
}
