package io.biplane.testbed.strike;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.biplane.sql.catalog.QualifiedName;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file of ignored columns and accepted findings, as people write it. */
class StrikeRulesTest {
    @TempDir
    Path folder;

    private StrikeRules read(String text) throws IOException {
        return StrikeRules.read(Files.writeString(folder.resolve(StrikeRules.FILE), text));
    }

    @Test
    void names_may_be_qualified_quoted_and_in_any_case_and_encoding() throws IOException {
        String text = "\uFEFFIgnore Table shop.\"Audit\"  # noise\r\n\tignore column *.version\r\n"
                + "ignore column public.orders.tries\nquiet 250ms";
        Path wide = Files.writeString(folder.resolve("wide"), text, StandardCharsets.UTF_16LE);
        for (StrikeRules rules : new StrikeRules[] {read(text), StrikeRules.read(wide)}) {
            QualifiedName orders = new QualifiedName("shop", "orders");
            assertThat(rules.ignores(new QualifiedName("shop", "Audit"))).isTrue();
            assertThat(rules.ignores(new QualifiedName("other", "Audit"))).isFalse();
            assertThat(rules.ignores(orders)).isFalse();
            assertThat(rules.ignores(orders, "version")).isTrue();
            assertThat(rules.ignores(orders, "tries")).isTrue();
            assertThat(rules.ignores(new QualifiedName("shop", "t"), "tries")).isFalse();
            assertThat(rules.quietNanos()).isEqualTo(250_000_000L);
        }
    }

    @Test
    void a_bad_line_is_named_with_its_fix() {
        String[][] cases = {
            {"ignore column attempts", "is not a rule"},
            {"ignore table a, b", "is not a rule"},
            {"quiet 61s", "100ms to 60s"},
            {"accept twice at orders-3fa9c1: fine", "use one of applied_twice,"},
            {"accept applied_twice at orders-3fa9c1", "needs a reason"},
            {"accept applied_twice at orders-3fa9c1: <reason>", "needs a reason"},
        };
        for (String[] one : cases) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> read("# Ours.\n" + one[0]))
                    .withMessageContainingAll("every-commit.txt:2: '" + one[0] + "'", one[1]);
        }
    }
}
