/**
 * The multi-region rows of {@code biplane truth}: what clients see of each locality under each
 * survival goal, beside the round trips that CockroachDB's documentation implies.
 *
 * <p>Entry type: {@link io.biplane.search.regions.RegionTruth}. Each survival goal has one cluster,
 * which is set up by SQL alone. Statements are timed at their gateway, in virtual time.
 *
 * <p>Left out: load, contention and clock offsets, which scenarios measure. Source:
 * docs/reference/ground-truth.md T7.
 */
@NullMarked
package io.biplane.search.regions;

import org.jspecify.annotations.NullMarked;
