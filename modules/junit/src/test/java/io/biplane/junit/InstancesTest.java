package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;

import shop.ClassicBugs;
import shop.Fleet;
import shop.FleetInRegions;
import shop.FleetMistakes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Instances of an application, their faults, and the bugs that those find. */
class InstancesTest {
    @TempDir
    Path folder;

    private Launched launch(Class<?> tests, String test, String... settings) {
        return Launched.run(Launched.method(tests, test), folder, settings);
    }

    @Test
    void each_fault_has_its_effect() {
        Launched launched = Launched.run(Fleet.class, folder);
        assertThat(launched.messages()).isEmpty();
        assertThat(launched.lines()).hasSize(6);
    }

    @Test
    void an_instance_connects_within_its_region() {
        assertThat(launch(FleetInRegions.class, "near").messages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "lease_without_a_fencing_token, lease_with_a_fencing_token, [tokens]",
        "lock_by_the_clock_of_the_client, lock_by_the_clock_of_the_database, [times"
    })
    void a_classic_bug_fails_under_its_fault_and_its_fix_passes(
            String faulty, String fixed, String assertion) {
        assertThat(aimed(faulty, "0"))
                .singleElement()
                .asString()
                .contains(assertion, "the failure repeated exactly");
        assertThat(aimed(fixed, "0")).isEmpty();
    }

    @Test
    void the_outbox_bug_shrinks_to_its_fault_and_its_fix_passes() {
        assertThat(aimed("outbox_that_marks_before_it_sends", "60"))
                .singleElement()
                .asString()
                .contains("[delivered]", "the failure repeated exactly")
                .contains("1 of 2 steps are enough", "kill_instance a after a commit")
                .doesNotContain("clock_skew_instance");
        assertThat(aimed("outbox_that_sends_before_it_marks", "0")).isEmpty();
    }

    private List<String> aimed(String test, String shrinkRuns) {
        return Launched.run(
                        DiscoverySelectors.selectMethod(ClassicBugs.Aimed.class, test),
                        folder,
                        "biplane.seeds",
                        "1",
                        "biplane.shrink",
                        shrinkRuns)
                .messages();
    }

    @Test
    void random_faults_find_a_lost_message() throws IOException {
        Launched found = launch(
                ClassicBugs.class,
                "outbox_that_marks_before_it_sends",
                "biplane.seeds",
                "4",
                "biplane.shrink",
                "0");
        String fault = "(kill|power_off)_instance [ab] after a commit";
        assertThat(found.messages())
                .singleElement()
                .asString()
                .contains("[delivered]", "the failure repeated exactly")
                .containsPattern("Faults\n  random-\\d+ at \\S+: " + fault
                        + "\n((    then on|      ).*\n)+\n")
                .containsPattern("connection \\d+ from [ab] to n1");
        assertThat(Files.readString(found.attached().getFirst().resolve("report.html")))
                .containsPattern(fault);
    }

    private String failure(String test) {
        List<String> messages =
                launch(FleetMistakes.class, test, "biplane.shrink", "0").messages();
        assertThat(messages).hasSize(1);
        return messages.getFirst();
    }

    @Test
    void mistakes_are_named() {
        assertThat(failure("hides_its_mistakes"))
                .contains(
                        "the test uses an object of instance 'a', which was killed at 1.",
                        "instance 'a' uses a connection of the test",
                        "there is no instance 'b': the test has started [a]",
                        "an instance has that name",
                        "no node is in the region 'mars'. The regions are [us-east]",
                        "'0s' is out of range",
                        "afterCommit(…) alone injects nothing");
    }

    @Test
    void a_factory_that_throws_fails_the_test_and_running_instances_are_closed() {
        assertThat(failure("factories_throw"))
                .contains(
                        "instance 'a' did not restart: its factory threw java.lang.NumberFormat",
                        "instance 'b' did not start: its factory threw java.lang.NumberFormat");
        assertThat(FleetMistakes.CLOSED).containsExactly("running");
    }
}
