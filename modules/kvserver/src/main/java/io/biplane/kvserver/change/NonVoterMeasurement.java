package io.biplane.kvserver.change;

import io.biplane.kernel.trace.Measurement;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/** A replica has become a non-voter or has ceased to be one. The leaseholder reports it. */
@NullMarked
public enum NonVoterMeasurement implements Measurement {
    ADDED,
    REMOVED,
    PROMOTED,
    DEMOTED;

    /** What happens in the step from one descriptor of a range to the next. */
    public static List<NonVoterMeasurement> between(RangeDescriptor before, RangeDescriptor after) {
        List<NonVoterMeasurement> steps = new ArrayList<>();
        for (ReplicaDescriptor replica : before.replicas()) {
            if (replica.isNonVoter() && !after.hasNonVoterOn(replica.node())) {
                steps.add(after.isOn(replica.node()) ? PROMOTED : REMOVED);
            } else if (!replica.isNonVoter() && after.hasNonVoterOn(replica.node())) {
                steps.add(replica.isVoter() ? DEMOTED : ADDED);
            }
        }
        return steps;
    }
}
