package io.biplane.testbed.changefeed;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.changefeed.FeedMessage;
import io.biplane.testbed.kafka.Kafka;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Row a has versions at 1, 2 and 3 s, and row b one at 2 s. In a course, {@code a1} is a delivery,
 * {@code a1!} one with another value, {@code M2} a high-water mark and {@code R2} a resolved
 * message.
 */
class GuaranteesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a1 b2 a2 a3 M3 R3       | HELD    | 4 versions delivered up to the high-water mark 3.000s
            a1 a2 a3 a1 a3 b2 M3    | HELD    | 4 versions
            a1 M1 R1 a1 b2 a1       | HELD    | delivery of 3 later ones is not checked
            a1 a2 M0                | UNKNOWN | has reached none of its 4 versions
            a1 a2 M2                | BROKEN  | mark had the time 2.000s, but t [b] of 2.000s never arrived
            a1 a2 M2 b2             | BROKEN  | mark had the time 2.000s, but t [b] of 2.000s first arrived later
            a1 a2 R2 b2 M2          | BROKEN  | resolved message had the time 2.000s, but t [b] of 2.000s first arrived
            a1 a3 a2                | BROKEN  | t [a] of 2.000s first arrived after the version of 3.000s
            a1 b1                   | BROKEN  | the feed has no such committed version
            a1 a1!                  | BROKEN  | arrived as 'a1!', but was committed as 'a1'
            """)
    void when_aCourseIsChecked_then_onlyWhatIsPromisedCounts(
            String course, Outcome outcome, String detail) {
        List<Kafka.Stored> stored = new ArrayList<>();
        TreeMap<Timestamp, Feed.Mark> marks = new TreeMap<>();
        for (String word : course.split(" ")) {
            FeedMessage message = message(word);
            if (word.startsWith("M")) {
                marks.put(message.at(), new Feed.Mark(0, stored.size()));
            } else if (word.startsWith("R")) {
                for (int partition = 0; partition < Kafka.PARTITIONS; partition++) {
                    stored.add(new Kafka.Stored(1, message, partition, 0, 0));
                }
            } else {
                stored.add(new Kafka.Stored(1, message, Kafka.partitionOf(message.key()), 0, 0));
            }
        }
        List<FeedMessage> owed =
                List.of(message("a1"), message("a2"), message("a3"), message("b2"));

        Finding found = new Guarantees(owed, stored, marks, new RunClock(0, 0, 0)).finding();

        assertThat(found.outcome()).isEqualTo(outcome);
        assertThat(found.detail()).contains(detail);
    }

    private static FeedMessage message(String word) {
        return new FeedMessage(
                word.startsWith("R") ? FeedMessage.Kind.RESOLVED : FeedMessage.Kind.WRITE,
                "t",
                "[" + word.charAt(0) + "]",
                word,
                Timestamp.of((word.charAt(1) - '0') * 1_000_000_000L),
                Optional.of(Key.wrap(new byte[] {(byte) word.charAt(0)})));
    }
}
