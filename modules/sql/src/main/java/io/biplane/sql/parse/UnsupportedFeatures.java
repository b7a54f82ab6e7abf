package io.biplane.sql.parse;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Features that the grammar leaves out. A statement that could not be parsed is searched for their
 * words, so that its error names the feature instead of a token.
 */
@NullMarked
final class UnsupportedFeatures {
    private static final String DEFINES = "^(?:create(?: or replace)?|alter|drop) ";
    private static final String IN_DDL = "^(?:create|alter) .*?";

    /** @param words over the statement's words, each followed by a blank; group 1 is pointed at */
    private record Feature(Unsupported refusal, Pattern words) {
        Feature(Unsupported refusal, String words) {
            this(refusal, Pattern.compile(words));
        }
    }

    private static final List<Feature> FEATURES = List.of(
            new Feature(Unsupported.TRIGGER, DEFINES + "(?:constraint |event )?(trigger) "),
            new Feature(Unsupported.TRIGGER, IN_DDL + " (?:enable|disable) (?:\\w+ )?(trigger) "),
            new Feature(Unsupported.TRIGGER, "^(?:show create|comment on) (trigger) "),
            new Feature(Unsupported.SPATIAL, " (geometry|geography) \\( (?:\\w+ )(?:, \\d+ )?\\) "),
            new Feature(Unsupported.ROUTINE, DEFINES + "(function|procedure|routine|aggregate) "),
            new Feature(Unsupported.ROUTINE, "^(call|do) "),
            new Feature(
                    Unsupported.ROUTINE,
                    "^(?:grant|revoke|show|comment) .*?(?:on|all|create) (functions?|procedures?) "),
            new Feature(Unsupported.CLAUSE, "^alter table .*? type (?:\\S+ ){1,6}(collate) "),
            new Feature(Unsupported.FULL_TEXT, " (@) @ "),
            new Feature(Unsupported.PARTITION, "^show zone .*? (partition) "),
            new Feature(Unsupported.CLAUSE, "^create table .*? (as of system time) "),
            new Feature(Unsupported.TEMPORARY, DEFINES + "(?:global |local )?(temp|temporary) "),
            new Feature(Unsupported.TEMPORARY, "^select .*? into (temp|temporary) "),
            new Feature(Unsupported.PARTITION, IN_DDL + "(?<!\\() (partition) (?:all by|by|of) "),
            new Feature(Unsupported.PARTITION, IN_DDL + " (?:attach|detach) (partition) "),
            new Feature(Unsupported.PARTITION, "^(?:alter|show) (partitions?) "),
            new Feature(
                    Unsupported.OBJECT_OPTION,
                    DEFINES + "view .*? (with) (?:\\(|(?:local |cascaded )?check) "),
            new Feature(Unsupported.OBJECT_OPTION, DEFINES + "(recursive) view "),
            new Feature(
                    Unsupported.OBJECT_OPTION,
                    "^alter (?:view|sequence) .*? (set|reset|alter|rename) (?!to )"),
            new Feature(Unsupported.OBJECT_OPTION, "^alter type .*? (set|drop|alter) "),
            new Feature(Unsupported.OTHER_USER_TYPE, DEFINES + "(domain) "),
            new Feature(Unsupported.GROUPING_SETS, " (grouping) sets \\( "),
            new Feature(Unsupported.GROUPING_SETS, " (?:by|,) (rollup|cube) \\( "),
            new Feature(Unsupported.GROUPING_SETS, " group by (\\() \\) "),
            new Feature(
                    Unsupported.SUPER_REGION,
                    "^(?:alter database \\S+ \\S+|show) (super) regions? "),
            new Feature(Unsupported.PLACEMENT, "^(?:create|alter) database \\S+.*? (placement) "),
            new Feature(Unsupported.ALTER_LOCALITY, "^alter database \\S+ alter (locality) "));

    /** Clauses whose words are too common to count unless the syntax error is among them. */
    private static final List<Pattern> CLAUSES = Stream.of(
                    "(with comment) ",
                    "(collate|collation for) \\S+ ",
                    "on (materialized) view \\S+ ",
                    "show create (all schedules|type|(?:secondary )?indexes) \\S+ ",
                    "(?:commit|rollback) (?:\\w+ )?(and) (?:no )?chain ",
                    "(?<=^)(?:begin|start|set) (?:\\S+ ){0,12}?((?:not )?deferrable) ",
                    "set (?:session |local )?(schema) _ ",
                    "(?:show|reset) (session all) ",
                    "reset (time zone) ",
                    "for (read only) ",
                    "prepare (transaction) _ ",
                    "into \\S+ (@) ",
                    "for (changefeed) \\S+ ",
                    "with (experimental copy|revision start time) ",
                    "_ (newer than|older than) ",
                    "(kms) = \\( ",
                    "changefeed for (database) \\S+ ",
                    "changefeed for .*? (family) ",
                    "show (automatic|running|paused) (?:jobs?|schedules) ",
                    "(?:pause|resume|cancel) (all) \\w+ jobs ",
                    "[(,] (like) ",
                    "(vector) index \\S+ \\S+ ",
                    "order by (primary key|index) \\S+ ",
                    "\\) (with ordinality) ",
                    "(experimental_audit) set ",
                    "(per node|per session) cache ",
                    "(rename to) \\S+ \\. ",
                    "on (?:table )?(\\*) ",
                    "(index) \\S+ \\. \\S+ \\S+ ",
                    "@ (primary) ",
                    "for (grantee) ",
                    "show (?:enums|sequences|schemas) from \\S+ (\\.) ",
                    "create all (external) ",
                    "\\) \\. (\\*) ",
                    "(?:inner|left|right|full|outer) (hash|merge|lookup|inverted|straight) join ",
                    "\\( \\S+ (similar) \\S+ escape ",
                    "^set cluster setting .*? (\\$\\d+) ",
                    "unique (without index) ",
                    "(?:to|by|for|role|user) (current_user|session_user) ",
                    "(?<=^)table (\\() ",
                    "(?:into|in) (\\() _ , ")
            .map(words -> Pattern.compile("(?<!\\S)" + words))
            .toList();

    private UnsupportedFeatures() {}

    /** The refusal of the feature that {@code tokens} use; {@code failure} if they use none. */
    static SqlException explain(List<Token> tokens, SqlException failure) {
        StringBuilder words = new StringBuilder();
        for (Token token : tokens) {
            String text = token.getText();
            boolean isPlain = text.chars().allMatch(c -> c > ' ' && c != '"' && c != '\'');
            words.append(isPlain ? text.toLowerCase(Locale.ROOT) : "_").append(' ');
        }
        for (Feature feature : FEATURES) {
            Matcher found = feature.words().matcher(words);
            if (found.find()) {
                return refusal(feature.refusal(), found, tokens, words);
            }
        }
        int failed = (int) tokens.stream()
                .takeWhile(token -> token.getStartIndex() + 1 < failure.error().position())
                .count();
        int at = offset(words, failed);
        for (Pattern clause : CLAUSES) {
            Matcher found = clause.matcher(words);

            while (failure.error().state() == SqlState.SYNTAX_ERROR
                    && found.find()
                    && found.start() <= at) {
                if (at < found.end()) {
                    return refusal(Unsupported.CLAUSE, found, tokens, words);
                }
            }
        }
        return failure;
    }

    /** Where the word of a token begins. */
    private static int offset(StringBuilder words, int token) {
        int at = 0;
        for (int i = 0; i < token; i++) {
            at = words.indexOf(" ", at) + 1;
        }
        return at;
    }

    private static SqlException refusal(
            Unsupported feature, Matcher found, List<Token> tokens, StringBuilder words) {
        long index = words.chars().limit(found.start(1)).filter(c -> c == ' ').count();
        return feature.at(
                        tokens.get((int) index).getStartIndex() + 1,
                        found.group(1).toUpperCase(Locale.ROOT))
                .toException();
    }
}
