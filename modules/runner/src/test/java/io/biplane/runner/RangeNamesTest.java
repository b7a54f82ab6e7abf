package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.testbed.cluster.PlacedRange;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Which range a table's name means, and what ranges are called. */
class RangeNamesTest {
    /** The names of the ranges that the references given to {@link #run} meant at the horizon. */
    private final List<String> meant = new ArrayList<>();

    private VariantResult run(String text, String... tables) throws Exception {
        return ScenarioRuns.driven(
                ScenarioFile.parse("test.yaml", text, Overrides.NONE), 1, run -> {
                    Driver.TO_HORIZON.drive(run);
                    TargetResolver targets = new TargetResolver(
                            run.scenario(),
                            run.clusters(),
                            run.loads(),
                            _ -> Optional.empty(),
                            Optional::empty,
                            name -> new SimRandom(1, name));
                    for (String table : tables) {
                        PlacedRange range = targets.range(
                                        new RangeRef.OfTable("main", table, 1, false))
                                .orElseThrow();
                        meant.add(targets.nameOf(range.id().toString()));
                    }
                    assertThat(run.clusters().all().getFirst().ranges())
                            .map(range -> targets.nameOf(range.id().toString()))
                            .contains("main.system")
                            .doesNotHaveDuplicates();
                });
    }

    @Test
    void when_aTableIsNamed_then_itMeansItsBusiestRangeWithRowsInTheLoadsDatabase()
            throws Exception {
        VariantResult result = run("""
                scenario: names
                clusters: { e: { nodes: 1, storage: heap, settings: { spanconfig.range_coalescing.application.enabled: false } } }
                setup: [schema.sql]
                files:
                  schema.sql: |
                    CREATE TYPE kind AS ENUM ('a');
                    CREATE TABLE defaultdb.orders (id INT PRIMARY KEY);
                    CREATE TABLE defaultdb.log (id INT PRIMARY KEY);
                    CREATE DATABASE old;
                    CREATE TABLE old.log (id INT PRIMARY KEY);
                    CREATE DATABASE shop;
                    CREATE TABLE shop.orders (id INT PRIMARY KEY);
                    ALTER TABLE shop.orders SPLIT AT VALUES (10), (20);
                    INSERT INTO shop.orders VALUES (11), (21);
                    CREATE TABLE shop.idle (id INT PRIMARY KEY);
                    ALTER TABLE shop.idle SPLIT AT VALUES (10), (20);
                    INSERT INTO shop.idle VALUES (11), (21);
                  read.sql: SELECT * FROM orders WHERE id IN (1, 21);
                load: { app: { workload: sql, database: shop, clients: 1, rate: 5/s, scripts: { read.sql: 1 } } }
                horizon: 4s
                timeline:
                  - { at: 1s, pause: leaseholder(main.log), for: 1ms }
                  - { at: 1s, split: main.log }
                  - { at: 1s, pause: leaseholder(main.old.log), for: 1ms }
                  - { at: 2s, split: e.main.old.public.log }
                """, "orders", "idle", "defaultdb.orders", "old.public.log");

        assertThat(meant)
                .containsExactly(
                        "main.orders/3",
                        "main.idle/2",
                        "main.defaultdb.orders/1",
                        "main.old.log/1");
        assertThat(result.findings().checks())
                .filteredOn(check -> check.outcome() == Outcome.BROKEN)
                .extracting(CheckResult::detail)
                .hasSize(2)
                .containsOnly(
                        "the table name main.log is ambiguous; write main.defaultdb.log or main.old.log");
    }

    /** Creates a sequence and two tables, whose names begin with a prefix. */
    private abstract static class TwoTables implements Workload {
        abstract String prefix();

        @Override
        public List<String> schema() {
            return List.of(
                    "CREATE SEQUENCE " + prefix() + "_ids",
                    "CREATE TABLE " + prefix() + "_first (id INT PRIMARY KEY)",
                    "CREATE TABLE " + prefix() + "_second (id INT PRIMARY KEY)");
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.write(
                    "write", "UPSERT INTO " + prefix() + "_first VALUES (1)", List.of(), 1L);
        }
    }

    public static final class A extends TwoTables {
        @Override
        String prefix() {
            return "a";
        }
    }

    public static final class B extends TwoTables {
        @Override
        String prefix() {
            return "b";
        }
    }

    @Test
    void when_customWorkloadsCreateSeveralTables_then_eachNameMeansItsOwn() throws Exception {
        run("""
                scenario: two tables each
                clusters: { e: { nodes: 1, storage: heap, settings: { spanconfig.range_coalescing.application.enabled: false } } }
                load:
                  one: { workload: io.biplane.runner.RangeNamesTest$A, clients: 1, rate: 2/s }
                  two: { workload: io.biplane.runner.RangeNamesTest$B, clients: 1, rate: 2/s }
                horizon: 4s
                """, "a_first", "a_second", "b_first", "two", "b_second");

        assertThat(meant)
                .containsExactly(
                        "main.one/1",
                        "main.a_second/1",
                        "main.two/1",
                        "main.two/1",
                        "main.b_second/1");
    }
}
