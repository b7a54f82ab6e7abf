package io.biplane.testbed.strike;

/** One fault at the first or the last occurrence of a site. */
public final class Point {
    private final Site site;
    private final boolean isFirst;
    private final Observation.Chance chance;

    /** @param chance in the first reference */
    Point(boolean isFirst, Observation.Chance chance) {
        this.site = Site.of(chance.transaction());
        this.isFirst = isFirst;
        this.chance = chance;
    }

    /** Such as {@code orders-3fa9c1/fail_commit/first}. It changes only with the site's texts. */
    public String name() {
        return site.name() + "/" + strike().word() + "/" + occurrence();
    }

    public Site site() {
        return site;
    }

    public Strike strike() {
        return chance.strike();
    }

    /** {@code first} or {@code last}. */
    public String occurrence() {
        return isFirst ? "first" : "last";
    }

    Observation.Chance chance() {
        return chance;
    }
}
