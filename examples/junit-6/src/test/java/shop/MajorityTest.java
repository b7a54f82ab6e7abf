package shop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.ExpectedToFail;
import io.biplane.junit.sim.*;

class MajorityTest {
    @BiplaneTest(seeds = 1)
    @ExpectedToFail("one node of three is no majority")
    void one_node_is_enough(Cluster cluster, Chaos chaos, SimClock clock) {
        chaos.kill("[n2, n3]");
        clock.run("7s");
        assertTrue(cluster.hasLeaseholder("main.kv"), "served");
    }
}
