package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import shop.Fleet;
import shop.FleetInRegions;
import shop.FleetMistakes;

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
        assertThat(launched.lines()).hasSize(5);
    }

    @Test
    void an_instance_connects_within_its_region() {
        assertThat(launch(FleetInRegions.class, "near").messages()).isEmpty();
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
