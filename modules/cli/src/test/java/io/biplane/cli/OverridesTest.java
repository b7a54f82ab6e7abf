package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.buggify.BuggifyPoint;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A run's decisions: listed by {@code replay}, overridden by a file, written by {@code shrink}. */
class OverridesTest {
    private static final Pattern DRAW = Pattern.compile(" draw +(\\S+) of ");
    private static final Pattern DIGEST = Pattern.compile("trace [0-9a-f]{16}");
    /** Something of each kind that draws. */
    private static final String CHANCE = """
            scenario: all is drawn
            clusters: { east: { nodes: 3, storage: heap } }
            network: { loss: 1% }
            clocks: { offset: 20ms }
            buggify: all
            explore_interleavings: true
            load: { kv: { workload: kv, clients: 2, rate: 20/s } }
            timeline:
              - { at: 200ms, power_off: any_node, for: 200ms }
              - { at: 300ms, slow_network: { from: n1, to: n2, extra: 1ms..9ms }, for: 500ms }
            horizon: 1s
            """;

    @TempDir
    private Path folder;

    private Path file(String text) throws Exception {
        return Files.writeString(folder.resolve("drawn.yaml"), text);
    }

    private Session replay(String text, String... flags) throws Exception {
        List<String> words = new ArrayList<>(List.of("replay", file(text).toString()));
        words.addAll(List.of(flags));
        Session session =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        assertThat(session.run(words.toArray(String[]::new))).as(session.err()).isZero();
        return session;
    }

    private static List<String> draws(Session listed) {
        return DRAW.matcher(listed.out()).results().map(draw -> draw.group(1)).toList();
    }

    private static String digest(Session listed) {
        return DIGEST.matcher(listed.out()).results().findFirst().orElseThrow().group();
    }

    /** So no chance in a run goes past the named streams, and the list misses none. */
    @Test
    void with_all_decisions_of_one_seed_another_makes_the_same_run() throws Exception {
        Session first = replay(CHANCE, "--seed", "1", "--decisions", "all");
        String all = CHANCE + "decisions:\n  - " + String.join("\n  - ", draws(first)) + "\n";

        assertThat(replay(all, "--seed", "2").out())
                .contains(digest(first))
                .doesNotContain("decision ");
        assertThat(replay(CHANCE, "--seed", "2", "--until", "1h").out())
                .doesNotContain(digest(first));
    }

    @Test
    @Tag("slow")
    void a_run_that_is_not_set_up_lists_what_it_drew() throws Exception {
        Path file = file("""
                scenario: clocks are too far apart
                clusters: { east: { nodes: 3, storage: heap } }
                clocks: { offset: 400ms, max_offset: 10ms }
                """);
        Session session = new Session();

        session.run("replay", file.toString(), "--decisions", "phase.liveness");

        assertThat(session.out())
                .contains("not ready", "phase.liveness.n1/0=", "phase.liveness.n2/0=");
    }

    /** Each way that is rare by chance alone leads on, however often it is taken. */
    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_point_that_always_fires_lets_a_run_end(BuggifyPoint point) throws Exception {
        Path file = file("""
                scenario: always the rare way
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s } }
                horizon: 1s
                decisions: buggify=1
                buggify:\s""" + point.word());
        Session session = new Session();

        session.run("replay", file.toString(), "--until", "1h");

        assertThat(session.out()).as(session.err()).contains("stopped at").doesNotContain("crash");
    }

    @Test
    @Tag("slow")
    void an_override_changes_one_value_of_its_stream_and_no_other() throws Exception {
        String[] flags = {"--decisions", "network.n1-n2,tpc", "--until", "100ms"};
        List<String> drawn = draws(replay(CHANCE, flags));

        Session changed = replay(CHANCE + "decisions: network.n1-n2/5=100%\n", flags);

        List<String> expected = new ArrayList<>(drawn.subList(0, 100));
        expected.set(5, "network.n1-n2/5=200000");
        assertThat(draws(changed).subList(0, 100)).isEqualTo(expected);
        assertThat(changed.out())
                .contains("/5=200000 of 0..200000, in place of " + drawn.get(5).split("=")[1]);
        assertThat(changed.err()).contains("no stream 'tpc' made a random choice", ", tcp, ");
    }

    @Test
    @Tag("slow")
    void of_the_packets_that_are_lost_shrinking_leaves_the_one_that_a_client_waits_for()
            throws Exception {
        String small = shrunk(1, """
                scenario: a lossy network
                clusters: { east: { nodes: 3, storage: heap } }
                network: { loss: 8% }
                load: { kv: { workload: kv, clients: 2, rate: 20/s } }
                horizon: 5s
                expect: { overall: { kv.max: < 100ms } }
                """);

        assertThat(small)
                .containsPattern("decisions: \\[tcp=0, tcp\\.n.-n.@[0-9.]+s/\\d=1]")
                .containsOnlyOnce("loses a packet");
    }

    /** Support lasts three seconds, and is asked for each second. */
    @Test
    @Tag("slow")
    void of_the_firings_of_a_point_shrinking_leaves_those_that_let_a_lease_end() throws Exception {
        String small = shrunk(81, """
                scenario: rare ways
                clusters: { east: { nodes: 3, storage: heap } }
                buggify: all
                explore_interleavings: true
                load: { kv: { workload: kv, clients: 2, rate: 20/s } }
                horizon: 10s
                expect: { overall: { kv.max: < 300ms } }
                """);

        assertThat(small)
                .containsPattern(
                        "decisions: \\[buggify=0(, buggify.support.asked_late(@[0-9.]+s)?/\\d+=1){2,3}]")
                .contains("a store asks its peers for support one second late (");
    }

    /** Each read that goes would give the one draw that matters to another packet. */
    @Test
    @Tag("slow")
    void a_rare_loss_stays_with_its_operation_while_the_others_go() throws Exception {
        String small = shrunk(5, """
                scenario: one of a thousand packets is lost
                clusters: { east: { nodes: 3, storage: heap } }
                network: { loss: 0.1% }
                load: { kv: { workload: kv, clients: 3, rate: 60/s, read_percent: 100 } }
                horizon: 5s
                expect: { overall: { kv.max: < 100ms } }
                """);

        assertThat(small).containsPattern("kv.max < 100ms with [12] operations?, ");
    }

    private String shrunk(int seed, String text) throws Exception {
        Path out = folder.resolve("small.yaml");
        Shrinks.shrink(file(text), seed, out);
        return Files.readString(out);
    }
}
