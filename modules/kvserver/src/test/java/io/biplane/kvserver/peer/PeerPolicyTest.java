package io.biplane.kvserver.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.address.Locality;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.settings.kv.KvConfig;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A process of the first of five nodes gives up when most of its cluster refuses it. */
class PeerPolicyTest {
    private static final ClusterVersion VERSION = ClusterVersion.LEADER_LEASES;

    private final AddressBook nodes = new AddressBook(
            new ProcessIds(new NodeId(1), 1),
            (address, service, message, wanted) -> {},
            () -> 0,
            IntStream.rangeClosed(1, 5).mapToObj(PeerPolicyTest::descriptor).toList());
    private final List<String> outcasts = new ArrayList<>();

    /** A refusal only emits a change of state, which nobody looks at here. */
    private final PeerPolicy policy = new PeerPolicy(
            new PeerPolicy.Identity(new ClusterId(1, 1), VERSION, () -> VERSION),
            KvConfig.defaults().routing(),
            nodes,
            (HostServices) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {HostServices.class},
                    (self, method, arguments) -> null),
            outcasts::add);

    private static NodeDescriptor descriptor(int node) {
        return new NodeDescriptor(new NodeId(node), "n" + node, Locality.UNKNOWN, VERSION, 0);
    }

    private void refusedBy(int node) {
        policy.refused(
                "n" + node,
                new Refused(new NodeId(node), Refused.Kind.INCOMPATIBLE, "says n" + node));
    }

    @Test
    void it_takes_a_majority() {
        refusedBy(2);
        refusedBy(3);
        refusedBy(3);
        assertThat(outcasts).isEmpty();

        refusedBy(4);
        assertThat(outcasts).containsExactly("says n4");
    }

    @Test
    void nodes_that_have_left_have_no_say() {
        refusedBy(4);
        refusedBy(5);
        nodes.remove(List.of(new NodeId(4), new NodeId(5)));
        refusedBy(2);
        assertThat(outcasts).isEmpty();

        refusedBy(3);
        assertThat(outcasts).containsExactly("says n3");
    }
}
