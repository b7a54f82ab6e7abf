package io.biplane.testbed.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Int8Keys;
import io.biplane.base.random.SimRandom;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

/** What the history of a kv load has of an answer. */
class KvWorkloadTest {
    private static final KvWorkload READS =
            new KvWorkload("kv", new KvWorkload.Options(1, 100, 0, 1, 16));

    @ParameterizedTest
    @CsvSource({
        "3-17 ...........,                  3-17",
        "3-17 ......,                       3-17 (not as written)",
        "3-17 .....x.....,                  3-17 (not as written)",
        "3-17,                              3-17 (not as written)",
        "3-17 ...........;3-17 ..........., 3-17 and 3-17"
    })
    void only_one_row_as_it_was_written_is_that_value(String rows, String recorded) {
        Step.Result result = (Step.Result) READS.next(0, 0, new SimRandom(1, "kv"))
                .first()
                .then()
                .apply(Stream.of(rows.split(";")).map(List::<Object>of).toList());

        assertThat(result.value()).isEqualTo(List.of(Int8Keys.scattered(0), recorded));
    }
}
