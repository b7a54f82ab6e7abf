package io.biplane.bench.mutants;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads {@code planted-bugs.txt}, whose own head explains its form. */
final class Catalogue {
    /** Where it stands in a checkout. */
    static final Path FILE = Path.of("modules/bench/src/main/resources/planted-bugs.txt");

    /** The scenario of bugs that name none. */
    private static final String DENSE = "modules/bench/src/main/resources/dense.yaml";

    private final List<Lines> bugs = new ArrayList<>();
    private String area = "";

    private Catalogue() {}

    /**
     * All bugs, in the order of the file.
     *
     * @throws IllegalArgumentException names the line that is wrong
     */
    static List<PlantedBug> read(Path root) throws IOException {
        Catalogue catalogue = new Catalogue();
        int number = 0;
        for (String line : Files.readAllLines(root.resolve(FILE), StandardCharsets.UTF_8)) {
            number++;
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            try {
                catalogue.add(line);
            } catch (IllegalArgumentException wrong) {
                throw new IllegalArgumentException(
                        FILE + ":" + number + ": " + wrong.getMessage(), wrong);
            }
        }
        return catalogue.bugs.stream().map(Lines::bug).toList();
    }

    private void add(String line) {
        int space = line.indexOf(' ');
        String word = space < 0 ? line : line.substring(0, space);
        String rest = line.substring(space + 1);
        switch (word) {
            case "area" -> area = rest;
            case "bug" -> bugs.add(new Lines(rest, area));
            case "plants", "with", "survives", "quick" -> last().words().put(word, rest);
            case "for" -> last().words().put(word, Property.named(rest).name());
            case "in" ->
                // A changed source knows nothing of this package.
                last().changes()
                        .add(Change.parse(rest.replace("Planted.", Planted.class.getName() + ".")));
            default ->
                throw new IllegalArgumentException("'" + word
                        + "' is none of area, bug, plants, with, for, in, survives, quick");
        }
    }

    private Lines last() {
        if (bugs.isEmpty()) {
            throw new IllegalArgumentException("a line before the first 'bug'");
        }
        return bugs.get(bugs.size() - 1);
    }

    /** What was read of one bug so far. */
    private record Lines(
            String name, String area, Map<String, String> words, List<Change> changes) {
        Lines(String name, String area) {
            this(name, area, new TreeMap<>(), new ArrayList<>());
        }

        PlantedBug bug() {
            return new PlantedBug(
                    name,
                    area,
                    words.getOrDefault("plants", ""),
                    words.getOrDefault("with", DENSE),
                    Optional.ofNullable(words.get("for")).map(Property::named),
                    changes,
                    words.getOrDefault("survives", ""),
                    words.containsKey("quick"));
        }
    }
}
