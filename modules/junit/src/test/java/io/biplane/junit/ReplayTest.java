package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import shop.Lazy;

import java.nio.file.Path;
import java.util.List;
import java.util.TimeZone;

/** A seed of an application is the same run, whatever its JVM has done before. */
@Isolated("sets the default time zone")
class ReplayTest {
    @TempDir
    Path folder;

    /** As in a new JVM. */
    private List<String> digests(String zone, String seed) {
        Lazy.instanceId = null;
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        try {
            Launched launched = Launched.run(
                    Lazy.class, folder, "biplane.digests", "true", "biplane.seed", seed);
            assertThat(launched.messages()).isEmpty();
            assertThat(TimeZone.getDefault()).isEqualTo(TimeZone.getTimeZone(zone));
            return launched.entries().stream()
                    .filter(entry -> entry.startsWith("biplane.digest="))
                    .toList();
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void a_replay_equals_the_search_in_any_time_zone() {
        List<String> search = digests("UTC", "");
        assertThat(search).hasSize(2);
        assertThat(digests("UTC", "2")).containsExactly(search.get(1));
        assertThat(digests("America/St_Johns", "1")).containsExactly(search.get(0));
    }
}
