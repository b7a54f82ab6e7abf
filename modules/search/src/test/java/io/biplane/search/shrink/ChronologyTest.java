package io.biplane.search.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;

import org.junit.jupiter.api.Test;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What is told of a small failing run is what led to its failure. */
class ChronologyTest {
    private static final ScenarioEngine REAL = ScenarioEngine.installed().orElseThrow();

    private static String told(ScenarioEngine engine, String text) throws Exception {
        Judge judge = new Judge(engine, "small.yaml", "test");
        return String.join("\n", Chronology.of(judge.read(text).orElseThrow(), judge));
    }

    /** Other ranges elect leaders at the same time, and the client does not wait for them. */
    @Test
    void the_election_between_a_fault_and_an_answer_is_told() throws Exception {
        String told = told(REAL, """
                scenario: a leaseholder dies
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 2/s, read_percent: 0, only: 1/2-3 } }
                timeline: [{ at: 900ms, id: dies, kill: leaseholder(main.kv) }]
                horizon: 6s
                expect: { overall: { kv.max: < 1s } }
                """);
        assertThat(told)
                .containsSubsequence(
                        "dies: n1 is killed",
                        "kv-1's write is due",
                        " to elect it in term 7 of main.kv/1",
                        " votes for ",
                        " was elected leader of main.kv/1 in term 7",
                        "kv-1's write is answered",
                        "kv.max < 1s: ")
                .doesNotContain("tenant.");
    }

    /** The run is too short for the nodes to serve again, as shrinking leaves it. */
    @Test
    void what_only_the_end_of_the_run_ends_is_told_as_that() throws Exception {
        String told = told(REAL, """
                scenario: all die for a moment
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 2/s, only: 1/2-3 } }
                timeline: [{ at: 200ms, id: dark, kill: all_nodes, for: 100ms }]
                horizon: 2500ms
                expect: { overall: { kv.max: < 1s } }
                """);
        assertThat(told)
                .containsSubsequence(
                        "0.300s  n1 is started",
                        " is given up, never sent",
                        " to the run's end (",
                        " to 2.500 s)")
                .doesNotContain("unknown", "clients-kv is started");
    }

    /** Nothing reads all accounts before the end. */
    @Test
    void what_only_a_final_read_shows_is_told_with_the_operations_before_it() throws Exception {
        String told = told(REAL, """
                scenario: theft
                clusters: { east: { nodes: 1, storage: heap } }
                load: { bank: { workload: bank, clients: 1, rate: 10/s, accounts: 2, only: 1/2-3 } }
                timeline: [{ at: 1s, sql: { virtual_cluster: main, statement: "UPDATE bank SET balance = 5" } }]
                horizon: 2s
                expect: { always: [bank_total(bank)] }
                """);

        assertThat(told)
                .containsPattern(
                        "0.100s  bank-1's transfer is due: \\d from account [01] to account [01]\n")
                .containsSubsequence("0.200s  bank-1's transfer is due", "bank_total(bank): ");
    }

    @Test
    void transactions_have_the_numbers_that_the_verdict_gives_them() throws Exception {
        String told = told(REAL, """
                scenario: a list is lost
                clusters: { east: { nodes: 1, storage: heap } }
                load:
                  kv: { workload: kv, clients: 1, rate: 20/s }
                  lists: { workload: append, clients: 1, rate: 10/s, lists: 1, only: 1/2-5 }
                timeline: [{ at: 1s, sql: { virtual_cluster: main, statement: "DELETE FROM lists" } }]
                horizon: 2s
                expect: { always: [linearizable(lists)] }
                """);

        assertThat(told)
                .containsSubsequence(
                        "lists-1's txn T0 is due: appends 1/2a to list 1, reads list 1,",
                        "lists-1's txn T0 is answered: appends 1/2a to list 1, reads [1/2a] from list 1,",
                        "lists-1's txn is due: ",
                        "the final read T8 of lists begins",
                        "T8 < T0, because T8 read 1 without 1/2a");
    }

    /** Half of the lists have keys below zero. */
    @Test
    void each_list_of_a_transaction_is_told_in_words() throws Exception {
        String told = told(REAL, """
                scenario: lists are lost
                clusters: { east: { nodes: 1, storage: heap } }
                load: { lists: { workload: append, clients: 1, rate: 10/s, lists: 8, only: 1/2-9 } }
                timeline: [{ at: 1s, sql: { virtual_cluster: main, statement: "DELETE FROM lists" } }]
                horizon: 2s
                expect: { always: [linearizable(lists)] }
                """);

        assertThat(told)
                .contains(" to list -", " from list -", "reads list -")
                .doesNotContain("[r, ", "[append, ");
    }

    /** The page is made from the kinds that there are. */
    @Test
    void each_change_of_state_that_is_told_has_words() throws Exception {
        Pattern row = Pattern.compile("\\| `([a-z_.]+)` \\|([^|]*)\\|.*");
        List<String> changes =
                Files.readAllLines(Path.of("../../docs/reference/state-changes.md")).stream()
                        .map(row::matcher)
                        .filter(Matcher::matches)
                        .map(kind -> kind.group(1)
                                + kind.group(2)
                                        .replaceAll(",? `(\\w+)`", " $1=1")
                                        .stripTrailing())
                        .map(text -> text.replace("up=1", "up=true"))
                        .filter(text ->
                                NotableChange.isTold(text) || text.startsWith("session.moved"))
                        .toList();

        assertThat(changes)
                .hasSizeGreaterThan(40)
                .noneMatch(text -> Sentences.change("n1", text).endsWith(text));
    }

    @Test
    void a_client_that_moves_is_told_from_one_that_comes_back() {
        assertThat(Sentences.change("clients-kv", "session.moved client=kv-3 from=n3 to=n2"))
                .isEqualTo("kv-3 moved from n3 to n2");
        assertThat(Sentences.change("clients-kv", "client.reconnected client=kv-3 from=n2 to=n2"))
                .isEqualTo("kv-3 reconnected to n2");
    }

    @Test
    void a_field_may_have_spaces_and_an_empty_detail_is_left_out() {
        assertThat(Sentences.change(
                        "n1", "job.status scope=app job=7 type=SCHEMA CHANGE status=failed"))
                .isEqualTo("a SCHEMA CHANGE job of app has the status failed (job 7, on n1)");
        assertThat(Sentences.change("n1", "clock.unreliable reason=its offset=2s"))
                .isEqualTo("n1 found its clock unreliable: its offset=2s");
        assertThat(Sentences.change("n1", "drain.phase node=n1 tenant= phase=leases"))
                .isEqualTo("the drain of n1 entered the phase leases");
    }

    @Test
    void decisions_of_the_file_are_told_and_so_is_what_it_leaves_to_its_seed() throws Exception {
        String told = told(REAL, """
                scenario: chance
                clusters: { east: { nodes: 2, storage: heap } }
                network: { loss: 1% }
                buggify: gossip.skipped
                explore_interleavings: true
                decisions: [buggify=0, buggify.gossip.skipped/2=1, kernel=0, kernel.interleaving/9=1]
                horizon: 100ms
                """);

        assertThat(told)
                .containsOnlyOnce("the seed still decides")
                .startsWith("the seed still decides which packets are lost; ")
                .contains(
                        "an actor runs before one that was ready earlier (kernel.interleaving/9=1)",
                        " a node skips a round of gossip (buggify.gossip.skipped/2=1)");
    }

    /** Disks that say a write is durable and keep none. */
    private static RunResult losingSyncs(RunRequest request, RunObserver observer) {
        InvocationHandler planting = (proxy, method, arguments) -> {
            if (method.getName().equals("simulationMade")) {
                Simulation simulation = (Simulation) arguments[1];
                simulation.at(
                        1_500_000_000L,
                        () -> simulation
                                .hosts()
                                .forEach(host -> host.begin(new HostFault.LostSyncs())));
            }
            return method.invoke(observer, arguments);
        };
        return REAL.run(request, (RunObserver) Proxy.newProxyInstance(
                RunObserver.class.getClassLoader(), new Class<?>[] {RunObserver.class}, planting));
    }

    /** The invariant's r3 is a replica; the range of that id is another. */
    @Test
    void an_invariant_of_raft_is_about_the_range_that_it_broke_in() throws Exception {
        String told = told(ChronologyTest::losingSyncs, """
                scenario: a disk forgets
                clusters: { east: { nodes: 3, storage: heap, version: "24.1" } }
                timeline: [{ at: 100ms, id: dark, power_off: n3, for: 200ms }]
                horizon: 6s
                """);
        assertThat(told)
                .containsSubsequence(
                        "dark: n3 loses its power",
                        "the run ends on n3, over system.meta:\nDurableStaysDurable: r3 ");
    }

    /** A wrong clock breaks the invariant of leases too, on another range and long before. */
    @Test
    void of_several_failures_the_one_is_told_that_shrinking_keeps() throws Exception {
        String told = told(REAL, """
                scenario: a stale read
                seed: 2
                clusters:
                  east:
                    nodes: 3
                    version: "24.1"
                    storage: heap
                    virtual_clusters: { main: { ranges: 1 } }
                    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n3 } }
                clocks: { max_offset: 500ms, max_offset_check: false }
                load:
                  warm: { workload: kv, clients: 9, rate: 30/s, keys: 3, timeout: 1s, until: 1s }
                  kv: { workload: kv, clients: 45, rate: 60/s, read_percent: 85, keys: 5, timeout: 10s, from: 9s, until: 10500ms }
                timeline:
                  - { at: 500ms, transfer_lease: { range: system.liveness, to: n1 } }
                  - { at: 2s, id: behind, clock_jump: { node: n3, by: -10s }, for: 9s }
                warmup: 0s
                horizon: 12s
                expect: { always: [linearizable(kv)] }
                """);
        assertThat(told)
                .contains("single_leaseholder: ")
                .containsSubsequence(
                        "'s write is answered", "'s read is answered", "linearizable(kv): ")
                .containsPattern("'s write is due: \\S+ to key -?\\d+\n")
                .containsPattern("'s read is answered: key -?\\d+ has no value\n");
    }
}
