package io.biplane.search.seeds;

import io.biplane.search.process.CommandFailure;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Seeds as a user names them: {@code 1..200}, {@code 1,5,9}, {@code 1..20,77}. Both ends of a range
 * belong to it; a seed named twice is meant once.
 *
 * @param text the same for the same seeds, however they were typed
 * @param seeds ascending; at least one
 */
public record SeedList(String text, List<Long> seeds) {
    /** What is kept of each takes some 20 KB, and the launcher allows 2 GB. */
    private static final int SEEDS_MAX = 50_000;

    private static final Pattern PART = Pattern.compile("(\\d{1,18})(?:\\.\\.(\\d{1,18}))?");

    public SeedList {
        seeds = List.copyOf(seeds);
    }

    /**
     * Reads what was typed.
     *
     * @throws IllegalArgumentException says what is wrong and what to write
     */
    public static SeedList parse(String text) {
        TreeSet<Long> seeds = new TreeSet<>();
        for (String part : text.split(",", -1)) {
            Matcher form = PART.matcher(part.strip());
            if (!form.matches()) {
                throw new IllegalArgumentException("'" + part.strip()
                        + "' is no seed and no range of seeds; write 1..200, or 1,5,9");
            }
            long first = Long.parseLong(form.group(1));
            long last = form.group(2) == null ? first : Long.parseLong(form.group(2));
            if (first > last) {
                throw new IllegalArgumentException("the range " + first + ".." + last
                        + " runs backwards; write " + last + ".." + first);
            }
            if (last - first >= SEEDS_MAX - seeds.size()) {
                throw new IllegalArgumentException("more than 50 000 seeds are too many at once");
            }
            for (long seed = first; seed <= last; seed++) {
                seeds.add(seed);
            }
        }
        return new SeedList(spelled(seeds), new ArrayList<>(seeds));
    }

    /**
     * Reads the value of {@code --seeds}.
     *
     * @throws CommandFailure says what is wrong and what to write
     */
    public static SeedList ofFlag(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException wrong) {
            throw CommandFailure.usage("--seeds: " + wrong.getMessage());
        }
    }

    private static String spelled(TreeSet<Long> seeds) {
        StringJoiner text = new StringJoiner(",");
        for (long first : seeds) {
            if (!seeds.contains(first - 1)) {
                long last = first;
                while (seeds.contains(last + 1)) {
                    last++;
                }
                text.add(last == first ? String.valueOf(first) : first + ".." + last);
            }
        }
        return text.toString();
    }
}
