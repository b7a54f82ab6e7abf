package io.biplane.search.regions;

/** A survival goal, named as in SQL. */
enum Goal {
    ZONE,
    REGION;

    /** The round trip in which a leaseholder in {@code home} reaches a quorum. */
    int quorumMillis(Region home) {
        return home.tripMillis(
                switch (this) {
                    case ZONE -> home;
                    case REGION -> home.nearest();
                });
    }
}
