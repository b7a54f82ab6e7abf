package io.biplane.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** {@code biplane exec --every-commit} with the Node.js example, and with psql. */
@Tag("slow")
@Timeout(600)
class ExecEveryCommitTest {
    private static final Path EXAMPLE = Path.of("../../examples/node-payments");

    private final Session session = new Session();

    @TempDir
    private Path folder;

    @BeforeEach
    void store() {
        session.with("BIPLANE_OUT", folder.resolve("store").toString());
    }

    private int exec(String... words) {
        return session.run(Stream.concat(
                        Stream.of(
                                "exec",
                                "--every-commit",
                                "--setup",
                                EXAMPLE.resolve("schema.sql").toString()),
                        Stream.of(words))
                .toArray(String[]::new));
    }

    @Test
    void the_double_payment_is_found_and_the_fixed_form_passes() throws Exception {
        for (String name :
                List.of("package.json", "payments.js", "blind.test.js", "fixed.test.js")) {
            Files.copy(EXAMPLE.resolve(name), folder.resolve(name));
        }
        Process npm = new ProcessBuilder("npm", "install", "--no-audit", "--no-fund")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(npm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(npm.waitFor()).as(output).isZero();

        assertThat(exec(
                        "--",
                        "sh",
                        "-c",
                        "node \"$0\" > /dev/null",
                        folder.resolve("fixed.test.js").toString()))
                .as(session.err())
                .isZero();
        assertThat(session.err())
                .contains("0 findings; 1 of 1 site and 6 of 6 points struck", "6 recovered");

        assertThat(exec(
                        "--",
                        "sh",
                        "-c",
                        "node \"$0\" > /dev/null",
                        folder.resolve("blind.test.js").toString()))
                .as(session.err())
                .isOne();
        assertThat(session.err())
                .contains(
                        "Applied twice: ",
                        "+ accounts: name='ann', balance=40",
                        "2 applied_twice, 4 recovered",
                        "exec --every-commit --point accounts-");
    }

    @Test
    void a_command_that_shows_nothing_does_not_pass() {
        assertThat(exec("--", "true")).isEqualTo(2);
        assertThat(session.err()).contains("never connected", "DATABASE_URL");
        assertThat(exec(
                        "--",
                        "sh",
                        "-c",
                        "psql -q \"$DATABASE_URL\" -c 'DELETE FROM nothing' 2> /dev/null"))
                .isEqualTo(2);
        assertThat(session.err()).contains("fails without any fault: exit code 1");
        assertThat(exec("--", "sh", "-c", "psql -q \"$DATABASE_URL\" -c 'DELETE FROM payments'"))
                .isEqualTo(3);
        assertThat(session.err()).contains("committed no write", "inconclusive");
        assertThat(exec(
                        "--budget",
                        "1ms",
                        "--",
                        "sh",
                        "-c",
                        "psql -q \"$DATABASE_URL\" -c 'DELETE FROM accounts'"))
                .isZero();
        assertThat(session.err())
                .contains(
                        "the budget has ended; left: 1 site without a strike\n",
                        "not struck: accounts-");
        assertThat(exec("--budget", "1ms", "--", "sh", "-c", "psql -q \"$DATABASE_URL\" -c ''"))
                .isEqualTo(3);
    }

    @Test
    void ctrl_c_writes_the_report_so_far() throws Exception {
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(() ->
                exec("--", "sh", "-c", "psql -q \"$DATABASE_URL\" -c 'DELETE FROM accounts'"));
        while (!session.err().contains("1 of 5 points,") && !code.isDone()) {
            Thread.sleep(20);
        }
        session.interruption().signal();
        assertThat(code.get()).isEqualTo(130);
        assertThat(Path.of(session.err().split("report  ", -1)[1].strip()))
                .content()
                .contains("the run was stopped", "Reported to the caller");
    }
}
