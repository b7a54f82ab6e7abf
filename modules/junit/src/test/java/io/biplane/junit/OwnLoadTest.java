package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.Load;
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

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Clients and checkers of a test's own are run, judged and told as those that Biplane has. */
class OwnLoadTest {
    private static final int SEATS = 40;

    @TempDir
    Path folder;

    /** Looks whether a seat is free, then takes it. */
    abstract static class Sales implements Workload {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABLE seats (id INT8 PRIMARY KEY, owner STRING NOT NULL)");
        }

        @Override
        public List<ClientOperation> initialRows() {
            return java.util.stream.IntStream.range(0, SEATS)
                    .mapToObj(seat -> ClientOperation.write(
                            "insert",
                            "INSERT INTO seats VALUES ($1, $2)",
                            List.of(seat, "nobody's"),
                            ""))
                    .toList();
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            // Everybody wants the next one in the row.
            long seat = number % SEATS;
            String buyer = client + "-" + number;
            Step.Statement take = new Step.Statement(
                    "UPDATE seats SET owner = $2 WHERE id = $1",
                    List.of(seat, buyer),
                    rows -> new Step.Result(List.of(seat, buyer)));
            return buy(
                    seat,
                    new Step.Statement(
                            "SELECT owner FROM seats WHERE id = $1",
                            List.of(seat),
                            rows -> rows.get(0).get(0).equals("nobody's")
                                    ? take
                                    : new Step.Result("sold out")));
        }

        @Override
        public Duration pause(int client, long number, SimRandom random) {
            return Duration.ofMillis(random.nextInt(100));
        }

        abstract ClientOperation buy(long seat, Step.Statement first);
    }

    static class Hasty extends Sales {
        @Override
        ClientOperation buy(long seat, Step.Statement first) {
            return ClientOperation.oneByOne("buy", seat, first);
        }
    }

    static class Careful extends Sales {
        @Override
        ClientOperation buy(long seat, Step.Statement first) {
            return ClientOperation.transaction("buy", seat, first);
        }
    }

    static class SoldOnce implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            TreeMap<Object, Object> buyers = new TreeMap<>();
            for (HistoryEvent event : history) {
                if (event.type() == Type.OK && event.value() instanceof List<?> sale) {
                    Object first = buyers.putIfAbsent(sale.get(0), sale.get(1));
                    if (first != null) {
                        return Finding.broken(
                                "seat " + sale.get(0) + " was sold to " + first + " and to "
                                        + sale.get(1),
                                event.atNanos());
                    }
                }
            }
            return buyers.isEmpty()
                    ? Finding.unknown("no seat was sold")
                    : Finding.held(buyers.size() + " seats were sold once");
        }
    }

    @Nodes(1)
    static class Box {
        @BiplaneTest(seeds = 2)
        @Clients(value = Hasty.class, checkers = SoldOnce.class, rate = "")
        void wrong(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 2)
        @Clients(value = Careful.class, checkers = SoldOnce.class, rate = "")
        void right(SimClock clock, Load load) {
            clock.run("200ms");
            assertThat(load.acknowledged()).isGreaterThan(SEATS);
        }
    }

    /** Seen to fail with the test's other half: with its transaction the first sells once, too. */
    @Test
    @Tag("slow")
    void what_a_checker_finds_is_told_as_any_failure() {
        Launched launched = Launched.run(Box.class, folder, "biplane.shrink", "0");

        assertThat(launched.lines())
                .filteredOn(line -> line.startsWith("successful"))
                .hasSize(2);
        assertThat(launched.lines())
                .filteredOn(line -> line.startsWith("failed"))
                .singleElement()
                .asString()
                .contains("SoldOnce(hasty): seat # was sold to # and to #");
        assertThat(launched.messages())
                .singleElement()
                .asString()
                .startsWith("mvn test -Dtest='io.biplane.junit.OwnLoadTest$Box#wrong'")
                .containsPattern("SoldOnce\\(hasty\\): seat \\d+ was sold to \\S+ and to \\S+")
                .contains("report.html");
    }

    abstract static class Small implements Workload {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABLE t (id INT8 PRIMARY KEY)");
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.write(
                    "add", "INSERT INTO t VALUES ($1)", List.of(random.nextLong()), number);
        }
    }

    static class Fine extends Small {}

    class Inner extends Small {}

    static class Throws extends Small {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.write("add", "INSERT INTO t VALUES ($1)", List.of(0.5), number);
        }
    }

    static class PartlyRefused extends Small {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return number % 2 == 0
                    ? super.next(client, number, random)
                    : ClientOperation.write("clear", "DELETE FROM t WHERE nope = 1", List.of(), "");
        }
    }

    static class RefusedAtTheEnd extends Small {
        @Override
        public List<ClientOperation> finalReads() {
            return List.of(
                    ClientOperation.read("all", "SELECT * FROM v", List.of(), "", rows -> ""));
        }
    }

    static class Idle extends Small {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return null;
        }
    }

    static class Misspelt extends Small {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABEL t (id INT8 PRIMARY KEY)");
        }
    }

    static class Refused extends Small {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.write("add", "INSERT INTO u VALUES (1)", List.of(), number);
        }
    }

    static class Fails implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return Finding.held(history.get(-1).f());
        }
    }

    static class Undecided implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return Finding.unknown("nobody bought anything");
        }
    }

    @Nodes(1)
    static class Bad {
        @BiplaneTest
        @Clients(Throws.class)
        void workload_throws(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(Idle.class)
        void workload_does_nothing(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(Misspelt.class)
        void table_is_not_made(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(Refused.class)
        void statements_are_refused(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(PartlyRefused.class)
        void some_statements_are_refused(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(RefusedAtTheEnd.class)
        void final_reads_are_refused(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(Inner.class)
        void workload_cannot_be_made(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(value = Fine.class, rate = "50")
        void rate_has_no_unit(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(Fine.class)
        @Scenario("undecided.yaml")
        void file_has_loads_of_its_own(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(value = Fine.class, checkers = Fails.class)
        void checker_throws(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest
        @Clients(value = Fine.class, checkers = Undecided.class)
        void checker_decides_nothing(SimClock clock) {
            clock.run("200ms");
        }
    }

    static class Sees implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return Finding.broken("the known one", 1);
        }
    }

    static class Wordless implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return Finding.broken(null, 1);
        }
    }

    static class Unmade extends Sees {
        Unmade() {
            throw new IllegalStateException("not made");
        }
    }

    static class Mistyped extends Small {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return number % 2 == 0
                    ? super.next(client, number, random)
                    : ClientOperation.write("put", "INSERT INTO t VALUES ($1)", List.of("abc"), "");
        }
    }

    static class ByNumbers extends Small {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.read(
                    "get", "SELECT 1", List.of(), "", rows -> Map.of(7L, "bob"));
        }
    }

    static class AssertsAtTheEnd extends Small {
        @Override
        public List<ClientOperation> finalReads() {
            throw new AssertionError("the known one");
        }
    }

    /** Each of these was green, or ended the search without a seed. */
    @Nodes(1)
    static class Hidden {
        @BiplaneTest(seeds = 1)
        @ExpectedToFail(value = "a bug", saying = "Fails")
        @Clients(value = Fine.class, checkers = Fails.class)
        void checker_throws(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @ExpectedToFail("a bug")
        @Clients(
                value = Fine.class,
                checkers = {Sees.class, Unmade.class, Wordless.class})
        void other_checkers_fail(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @ExpectedToFail("a bug")
        @Clients(Throws.class)
        void workload_throws(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @ExpectedToFail("a bug")
        @Clients(Misspelt.class)
        void table_is_not_made(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @ExpectedToFail(value = "a bug", saying = "the known one")
        @Clients(Mistyped.class)
        void values_never_fit(SimClock clock) {
            clock.run("200ms");
            throw new AssertionError("the known one");
        }

        @BiplaneTest(seeds = 1)
        @ExpectedToFail(value = "a bug", saying = "the known one")
        @Clients(AssertsAtTheEnd.class)
        void test_fails_before_the_run_ends(SimClock clock) {
            clock.run("200ms");
            throw new AssertionError("another one");
        }

        @BiplaneTest(seeds = 1)
        @Clients(ByNumbers.class)
        void value_is_none_of_a_history(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @Scenario(set = "expect.always=[raft_safety]")
        @Clients(value = Fine.class, checkers = Sees.class)
        void checker_is_replaced(SimClock clock) {
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @Scenario(set = "expect.always=[not io.biplane.junit.OwnLoadTest$Fails(fine)]")
        @Clients(Fine.class)
        void checker_throws_under_not(SimClock clock) {
            clock.run("200ms");
        }
    }

    @Test
    @Tag("slow")
    void mistakes_pass_for_nothing_that_is_expected() {
        Launched launched = Launched.run(Hidden.class, folder, "biplane.shrink", "0");

        assertThat(launched.lines())
                .filteredOn(line -> line.startsWith("failed"))
                .hasSize(9);
        for (String told : List.of(
                "class 'io.biplane.junit.OwnLoadTest$Unmade' cannot be made",
                "Wordless(fine): the checker threw NullPointerException",
                "Throws: next threw IllegalArgumentException",
                "'put' is refused: 22P02",
                "another one",
                "a value of get is a Map with other keys than texts",
                "@Clients names Sees, but another annotation overrides it",
                "not Fails(fine): the checker threw ")) {
            assertThat(launched.messages()).anyMatch(message -> message.contains(told), told);
        }
    }

    @Test
    void mistakes_are_told_by_whose_they_are() {
        List<String> messages =
                Launched.run(Bad.class, folder, "biplane.seed", "1").messages();

        assertThat(messages).hasSize(11);
        for (String told : List.of(
                "Throws: next threw IllegalArgumentException at OwnLoadTest.java:",
                "a parameter is a Long, String or Boolean, not a Double",
                "Idle: next returned null",
                "'clear' is refused: 42703 column \"nope\" does not exist",
                "'all' is refused: 42P01",
                "set_up: refused while setting up: CREATE TABEL t (id INT8 PRIMARY KEY): ERROR 42601: syntax error",
                "42P01 relation \"u\" does not exist",
                "Inner' has no constructor without parameters",
                "'50' is not a rate with its unit",
                "@Clients and @Scenario(\"undecided.yaml\") conflict: name the class in the file",
                "Fails(fine): the checker threw ",
                "a check is undecided: Undecided(fine): nobody bought anything")) {
            assertThat(messages).anyMatch(message -> message.contains(told), told);
        }
    }
}
