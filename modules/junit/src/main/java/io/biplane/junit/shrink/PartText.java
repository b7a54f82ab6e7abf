package io.biplane.junit.shrink;

import io.biplane.junit.shrink.Part.Step;
import io.biplane.runner.shrink.Cuts;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A part of a run in one line, for the property {@code biplane.only} and the file of seeds. */
public final class PartText {
    private static final String STEPS = "steps=";
    private static final String UNTIL = "until=";
    private static final String EVEN = "even";

    /** Before a load that has the name of another word. */
    private static final String LOAD = "load.";

    /** {@code fault-2@n3:2s}, the node and the length as far as there are any. */
    private static final Pattern STEP = Pattern.compile("([^@:]+)(?:@([^@:]+))?(?::(.+))?");

    private static final Pattern OPERATIONS =
            Pattern.compile("([1-9][0-9]{0,4})/([1-9][0-9]{0,8})(?:-([1-9][0-9]{0,8}))?");

    /** Of one stretch; more than any test's run sends, few enough to hold. Our choice. */
    private static final long OPERATIONS_MAX = 1_000_000;

    private PartText() {}

    static String print(Part part) {
        List<String> words = new ArrayList<>();
        part.steps()
                .ifPresent(steps -> words.add(STEPS
                        + String.join(",", steps.stream().map(PartText::print).toList())));
        part.operations()
                .forEach((load, some) ->
                        words.add((List.of(STEPS, UNTIL).contains(load + "=") ? LOAD : "") + load
                                + "=" + String.join(",", Cuts.stretches(some))));
        part.untilNanos().ifPresent(nanos -> words.add(UNTIL + DurationText.print(nanos)));
        if (part.isEven()) {
            words.add(EVEN);
        }
        return String.join(" ", words);
    }

    private static String print(Step step) {
        return step.id()
                + (step.node().isEmpty() ? "" : "@" + step.node())
                + (step.forNanos().isEmpty()
                        ? ""
                        : ":" + DurationText.print(step.forNanos().getAsLong()));
    }

    /**
     * Reads what {@link Part#toString} prints.
     *
     * @throws IllegalArgumentException with the word that is none
     */
    public static Part parse(String text) {
        Part part = Part.WHOLE;
        for (String word : text.strip().split("\\s+")) {
            String value = word.substring(word.indexOf('=') + 1);
            if (word.startsWith(STEPS)) {
                part = part.withSteps(items(value).map(PartText::step).toList());
            } else if (word.startsWith(UNTIL)) {
                part = part.until(nanos(value));
            } else if (word.equals(EVEN)) {
                part = part.even();
            } else if (word.indexOf('=') > 0) {
                part = part.with(
                        word.substring(
                                word.startsWith(LOAD) ? LOAD.length() : 0, word.indexOf('=')),
                        items(value).flatMap(PartText::operations).toList());
            } else if (!word.isEmpty()) {
                throw new IllegalArgumentException("'" + word + "' is no part of a run, such as"
                        + " steps=fault-1, kv=1/3-5, until=4s or even");
            }
        }
        return part;
    }

    private static Stream<String> items(String list) {
        return list.isEmpty() ? Stream.empty() : Arrays.stream(list.split(","));
    }

    private static Step step(String text) {
        Matcher form = STEP.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' names no step, such as fault-2, fault-2@n3 or fault-2@n3:2s");
        }
        return new Step(
                form.group(1),
                Optional.ofNullable(form.group(2)).orElse(""),
                form.group(3) == null
                        ? OptionalLong.empty()
                        : OptionalLong.of(nanos(form.group(3))));
    }

    private static Stream<Operation> operations(String text) {
        Matcher form = OPERATIONS.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException("'" + text + "' names no operations: 3/17 is the"
                    + " 17th of client 3, 3/17-40 a stretch of them");
        }
        int client = Integer.parseInt(form.group(1));
        long first = Long.parseLong(form.group(2));
        long last = form.group(3) == null ? first : Long.parseLong(form.group(3));
        if (last - first >= OPERATIONS_MAX) {
            throw new IllegalArgumentException("'" + text + "' names more operations than a load"
                    + " has; leave the load out for all of them");
        }
        return LongStream.rangeClosed(first, last)
                .mapToObj(number -> new Operation(client, number));
    }

    private static long nanos(String text) {
        try {
            return DurationText.parse(text);
        } catch (BadValue bad) {
            throw new IllegalArgumentException("'" + text + "': " + bad.getMessage(), bad);
        }
    }
}
