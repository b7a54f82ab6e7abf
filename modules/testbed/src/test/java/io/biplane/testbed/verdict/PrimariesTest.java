package io.biplane.testbed.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.history.HistoryEvent.Type;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Which answers each primary is held to. */
class PrimariesTest {
    /**
     * @param answers each a client's number, its cluster and its virtual cluster
     * @param wanted for each primary in turn, the positions of the answers that stay certain
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1:e:main 2:e:main 1:w:main 2:w:main          | 01 23
            1:e:main 1:w:main 2:e:main 1:w:main 2:e:main | 0 13
            1:e:main 1:w:main 2:w:main 1:e:main 2:e:main | 0 12 34
            1:e:main 1:e:copy                            | 0 1
            """)
    void a_client_that_never_moved_starts_no_new_turn(String answers, String wanted) {
        List<HistoryEvent> events = new ArrayList<>();
        for (String answer : answers.split(" ")) {
            String[] parts = answer.split(":");
            long at = events.size() / 2;
            HistoryEvent invoked = new HistoryEvent(
                    at,
                    Long.parseLong(parts[0]),
                    Type.INVOKE,
                    "write",
                    at,
                    parts[1] + ".n1",
                    parts[2],
                    "kv",
                    "",
                    at);
            events.add(invoked);
            events.add(invoked.ended(Type.OK, at, at, ""));
        }
        List<String> certain = new ArrayList<>();

        Primaries.checkEach(events, part -> {
            certain.add(part.stream()
                    .filter(event -> event.type() == Type.OK)
                    .map(event -> event.value().toString())
                    .collect(Collectors.joining()));
            return Finding.held("");
        });

        assertThat(String.join(" ", certain)).isEqualTo(wanted);
    }
}
