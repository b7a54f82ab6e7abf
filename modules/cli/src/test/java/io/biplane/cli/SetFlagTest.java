package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code --set path=value} reaches every key of a file, and says what is wrong where it does not.
 */
class SetFlagTest {
    private static final String SMALL = """
            scenario: two releases
            horizon: 2s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
            timeline:
              - { at: 500ms, id: crash, kill: { node: n3 }, for: 1s }
            compare: { clusters.e.version: ["24.1", "25.2"] }
            expect:
              overall with version=24.1: { kv.operations: at least 1 }
              overall with version=25.2: { kv.operations: at least 1 }
            """;

    @TempDir
    private Path folder;

    private Path file() throws Exception {
        return Files.writeString(folder.resolve("two.yaml"), SMALL);
    }

    private Session session() {
        return new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
    }

    @Test
    void when_aKeyIsSet_then_theFileIsTheOneWithThatValue() throws Exception {
        String[][] rows = {
            {"load.kv.rate=30/s", "rate: 30/s"},
            {"timeline.crash.for=1200ms", "for: 1200ms"},
            {"network.loss=1%", "loss: 1%"},
            {"clusters.e.regions=[a, b]", "regions: [a, b]"},
            {"settings.\"kv.rangefeed.enabled\"=true", "kv.rangefeed.enabled"},
            {"description=a = b", "a = b"},
        };
        for (String[] row : rows) {
            Session session = session();
            assertThat(session.run("lint", file().toString(), "--expanded", "--set", row[0]))
                    .as(session.err())
                    .isEqualTo(0);
            assertThat(session.out()).contains(row[1]);
        }
    }

    @Test
    void when_aPathOrValueIsWrong_then_theRightOneIsSuggested() throws Exception {
        String[][] rows = {
            {"2", "load.kv.rate", "--set takes path=value, such as clusters.east.nodes=5"},
            {"2", "=3", "--set takes path=value"},
            {"4", "cluster.e.nodes=5", "there is no 'cluster' (did you mean 'clusters'?)"},
            {"4", "clusters.f.nodes=5", "there is no 'f' in clusters"},
            {"4", "timeline.crsh.for=1s", "there is no 'crsh' in timeline (did you mean 'crash'?)"},
            {
                "4",
                "clusters.e.versoin=25.2",
                "unknown key 'versoin' in cluster (did you mean 'version'?)"
            },
            {
                "4",
                "settings.kv.rangefeed.enabled=true",
                "in quotes: clusters.*.settings.\"kv.rangefeed.enabled\""
            },
            {"4", "horizon=400ms", "--set horizon=400ms is too short; 21.5s would do"},
            {
                "4",
                "timeline.crash.kill.node={ one_of: [n1, n2, n3, n3, n4] }",
                "there is no node 'n4'"
            },
            {
                "0",
                "faults=power_off",
                "has no power_off, so all its steps are left out; it has: kill"
            },
            {"0", "clusters.e.version=24.3", "is checked: none of it is for version=24.3"},
            {"4", "clusters.e.nodes=many", "'many'"},
            {"4", "clusters.e.regions=[a", "not YAML"},
        };
        for (String[] row : rows) {
            Session session = session();
            assertThat(session.run("lint", file().toString(), "--set", row[1]))
                    .as(row[1] + "\n" + session.err())
                    .isEqualTo(Integer.parseInt(row[0]));
            assertThat(session.err()).contains(row[2]);
        }
    }

    /** The run is that of the variant; its folder and its replay line give it again. */
    @Test
    void when_aComparedKeyIsSet_then_thatVariantIsLeft() throws Exception {
        Session both = session();
        assertThat(both.run("run", file().toString(), "-q")).as(both.err()).isEqualTo(0);
        Session one = session();
        assertThat(one.run("run", file().toString(), "-q", "--set", "clusters.e.version=25.2"))
                .as(one.err())
                .isEqualTo(0);

        assertThat(trace(both)).endsWith("," + trace(one));
        assertThat(one.out()).contains("two.yaml --seed 1 --set clusters.e.version=25.2");
        Session again = session();
        assertThat(again.run("replay", folder.resolve("store/latest").toString(), "-q"))
                .as(again.err())
                .isEqualTo(0);
        assertThat(again.err()).contains("the trace equals the recorded one");
    }

    private static String trace(Session session) {
        Matcher trace = Pattern.compile("trace ([0-9a-f,]+)").matcher(session.out());
        assertThat(trace.find()).as(session.out()).isTrue();
        return trace.group(1);
    }
}
