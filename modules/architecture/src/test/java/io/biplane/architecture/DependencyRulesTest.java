package io.biplane.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;

import io.biplane.sql.parse.SecretNumbering;
import io.biplane.sql.parse.Secrets;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Dependencies run one way: pure data, pure core, actor shell, wiring. */
class DependencyRulesTest {
    /** Bottom first; a module may use those before it only. */
    private static final List<String> LAYERS = List.of(
            "base",
            "raft",
            "checker",
            "settings",
            "sql",
            "scenario",
            "kernel",
            "storage",
            "kv",
            "kvserver",
            "sqlserver",
            "recovery",
            "node",
            "testbed",
            "jdbc",
            "explain",
            "runner",
            "report",
            "gateway",
            "junit",
            "spring",
            "clustered",
            "search",
            "cli",
            "bench");

    @Test
    void modules_use_only_those_below_them() {
        layers().check(MainClasses.ALL);
    }

    @Test
    void pure_modules_know_no_actors() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.biplane.base..",
                        "io.biplane.raft..",
                        "io.biplane.checker..",
                        "io.biplane.settings..",
                        "io.biplane.scenario..",
                        "io.biplane.sql..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("akka..", "scala..", "io.biplane.kernel..", "net.openhft..")
                .check(MainClasses.ALL);
    }

    @Test
    void only_its_own_module_uses_spring() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.biplane.spring..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.springframework..")
                .check(MainClasses.ALL);
    }

    @Test
    void raft_and_checker_stand_alone() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.biplane.base..", "io.biplane.raft..", "io.biplane.checker..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.biplane.settings..", "io.biplane.sql..")
                .check(MainClasses.ALL);
    }

    /**
     * The wall between the planes: what serves SQL reaches ranges by the protocol of the kv-server
     * alone.
     */
    @Test
    void the_data_plane_knows_no_server_of_ranges() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.biplane.kv..",
                        "io.biplane.sql..",
                        "io.biplane.sqlserver..",
                        "io.biplane.recovery..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.biplane.kvserver..",
                        "io.biplane.raft..",
                        "io.biplane.storage..",
                        "io.biplane.node..")
                .check(MainClasses.ALL);
    }

    /**
     * The language is bound to a model; who runs it is not its concern. It needs no database to say
     * that a file is wrong. The exception is the redaction, since labels and messages quote steps.
     */
    @Test
    void the_language_knows_nothing_it_describes() {
        noClasses()
                .that()
                .resideInAPackage("io.biplane.scenario..")
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                                "io.biplane.sql..", "io.biplane.raft..", "io.biplane.checker..")
                        .and(DescribedPredicate.not(JavaClass.Predicates.belongToAnyOf(
                                Secrets.class, SecretNumbering.class))))
                .check(MainClasses.ALL);
    }

    /** A plain program has clusters, loads, faults, causes and results without a scenario. */
    @Test
    void the_test_bed_needs_no_scenario() {
        noClasses()
                .that()
                .resideInAnyPackage("io.biplane.testbed..", "io.biplane.explain..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.biplane.scenario..")
                .check(MainClasses.ALL);
    }

    @Test
    void kernel_knows_no_database() {
        noClasses()
                .that()
                .resideInAPackage("io.biplane.kernel..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.biplane.raft..", "io.biplane.sql..", "akka.persistence..")
                .check(MainClasses.ALL);
    }

    /** All else may run in the process of somebody's tests. */
    @Test
    void only_commands_end_the_process() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "io.biplane.search..", "io.biplane.cli..", "io.biplane.bench..")
                .should()
                .callMethod(System.class, "exit", int.class)
                .orShould()
                .callMethod(Runtime.class, "exit", int.class)
                .orShould()
                .callMethod(Runtime.class, "halt", int.class)
                .check(MainClasses.ALL);
    }

    @Test
    void packages_have_no_cycles() {
        cyclesPerModule().check(MainClasses.ALL);
    }

    private static ArchRule layers() {
        ArchRule all = null;
        for (int i = 0; i + 1 < LAYERS.size(); i++) {
            String[] above = LAYERS.subList(i + 1, LAYERS.size()).stream()
                    .map(layer -> "io.biplane." + layer + "..")
                    .toArray(String[]::new);
            ArchRule rule = noClasses()
                    .that()
                    .resideInAPackage("io.biplane." + LAYERS.get(i) + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(above)
                    .allowEmptyShould(true);
            all = all == null ? rule : CompositeArchRule.of(all).and(rule);
        }
        return all;
    }

    private static ArchRule cyclesPerModule() {
        ArchRule all = null;
        for (String module : LAYERS) {
            ArchRule rule = slices().matching("io.biplane." + module + ".(*)..")
                    .should()
                    .beFreeOfCycles()
                    .allowEmptyShould(true);
            all = all == null ? rule : CompositeArchRule.of(all).and(rule);
        }
        return all;
    }
}
