package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import shop.RandomOrders;

import java.nio.file.Path;

/** What {@code chaos.random()} finds in a short test, and what it leaves alone. */
class RandomFaultsTest {
    @TempDir
    Path folder;

    private Launched launch(String test, String... settings) {
        return Launched.run(Launched.method(RandomOrders.class, test), folder, settings);
    }

    @Test
    @Tag("slow")
    void a_service_that_makes_three_attempts_passes() {
        Launched launched = launch("correct");
        assertThat(launched.messages()).isEmpty();
        assertThat(launched.lines()).hasSize(1);
    }

    @Test
    void a_blind_retry_is_shrunk_to_one_fault_and_repeats() {
        assertThat(launch("blind_retry").messages())
                .singleElement()
                .asString()
                .contains("[orders]", "the failure repeated exactly")
                .containsPattern(
                        "Faults\n  random-\\d+ at \\S+: lose_commit_reply on .*\n((    then on|      ).*\n)+\n");
    }

    @Test
    @Tag("slow")
    void a_retry_inside_the_transaction_and_an_early_mail_are_found() {
        assertThat(launch("retry_inside_the_transaction", "biplane.shrink", "0").messages())
                .anyMatch(message -> message.contains("injected by fail_commit"));
        assertThat(launch("mail_before_the_commit", "biplane.shrink", "0").messages())
                .singleElement()
                .asString()
                .contains("[mails]");
    }
}
