package io.biplane.scenario.migration;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The comments with which a tool divides a file. Source: the manual of each tool. */
enum Markers {
    /** Each changeset ends the one before it, with or without a semicolon. */
    LIQUIBASE("Liquibase formatted SQL", "--\\s*changeset\\s", "--\\s*changeset\\s"),
    GOOSE("goose", "--\\s*\\+goose\\s+up\\b", "--\\s*\\+goose\\s+down\\b"),
    SQL_MIGRATE("sql-migrate", "--\\s*\\+migrate\\s+up\\b", "--\\s*\\+migrate\\s+down\\b"),
    DBMATE("dbmate", "--\\s*migrate:up\\b", "--\\s*migrate:down\\b"),
    /** It splits the text at {@link #TERN_MARKER}, wherever that is. */
    TERN("tern", "(?!)", "(?!)"),
    MYBATIS("MyBatis Migrations", "(?!)", "--\\s*//\\s*@undo\\b"),
    PLAY("Play evolutions", "(#|--).*!Ups\\b", "(#|--).*!Downs\\b"),
    NODE_PG_MIGRATE("node-pg-migrate", "--[ \\t-]*up\\s+migration", "--[ \\t-]*down\\s+migration"),
    /** Small runners use {@code -- Up} and {@code -- Down}, or a variant such as {@code @up}. */
    UP_AND_DOWN("files with Up and Down sections", alone("up"), alone("down"));

    static final String TERN_MARKER = "---- create above / drop below ----";

    private static final Pattern LIQUIBASE_HEADER =
            Pattern.compile("(?i)\\s*--\\s*liquibase\\s+formatted");

    final String tool;
    final Pattern up;
    final Pattern down;

    Markers(String tool, String up, String down) {
        this.tool = tool;
        this.up = line(up);
        this.down = line(down);
    }

    private static String alone(String word) {
        return "--[ \\t-]*(\\+\\w+ |[@+!] ?)?" + word + ":?[ \\t-]*$";
    }

    private static Pattern line(String start) {
        return Pattern.compile("(?im)(?=[-#])(?<=^[ \\t]{0,40})" + start);
    }

    /** The markers that divide a file, if any do. */
    static Optional<Markers> of(String name, String text) {
        return Stream.of(values()).filter(markers -> markers.divide(name, text)).findFirst();
    }

    /** Markers that read like prose count only in pairs, and not in a file of another tool. */
    private boolean divide(String name, String text) {
        return switch (this) {
            case LIQUIBASE -> LIQUIBASE_HEADER.matcher(text).lookingAt();
            case TERN -> text.contains(TERN_MARKER) && !FlywayLayout.isMigration(name);
            case GOOSE, SQL_MIGRATE, DBMATE, MYBATIS, PLAY ->
                up.matcher(text).find() || down.matcher(text).find();
            case NODE_PG_MIGRATE ->
                MigrationNames.tool(name).isEmpty() && up.matcher(text).find();
            case UP_AND_DOWN ->
                MigrationNames.tool(name).isEmpty()
                        && up.matcher(text).find()
                        && down.matcher(text).find();
        };
    }
}
