package io.biplane.search.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

class StoreIndexTest {
    @TempDir
    Path store;

    /** An empty expectation means that the run is listed without a verdict. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"variants": [{"verdict": "failed"}], "verdict": "passed"}                | PASSED
            {"worst": {"verdict": "passed"}, "verdict": "interrupted"}                | INTERRUPTED
            {"not_passed": [{"verdict": "passed"}], "worst": {"verdict": "failed"}}   | FAILED
            {"variants": [{"verdict": "failed"}], "verd                               | ''
            ["verdict", "passed"]                                                     | ''
            ''                                                                        | ''
            """)
    void when_aRunIsListed_then_itHasTheVerdictOfTheWhole(String summary, String verdict)
            throws IOException {
        Path run = Files.createDirectories(store.resolve("kv/20261123T100000.000Z-9seeds"));
        Files.writeString(run.resolve("summary.json"), summary);
        Files.writeString(run.resolve("summary.html"), "");

        StoreIndex.write(store, "test");

        String page = Files.readString(store.resolve("index.html"));
        assertThat(page).contains("9seeds/summary.html");
        assertThat(String.join(
                        "",
                        Stream.of("PASSED", "FAILED", "INTERRUPTED")
                                .filter(word -> page.contains(">" + word + "<"))
                                .toList()))
                .isEqualTo(verdict);
    }
}
