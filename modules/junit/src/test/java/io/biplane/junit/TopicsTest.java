package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import shop.Feeds;

import java.nio.file.Path;

/** Tests that read or consume the topics of changefeeds. */
class TopicsTest {
    @TempDir
    Path folder;

    private Launched launch(String test, String... settings) {
        return Launched.run(Launched.method(Feeds.class, test), folder, settings);
    }

    private String failure(String test, String... settings) {
        Launched launched = launch(test, settings);
        assertThat(launched.messages()).hasSize(1);
        return launched.messages().getFirst();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"read_without_an_application", "consumer_with_jdbc", "statements_of_pgjdbc"})
    void passes(String test) {
        Launched launched = launch(test, "biplane.shrink", "0");
        assertThat(launched.messages()).isEmpty();
        assertThat(launched.lines()).singleElement().asString().startsWith("successful");
    }

    @Test
    void random_faults_restart_a_feed_and_the_failure_repeats() {
        assertThat(failure("blind_under_random_faults"))
                .contains("[the counter]", "a duplicate of offset", "the failure repeated exactly")
                .doesNotContain("and then")
                .containsPattern("Faults\n  random-\\d+ at \\S+: restart_changefeed on t\n");
    }

    @Test
    void an_exception_of_a_consumer_fails_the_test() {
        assertThat(failure("consumer_throws_unawaited", "biplane.shrink", "0"))
                .contains("PSQLException", "the consumer of 't' failed at offset 0", "key [1]")
                .contains("CREATE CHANGEFEED FOR t INTO $1")
                .doesNotContain("hush");
    }

    @Test
    void a_test_without_rows_or_duplicates_is_vacuous() {
        assertThat(failure("nothing_is_checked"))
                .contains(
                        "the consumer of 't' got a row",
                        "the topic 'typo' had a row",
                        "a consumer got a duplicate",
                        "restart_changefeed took effect");
    }

    @Test
    void a_consumer_needs_application_threads() {
        assertThat(failure("consumer_without_an_application", "biplane.shrink", "0"))
                .contains("consume(…) needs an application thread", "restart_changefeed on t");
    }
}
