package io.biplane.scenario.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.within;

import io.biplane.scenario.source.SourcePosition;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The script language, with the results that pgbench's manual gives for it. */
class ScriptTest {
    private static final TreeMap<String, Object> GIVEN =
            new TreeMap<>(Map.of("scale", "10", "name", "it's", "default_seed", "0"));

    private static Script parse(String text) throws BadScript {
        return ScriptParser.parse(
                new SqlFile("a.sql", text, new SourcePosition("a.sql", 1, 1, "")), GIVEN.keySet());
    }

    /** What one execution sends, sleeps and fails with. */
    private static List<String> actions(Script script, long seed) {
        List<String> actions = new ArrayList<>();
        Execution at = Execution.start(script, GIVEN, seed);
        while (true) {
            switch (at.advance()) {
                case Execution.Send send -> {
                    actions.add(send.sql());
                    at = send.then();
                }
                case Execution.Sleep sleep -> {
                    actions.add("sleep " + sleep.nanos());
                    at = sleep.then();
                }
                case Execution.Fail fail -> {
                    actions.add(fail.error());
                    return actions;
                }
                case Execution.End _ -> {
                    return actions;
                }
            }
        }
    }

    private static long[] samples(String expression) throws BadScript {
        Script script = parse("\\set x " + expression + "\n:x");
        return IntStream.range(0, 20_000)
                .mapToLong(seed -> Long.parseLong(actions(script, seed).getFirst()))
                .toArray();
    }

    private static double share(long[] samples, long low, long high) {
        return LongStream.of(samples).filter(x -> x >= low && x <= high).count()
                / (double) samples.length;
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            1 + 2 * :scale - -3                          ; 24
            5 / 3                                        ; 1
            5.0 / 2                                      ; 2.5
            -7 % 3                                       ; -1
            1 | 2 << 2                                   ; 12
            (1 # 3) + ~1                                 ; 0
            not 1 > 2 and 2 <> 3                         ; true
            true or 1 / 0 = 1                            ; true
            null + 1 is null                             ; true
            1 is not false                               ; true
            case when 0 then 1 when 0.5 then 2 else 3 end; 2
            CASE WHEN false THEN 1 END                   ; NULL
            greatest(5, 4.5, 3)                          ; 5
            least(5, 4, 3, 2.1)                          ; 2.1
            abs(-17) + int(5.4 + 3.8)                    ; 26
            pi()                                         ; 3.14159265358979
            pow(2.0, 70)                                 ; 1.18059162071741e+21
            sqrt(2.0) * exp(ln(1))                       ; 1.4142135623731
            hash(10, 5432)                               ; -5817877081768721676
            hash_fnv1a(10, 5432)                         ; -7793829335365542153
            -9223372036854775808                         ; -9223372036854775808
            9223372036854775807 + 1                      ; 22003 bigint out of range (a.sql:1)
            1 / 0                                        ; 22012 division by zero (a.sql:1)
            random(2, 1)                                 ; 22023 the random range 2 to 1 is empty (a.sql:1)
            true + 1                                     ; 42804 expected a number, found true (a.sql:1)
            """)
    void when_anExpressionIsEvaluated_then_itHasPgbenchsValue(String expression, String value)
            throws BadScript {
        assertThat(actions(parse("\\set x " + expression + "\n:x"), 1)).containsExactly(value);
    }

    @Test
    void when_valuesAreRandom_then_theyFollowTheirDistributions() throws BadScript {
        long[] uniform = samples("random(-1, 2)");
        assertThat(LongStream.of(uniform).distinct()).containsOnly(-1L, 0L, 1L, 2L);
        assertThat(share(uniform, 2, 2)).isCloseTo(0.25, within(0.01));
        // The middle quarter is one standard deviation to either side.
        assertThat(share(samples("random_gaussian(1, 800, 4.0)"), 301, 500))
                .isCloseTo(0.683, within(0.01));
        assertThat(share(samples("random_exponential(1, 100, 5.0)"), 1, 20))
                .isCloseTo((1 - Math.exp(-1)) / (1 - Math.exp(-5)), within(0.01));
        long[] zipfian = samples("random_zipfian(1, 100, 2.5)");
        assertThat(share(zipfian, 1, 1) / share(zipfian, 2, 2)).isCloseTo(5.66, within(0.3));
        assertThat(LongStream.range(0, 37)
                        .map(i -> Scrambling.permute(i, 37, 5))
                        .toArray())
                .containsExactlyInAnyOrder(LongStream.range(0, 37).toArray())
                .isNotEqualTo(LongStream.range(0, 37).toArray());
    }

    @Test
    void when_aScriptHasBranchesQuotesAndComments_then_itSendsWhatPgbenchWould() throws BadScript {
        assertThat(actions(parse("""
                        -- a comment; with a \\backslash
                        \\set x :scale + \\
                            1 -- continued
                        \\if :x < 5
                          SELECT 'small';
                        \\elif :x < 20
                          \\if false
                            SELECT 'never';
                          \\endif
                          SELECT ':x; \\n', :x::STRING, E'\\';', $$;$$, '10:30', :other /* /* ; */ ; */;
                        \\else
                          SELECT 'large';
                        \\endif
                        \\sleep :x ms
                        SELECT 1 -- no semicolon"""), 1))
                .containsExactly(
                        "SELECT '11; \\n', 11::STRING, E'\\';', $$;$$, '10:30', :other",
                        "sleep 11000000",
                        "SELECT 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            \\set x randm(1, 2)  | a.sql:2:8: unknown function 'randm'
            \\set x random(1)    | a.sql:2:8: random takes 2 arguments, not 1
            \\set x :y           | a.sql:2:8: the variable :y is not defined
            \\set x 1;           | a.sql:2:9: expected an operator or the end of the line, found ';'
            \\set x (1           | a.sql:2:10: expected ')', found the end of the line
            \\set scale :scale+1 | a.sql:2:6: variables are not kept between executions
            \\if true            | a.sql:2:1: \\if has no \\endif
            \\else               | a.sql:2:1: \\else must follow \\if or \\elif
            \\sleep 1 h          | a.sql:2:1: \\sleep takes a whole number
            \\shell ls           | a.sql:2:1: the command \\shell is not supported
            SELECT 'a            | a.sql:2:8: this quote is not closed
            """)
    void when_aScriptHasAMistake_then_theProblemHasItsPlace(String line, String problem) {
        BadScript bad =
                catchThrowableOfType(BadScript.class, () -> parse("SELECT 1;\n" + line + "\n"));
        assertThat(bad.problem().render()).startsWith(problem);
    }
}
