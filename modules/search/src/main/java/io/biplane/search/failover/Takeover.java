package io.biplane.search.failover;

import io.biplane.kv.api.LeaseKind;

import java.util.List;
import java.util.Map;

/**
 * What became of one range whose leaseholder failed.
 *
 * @param kind of the lease
 * @param range such as {@code r7}
 * @param isAsked whether requests come to it for certain: it is a virtual cluster's
 * @param nanos since the failure, of each moment that it had
 * @param campaignsNanos since the failure, when other nodes began an election
 */
public record Takeover(
        LeaseKind kind,
        long seed,
        String range,
        boolean isAsked,
        Map<Moment, Long> nanos,
        List<Long> campaignsNanos) {
    public Takeover {
        nanos = Map.copyOf(nanos);
        campaignsNanos = List.copyOf(campaignsNanos);
    }

    /** How many elections were begun from the failure until so long after it. */
    long elections(long untilNanos) {
        return campaignsNanos.stream().filter(begun -> begun <= untilNanos).count();
    }

    /**
     * Whether the moment came when it is published to; the lease has to, and the first request
     * where one is asked.
     */
    boolean isAsPublished(Moment moment) {
        return nanos.containsKey(moment)
                ? Published.of(moment, kind)
                        .map(published -> published.holds(nanos.get(moment)))
                        .orElse(true)
                : moment != Moment.TAKEN && !(moment == Moment.SERVED && isAsked);
    }

    /** Where the phases of a failover end. */
    enum Moment {
        /** A node held the failed one for not alive, which leases need not wait for. */
        NOTICED("noticed"),
        /**
         * The old lease expired, or its holder's liveness record; of a leader lease, the next
         * holder's store withdrew its support.
         */
        ENDED("lease ended"),
        /** The range's Raft group elected another leader; left out when it kept the one it had. */
        ELECTED("elected"),
        /** Another node applied a lease of its own. */
        TAKEN("lease taken"),
        /** That node evaluated a request; left out where the load sends none. */
        SERVED("first served");

        private final String words;

        Moment(String words) {
            this.words = words;
        }

        /** For people. */
        String words() {
            return words;
        }
    }
}
