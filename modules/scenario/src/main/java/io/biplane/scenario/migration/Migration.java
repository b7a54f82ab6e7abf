package io.biplane.scenario.migration;

import io.biplane.scenario.script.BadScript;
import io.biplane.scenario.script.SqlFile;
import io.biplane.scenario.script.SqlScanner;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.scenario.source.Note;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One file to apply.
 *
 * @param statements they leave no transaction open
 * @param skipped its sections that are not applied
 */
public record Migration(SqlFile file, List<SqlStatement> statements, List<Note> skipped) {
    private static final Pattern NEVER = Pattern.compile("(?!)");
    private static final String UNDO_SECTION = "skipped: an undo section";

    /** The directives with which goose, sql-migrate, dbmate and tern open no transaction. */
    private static final Pattern NO_TRANSACTION = Pattern.compile(
            "(?i)\\+goose\\s+NO TRANSACTION|up\\s+(notransaction|transaction:false)|tern: disable-tx");

    public Migration {
        statements = List.copyOf(statements);
        skipped = List.copyOf(skipped);
    }

    /** @throws BadScript if the file cannot be split, or leaves its own transaction open */
    public static Migration read(SqlFile written) throws BadScript {
        // MyBatis names its history table by a variable. The blanks keep all positions.
        String text = written.text().replace("${changelog}", "changelog   ");
        Optional<Markers> markers = Markers.of(written.name(), text);
        int end = markers.equals(Optional.of(Markers.TERN))
                ? text.indexOf(Markers.TERN_MARKER)
                : text.length();
        SqlFile file = new SqlFile(written.name(), text.substring(0, end), written.position());
        Pattern down = markers.map(found -> found.down).orElse(NEVER);
        Matcher up = markers.map(found -> found.up).orElse(NEVER).matcher(file.text());
        boolean isPlay = markers.equals(Optional.of(Markers.PLAY));
        boolean isLiquibase = markers.equals(Optional.of(Markers.LIQUIBASE));
        List<SqlStatement> statements = new ArrayList<>();
        List<Note> skipped = new ArrayList<>();
        int at = 0;
        if (isPlay || isLiquibase || markers.equals(Optional.of(Markers.NODE_PG_MIGRATE))) {
            at = afterMarker(up, 0, file);
            if (file.text().substring(0, at).lines().anyMatch(Migration::isCode)) {
                String first = isLiquibase ? "first changeset" : "up section";
                skipped.add(file.note(0, "skipped: the text before the " + first));
            }
        }
        while (at < file.text().length()) {
            at = SqlScanner.readSetUp(file, at, down, statements);
            if (at < end && !isLiquibase) {
                skipped.add(file.note(at, UNDO_SECTION));
            }
            at = afterMarker(up, at, file);
        }
        if (end < text.length()) {
            skipped.add(written.note(end, UNDO_SECTION));
        }
        if (isPlay) {
            statements.replaceAll(
                    one -> new SqlStatement(file, one.offset(), one.text().replace(";;", ";")));
        }
        boolean hasRunner = (markers.isPresent() || FlywayLayout.isMigration(file.name()))
                && !NO_TRANSACTION.matcher(file.text()).find();
        return new Migration(file, balanced(statements, hasRunner), skipped);
    }

    private static boolean isCode(String line) {
        return !line.matches("\\s*(#.*|--.*)?");
    }

    /** The end of the next line with an up marker, or of the file. */
    private static int afterMarker(Matcher up, int from, SqlFile file) {
        int end = up.find(from) ? file.text().indexOf('\n', up.end()) : -1;
        return end < 0 ? file.text().length() : end;
    }

    /**
     * Most tools run a file in a transaction, which the file may commit and open again. Here the
     * statements commit one by one, so the first COMMIT is dropped, and the tool's last is added.
     *
     * @param hasRunner whether the file is known to be of such a tool
     */
    private static List<SqlStatement> balanced(List<SqlStatement> written, boolean hasRunner)
            throws BadScript {
        List<SqlStatement> statements = new ArrayList<>();
        Optional<SqlStatement> begin = Optional.empty();
        boolean isRunnersClosed = false;
        for (SqlStatement statement : written) {
            boolean isCommit = statement.kind() == SqlStatement.Kind.COMMIT;
            isRunnersClosed |= isCommit && (hasRunner || begin.isEmpty());
            if (!isCommit || begin.isPresent()) {
                statements.add(statement);
            }
            begin = statement.kind().leavesOpen(begin.isPresent())
                    ? Optional.of(begin.orElse(statement))
                    : Optional.empty();
        }
        if (begin.isPresent()) {
            SqlStatement open = begin.get();
            if (!isRunnersClosed) {
                throw new BadScript(
                        open.file(), open.offset(), "this transaction never ends", "add COMMIT;");
            }
            statements.add(new SqlStatement(open.file(), open.offset(), "COMMIT"));
        }
        return statements;
    }
}
