package io.biplane.testbed.strike;

import java.util.Locale;

/** What the run of a point shows. */
public enum Verdict {
    APPLIED_TWICE("Applied twice", Weight.FINDING),
    LOST_SILENTLY("Lost silently", Weight.FINDING),
    RETRY_COLLIDES("The retry collides with its own commit", Weight.FINDING),
    RETRIED_INSIDE("Retried inside the transaction", Weight.FINDING),
    OTHER_EFFECT("The retry has another effect", Weight.FINDING),
    HANGS("Hangs", Weight.FINDING),
    LEFT_OPEN("Transaction left open", Weight.FINDING),
    NOT_RETRIED("Not retried", Weight.LISTED),
    REPORTED("Reported to the caller", Weight.FINE),
    RECOVERED("Recovered", Weight.FINE),
    UNCLEAR("Unclear", Weight.LISTED),
    NOT_STRUCK("Not struck", Weight.LISTED);

    /** What a verdict means for the test. */
    public enum Weight {
        /** It fails the test. */
        FINDING,
        /** It is printed. */
        LISTED,
        FINE
    }

    private final String title;
    private final Weight weight;

    Verdict(String title, Weight weight) {
        this.title = title;
        this.weight = weight;
    }

    public String title() {
        return title;
    }

    /** As in the file of {@link StrikeRules}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Unless the rules say otherwise. */
    Weight weight() {
        return weight;
    }
}
