package io.biplane.kv.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.id.TenantId;
import io.biplane.kv.api.ReplicaDescriptor.Type;
import io.biplane.kv.keys.TenantKeys;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class RangeDescriptorTest {
    @ParameterizedTest
    @CsvSource({"LEARNER, true", "VOTER, false", "VOTER_INCOMING, false", "VOTER_OUTGOING, false"})
    void a_voter_is_the_only_one_beside_learners_alone(Type second, boolean isOnly) {
        List<ReplicaDescriptor> replicas = List.of(
                new ReplicaDescriptor(new NodeId(1), 1, Type.VOTER),
                new ReplicaDescriptor(new NodeId(2), 2, second));
        RangeDescriptor range = new RangeDescriptor(
                new RangeId(1), TenantKeys.span(new TenantId(3)), 1, replicas, 3);
        assertThat(range.hasOneVoter()).isEqualTo(isOnly);
    }
}
