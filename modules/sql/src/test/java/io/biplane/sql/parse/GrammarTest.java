package io.biplane.sql.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class GrammarTest {
    private static void assertParsesInSllMode(String sql) {
        BiplaneSqlParser parser = new BiplaneSqlParser(
                new CommonTokenStream(new BiplaneSqlLexer(CharStreams.fromString(sql))));
        parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
        parser.setErrorHandler(new BailErrorStrategy());
        assertThatCode(parser::singleStatement).as(sql).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE t (a INT8 NOT VISIBLE NOT NULL DEFAULT 0:::INT8 ON UPDATE 1, b INT8 AS (a) VIRTUAL, c INT8 REFERENCES u ON UPDATE CASCADE, PRIMARY KEY (a DESC) USING HASH WITH (bucket_count = 4))",
                "CREATE TABLE t (at TIMESTAMP WITH TIME ZONE, INVERTED INDEX (s gin_trgm_ops), UNIQUE (lower(s) DESC) STORING (a) WHERE a > 0 NOT VISIBLE)",
                "ALTER TABLE t ALTER PRIMARY KEY USING COLUMNS (a), SET (ttl = 'on'), ADD CONSTRAINT IF NOT EXISTS c UNIQUE (a) NOT VALID",
                "WITH j AS (SHOW JOBS) SELECT INTERVAL '1' DAY, ~a << 2, s LIKE ANY (b) FROM j, [SHOW RANGES FROM TABLE t], t@i FOR UPDATE NOWAIT LIMIT 1",
                "DELETE FROM t@{FORCE_INDEX=i} WHERE a > 0 ORDER BY a LIMIT 1 RETURNING NOTHING",
                "ALTER ROLE r IN DATABASE d SET search_path = a, b",
                "CREATE TABLE t (a PRIMARY KEY FAMILY f, b, FAMILY g (b)) AS SELECT d.s.t.a::d.s.e, s.t.b",
                "CREATE TABLE t (PRIMARY KEY (a), FAMILY f (a), a d.s.e[])",
                "CREATE ROLE r CREATEDB VALID UNTIL '2030-01-01' CONNECTION LIMIT -1",
                "BACKUP d.t INTO $$s3://b$$"
            })
    void when_aStatementIsValid_then_theFastModeParsesIt(String sql) {
        assertParsesInSllMode(sql);
    }

    @Test
    void when_postgresDoesNotReserveAWord_then_itCanNameAColumn() throws IOException {
        for (String line : Files.readAllLines(
                Path.of("src/main/resources/io/biplane/sql/scalar/keywords.txt"))) {
            String[] cells = line.split(" ");
            if (cells[1].matches("[UC]")) {
                assertParsesInSllMode("CREATE TABLE t (@ INT8)".replace("@", cells[0]));
                assertParsesInSllMode(
                        "SELECT @, t.@ FROM t WHERE @ = 1 ORDER BY @".replace("@", cells[0]));
                assertParsesInSllMode("UPDATE t SET @ = @ + 1".replace("@", cells[0]));
            }
        }
    }

    @Test
    void when_aSemicolonIsWithinDollarQuotes_then_itEndsNoStatement() {
        assertThat(SqlScript.split("SELECT $f$ a; $$; ' $f$; SELECT a$$, $1; SELECT $$;"))
                .extracting(SqlScript.Piece::text)
                .containsExactly("SELECT $f$ a; $$; ' $f$", "SELECT a$$, $1", "SELECT $$;");
    }
}
