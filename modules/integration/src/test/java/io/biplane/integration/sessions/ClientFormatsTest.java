package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Spellings and formats that real clients use at a node's PostgreSQL port. */
class ClientFormatsTest {
    private static final String STARTUP = "Startup user=root database=defaultdb";

    private static TestCluster test;
    private static PortClient outside;
    private PortClient.Connection connection;

    @BeforeAll
    static void start() {
        test = TestCluster.up(TestCluster.standard(TestCluster.V25_2));
        outside = PortClient.create(test.sim, "outside");
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
    }

    @AfterAll
    static void stop() {
        test.close();
    }

    @BeforeEach
    void connect() {
        test.rows("main", "DELETE FROM t WHERE k > 0");
        connection = outside.connect("n1");
    }

    /** Sends lines of {@link MessageLine} and returns the server's answer. */
    private List<String> say(String... messages) {
        return say(Arrays.stream(messages).map(MessageLine::bytes).toArray(byte[][]::new));
    }

    private List<String> say(byte[]... messages) {
        int before = connection.heard.size();
        connection.send(PostgresMessages.all(messages));
        test.runFor(0.3);
        byte[] all = connection.heard.toByteArray();
        return PostgresMessages.lines(Arrays.copyOfRange(all, before, all.length));
    }

    /** Copies into t with one message per byte, so that every line end is split. */
    private List<String> copy(String options, String data) {
        say(STARTUP, "Query COPY t FROM STDIN " + options);
        for (byte next : data.getBytes(StandardCharsets.UTF_8)) {
            connection.send(PostgresMessages.content().u8(next).as('d'));
        }
        return say("CopyDone");
    }

    private static List<String> rows() {
        return test.rows("main", "SELECT * FROM t");
    }

    /** The names of {@code cases/encoding-names.sh}, and the one that psql uses in the C locale. */
    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', textBlock = """
            UTF8,      UTF8
            utf-8,     UTF8
            'utf-8',   UTF8
            utf_8,     UTF8
            SQL_ASCII, SQL_ASCII
            """)
    void when_anEncodingIsNamed_then_onlyLettersAndDigitsCount(String name, String reported) {
        assertThat(say(STARTUP + " client_encoding=" + name))
                .contains("ParameterStatus client_encoding " + reported, "ReadyForQuery I");
    }

    @Test
    void when_aClientAsksForProtocol32_then_itIsOfferedTheWholeVersionWordOf30() {
        byte[] startup = MessageLine.bytes(STARTUP);
        startup[7] = 2;

        assertThat(say(startup)).startsWith("NegotiateProtocolVersion 196608 0");
    }

    @Test
    void when_aClientConnects_then_crdbVersionHasTheReleaseOfTheNode() {
        assertThat(say(STARTUP))
                .anyMatch(line -> line.matches(
                        "ParameterStatus crdb_version .*\\bv25\\.2\\.0\\b.*Biplane.*"));
    }

    @Test
    void when_linesOfACsvFileEndInCarriageReturns_then_allRowsAreCopied() throws IOException {
        String file = Files.readString(
                Path.of("../integration/src/test/resources/cases/cr-line-ends.csv"));

        assertThat(copy("CSV HEADER", file)).contains("CommandComplete COPY 2");
        assertThat(rows()).containsExactly("[1, a]", "[2, b]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r", "\r\n"})
    void when_aCsvValueHasALineEndInQuotes_then_itIsData(String end) {
        copy("CSV", "1,\"a" + end + "b\"" + end + "2,c" + end);

        assertThat(rows()).containsExactly("[1, a" + end + "b]", "[2, c]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r"})
    void when_aBackslashPrecedesALineEndInText_then_itIsData(String end) {
        copy("", "1\ta\\" + end + "b" + end + "2\tc\\\\" + end + "\\." + end);

        assertThat(rows()).containsExactly("[1, a" + end + "b]", "[2, c\\]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,a\n2,b\r3,c\n", "1,a\r2,b\n3,c\r"})
    void when_lineEndsAreMixed_then_theCopyFailsAndNamesTheLine(String data) {
        assertThat(copy("CSV", data))
                .anyMatch(line -> line.matches(".*C=22P04 M=literal .* found in data D=Line 2 .*"));
        assertThat(rows()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(FORMAT 'csv', HEADER True)",
                "(FORMAT \"csv\", HEADER 'on')",
                "(HEADER 1, FORMAT 'csv')"
            })
    void when_valuesOfCopyOptionsAreQuoted_then_theyMeanTheSame(String options) {
        assertThat(copy(options, "k,v\n1,a\n")).contains("CommandComplete COPY 1");
    }

    /** Unlike jsonb, json has no version byte in binary format. */
    @Test
    void when_aParameterIsDeclaredAsJson_then_itIsReadInBothFormats() {
        say(STARTUP);
        String binary = HexFormat.of().formatHex("[2]".getBytes(StandardCharsets.UTF_8));

        assertThat(say(
                        "Parse - 114,114,199 SELECT $1, $2::JSONB, $3[1]",
                        "Bind - - {\"a\":1} x'" + binary + "' {3}",
                        "Execute - 0",
                        "Sync"))
                .contains("DataRow '{\"a\": 1}' '[2]' '3'");
    }

    @Test
    void when_aPoolResetsAConnection_then_everyStatementSucceeds() {
        say(STARTUP);

        assertThat(say("Query SET SESSION AUTHORIZATION DEFAULT;RESET ALL;CLOSE ALL;UNLISTEN *;"
                        + "SELECT pg_advisory_unlock_all();DISCARD SEQUENCES;DISCARD TEMP"))
                .noneMatch(line -> line.startsWith("Error"))
                .endsWith("CommandComplete DISCARD TEMP", "ReadyForQuery I");
    }

    @Test
    void when_closeAllRuns_then_openPortalsAreGone() {
        say(STARTUP, "Query BEGIN", "Parse - - SELECT 1", "Bind open -", "Sync");

        assertThat(say("Query CLOSE ALL", "Execute open 0", "Sync"))
                .contains("CommandComplete CLOSE CURSOR ALL")
                .anyMatch(line -> line.contains("C=34000"));
    }
}
