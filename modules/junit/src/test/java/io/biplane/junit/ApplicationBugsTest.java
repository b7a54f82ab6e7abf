package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.History;
import io.biplane.junit.sim.SimClock;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.history.HistoryEvent.Type;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.HistoryChecker;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Step;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What applications get wrong is found: their simulated client does nothing of it for them. */
class ApplicationBugsTest {
    @TempDir
    Path folder;

    /** Counts by reading and then writing. */
    static class Counts implements Workload {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABLE paid (id INT8 PRIMARY KEY, what STRING)");
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.oneByOne(
                    "add",
                    "",
                    new Step.Statement(
                            "SELECT coalesce(max(id), 0) + 1 FROM paid",
                            List.of(),
                            rows -> new Step.Statement(
                                    "INSERT INTO paid VALUES ($1, '')",
                                    rows.get(0),
                                    none -> new Step.Result(""))));
        }
    }

    /** Pays again, whatever has become of the last try. */
    static class PaysBlindly extends Counts {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return pay(number * 100 + client);
        }

        ClientOperation pay(long order) {
            return insert(order).onError(state -> Optional.of(pay(order)));
        }

        ClientOperation insert(long order) {
            return ClientOperation.write(
                    "pay",
                    "INSERT INTO paid VALUES (unique_rowid(), $1)",
                    List.of("" + order),
                    order);
        }

        @Override
        public List<ClientOperation> finalReads() {
            return List.of(ClientOperation.read(
                    "twice",
                    "SELECT count(*) - count(DISTINCT what) FROM paid",
                    List.of(),
                    "",
                    rows -> rows.get(0).get(0)));
        }
    }

    static class PaysByKey extends PaysBlindly {
        @Override
        ClientOperation insert(long order) {
            return ClientOperation.write(
                            "pay",
                            "INSERT INTO paid VALUES ($1, $2)",
                            List.of(order, "" + order),
                            order)
                    .unless("23505", "was paid");
        }
    }

    static class Thinks extends Counts {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.transaction(
                            "look",
                            "",
                            new Step.Statement("SELECT 1", List.of(), rows -> new Step.Result("")))
                    .thinking(List.of(Duration.ofMillis(300)));
        }
    }

    static class NeverRollsBack extends Counts {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            String sql = number == 0 ? "BEGIN" : "INSERT INTO paid VALUES (1, '')";
            return ClientOperation.write("add", sql, List.of(), "").unless("23505", "is there");
        }
    }

    static class SetsOnce extends Counts {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return number == 0
                    ? ClientOperation.write("set", "SET application_name = 'shop'", List.of(), "")
                    : ClientOperation.read(
                            "name",
                            "SHOW application_name",
                            List.of(),
                            "",
                            rows -> rows.get(0).get(0));
        }
    }

    /** As a pool does between two users. */
    static class Discards extends PaysByKey {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return number % 2 == 0
                    ? super.next(client, number, random)
                    : ClientOperation.write("reset", "DISCARD ALL", List.of(), "");
        }
    }

    private abstract static class Sees implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return history.stream()
                    .filter(event -> event.type() != Type.INVOKE && isWrong(event))
                    .findFirst()
                    .map(event ->
                            Finding.broken(event.f() + " gives " + event.error(), event.atNanos()))
                    .orElse(Finding.held("nothing is wrong"));
        }

        abstract boolean isWrong(HistoryEvent event);
    }

    static class NoError extends Sees {
        @Override
        boolean isWrong(HistoryEvent event) {
            return !event.error().isEmpty();
        }
    }

    static class RightValues extends Sees {
        @Override
        boolean isWrong(HistoryEvent event) {
            return event.type() == Type.OK
                    && (event.f().equals("twice") && !event.value().equals(0L)
                            || event.f().equals("name") && !event.value().equals("shop"));
        }
    }

    @Nodes(1)
    static class Cases {
        private static void loseConnections(String load, SimClock clock, Chaos chaos) {
            clock.run("150ms");
            chaos.inject("connection_storm: " + load);
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @Clients(value = Counts.class, checkers = NoError.class)
        void race(SimClock clock) {
            clock.run("3s");
        }

        @BiplaneTest(seeds = 1)
        @Clients(value = PaysBlindly.class, checkers = RightValues.class, count = 2, rate = "")
        @Scenario(set = "load.*.from=900ms")
        void blindRetry(SimClock clock, Chaos chaos) {
            loseConnections("pays-blindly", clock, chaos);
        }

        @BiplaneTest(seeds = 1)
        @Clients(value = PaysByKey.class, checkers = RightValues.class, count = 2, rate = "")
        @Scenario(set = "load.*.from=900ms")
        void retryByKey(SimClock clock, Chaos chaos, History history) {
            loseConnections("pays-by-key", clock, chaos);
            assertThat(history.events()).anyMatch(event -> "was paid".equals(event.value()));
        }

        @BiplaneTest(seeds = 1)
        @Clients(value = PaysBlindly.class, checkers = RightValues.class, count = 2, rate = "")
        @Scenario(set = "load.*.from=900ms")
        void retryThroughAnOutage(SimClock clock, Chaos chaos, History history) {
            clock.run("100ms");
            chaos.inject("kill: n1, for: 1s");
            clock.run("100ms");
            List<Object> open = history.events().stream()
                    .filter(event -> event.type() == Type.INFO)
                    .map(HistoryEvent::value)
                    .toList();
            assertThat(open).isNotEmpty();
            clock.await(() -> history.events().stream()
                            .anyMatch(event ->
                                    event.type() == Type.OK && open.contains(event.value())))
                    .within("30s");
        }

        @BiplaneTest(seeds = 1)
        @Clients(value = Discards.class, checkers = NoError.class, count = 1)
        void discarded(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @Clients(value = Thinks.class, checkers = NoError.class, rate = "")
        void cutOff(SimClock clock, Chaos chaos) {
            loseConnections("thinks", clock, chaos);
        }

        @BiplaneTest(seeds = 1)
        @Clients(value = NeverRollsBack.class, count = 1)
        void aborted(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @Clients(value = SetsOnce.class, checkers = RightValues.class, count = 1)
        void sessionState(SimClock clock, Chaos chaos) {
            loseConnections("sets-once", clock, chaos);
        }
    }

    private List<String> messages(String name, String shrink) {
        return Launched.run(Launched.method(Cases.class, name), folder, "biplane.shrink", shrink)
                .messages();
    }

    @ParameterizedTest
    @CsvSource({
        "race,       add gives 23505",
        "blindRetry, twice gives",
        "retryThroughAnOutage, twice gives",
        "cutOff,     look gives 08006",
        "aborted,    is refused: 25P02"
    })
    void it_is_found(String name, String told) {
        assertThat(messages(name, "0")).singleElement().asString().contains(told);
    }

    @Test
    void a_retry_with_a_key_pays_once() {
        assertThat(messages("retryByKey", "0")).isEmpty();
    }

    @Test
    void a_client_prepares_again_what_its_application_has_discarded() {
        assertThat(messages("discarded", "0")).isEmpty();
    }

    /** Without its first operation a client has the wrong name whatever happens. */
    @Test
    @Tag("slow")
    void a_fault_is_not_shrunk_away_with_the_operation_that_it_undoes() {
        assertThat(messages("sessionState", "100"))
                .singleElement()
                .asString()
                .contains("1 of 1 step");
    }
}
