package io.biplane.scenario.language.syntax;

import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads one YAML document into a {@link Tree}. One instance a file. */
public final class TreeReader {
    /** Deeper than any scenario; ends recursive anchors. */
    private static final int DEPTH_MAX = 40;

    private static final String TOO_DEEP =
            "nested more than " + DEPTH_MAX + " levels deep, or an anchor holds itself";

    /** Our choice: room for the SQL files that a scenario may contain, and their indentation. */
    private static final int CODE_POINTS_MAX = 32 << 20;

    /** Values that aliases may add to a document. Our choice: far more than a scenario has. */
    private static final int ALIASED_VALUES_MAX = 100_000;

    /** The document would be too deep or too large to expand. */
    private static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final transient SourcePosition position;

        TooLarge(SourcePosition position, String message) {
            super(message);
            this.position = position;
        }
    }

    private final String file;
    private final List<String> lines;
    private final List<Problem> problems;
    /** Values that may still be converted. Without aliases each takes a character of the text. */
    private long valuesLeft;
    /** The top-level key that is being converted. An alias has no position of its own. */
    private SourcePosition section;

    private boolean hasUnicodeSpace;

    private TreeReader(String file, String text, List<Problem> problems) {
        this.file = file;
        this.lines = text.lines().toList();
        this.problems = problems;
        this.valuesLeft = (long) text.length() + ALIASED_VALUES_MAX;
        this.section = position(1, 1);
    }

    /**
     * The document, or empty when it cannot be read at all.
     *
     * @param file path for positions
     * @param problems gets every syntax problem and every duplicate key
     */
    public static Optional<Tree> read(String file, String text, List<Problem> problems) {
        return new TreeReader(file, text, problems).read(text);
    }

    private Optional<Tree> read(String text) {
        LoadSettings settings = LoadSettings.builder()
                .setLabel(file)
                .setCodePointLimit(CODE_POINTS_MAX)
                .setAllowDuplicateKeys(true)
                .build();
        try {
            Optional<Node> root = new Compose(settings).composeString(text);
            if (root.isEmpty()) {
                report(
                        position(1, 1),
                        "the file is empty",
                        "it has to begin with 'scenario: <title>'");
                return Optional.empty();
            }
            Tree tree = convert(root.get(), 0);
            // The structure is not the intended one, so other problems would mislead.
            return hasUnicodeSpace ? Optional.empty() : Optional.of(tree);
        } catch (TooLarge large) {
            report(large.position, large.getMessage(), "");
        } catch (StackOverflowError inParser) {
            report(position(1, 1), TOO_DEEP, "");
        } catch (MarkedYamlEngineException notYaml) {
            reportSyntax(notYaml);
        } catch (YamlEngineException unreadable) {
            report(
                    position(1, 1),
                    "not readable as YAML: " + firstLine(unreadable.getMessage()),
                    "");
        }
        return Optional.empty();
    }

    private Tree convert(Node node, int depth) {
        SourcePosition position = position(node.getStartMark());
        if (depth > DEPTH_MAX) {
            // No further: an anchor that holds itself twice has a million million items by now.
            throw new TooLarge(position, TOO_DEEP);
        }
        if (--valuesLeft < 0) {
            throw new TooLarge(
                    section,
                    "aliases expand to more than " + ALIASED_VALUES_MAX
                            + " values; nest fewer of them");
        }
        if (node instanceof ScalarNode scalar) {
            checkSpaces(scalar, false);
            return new Tree.Scalar(
                    scalar.getValue(), scalar.getScalarStyle() == ScalarStyle.PLAIN, position);
        }
        if (node instanceof SequenceNode sequence) {
            List<Tree> items = new ArrayList<>();
            sequence.getValue().forEach(item -> items.add(convert(item, depth + 1)));
            return new Tree.Sequence(items, position);
        }
        return convertMapping((MappingNode) node, position, depth);
    }

    private Tree convertMapping(MappingNode node, SourcePosition position, int depth) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        for (NodeTuple tuple : node.getValue()) {
            SourcePosition keyPosition = position(tuple.getKeyNode().getStartMark());
            if (!(tuple.getKeyNode() instanceof ScalarNode keyNode)) {
                report(keyPosition, "a key has to be a word, not a list or a mapping", "");
                continue;
            }
            checkSpaces(keyNode, true);
            if (depth == 0) {
                section = keyPosition;
            }
            Tree.Scalar key = new Tree.Scalar(
                    keyNode.getValue(), keyNode.getScalarStyle() == ScalarStyle.PLAIN, keyPosition);
            Tree.Entry entry = new Tree.Entry(key, convert(tuple.getValueNode(), depth + 1));
            Tree.Entry first = entries.putIfAbsent(key.text(), entry);
            if (first != null) {
                report(
                        keyPosition,
                        "duplicate key '" + key.text() + "'",
                        "it was set first at line " + first.key().position().line()
                                + "; keep one of them");
            }
        }
        return new Tree.Mapping(new ArrayList<>(entries.values()), position);
    }

    /** YAML reads a no-break space as part of a word, so a key that has one may still parse. */
    private void checkSpaces(ScalarNode scalar, boolean isKey) {
        SourcePosition start = position(scalar.getStartMark());
        if (scalar.getScalarStyle() == ScalarStyle.PLAIN
                && (isKey || start.snippet().substring(0, offset(start)).isBlank())) {
            Optional<Problem> space = UnicodeSpaces.inWord(start, scalar.getValue());
            space.ifPresent(problems::add);
            hasUnicodeSpace |= space.isPresent();
        }
    }

    private void reportSyntax(MarkedYamlEngineException error) {
        SourcePosition position = error.getProblemMark().map(this::position).orElse(position(1, 1));
        // The parser notices such a space only at the next key.
        Optional<Problem> space = IntStream.rangeClosed(1, Math.min(position.line(), lines.size()))
                .mapToObj(line -> UnicodeSpaces.inLine(position(line, 1)))
                .flatMap(Optional::stream)
                .findFirst();
        if (space.isPresent()) {
            problems.add(space.get());
            return;
        }
        String problem = firstLine(String.valueOf(error.getProblem()));
        if (problem.equals("but found another document")) {
            report(
                    position,
                    "another document begins here",
                    "a scenario file holds one, so no '---'");
        } else {
            String opened = unclosed(error);
            report(position, "not YAML: " + problem, opened.isEmpty() ? hint(position) : opened);
        }
    }

    /** Where the bracket or quote begins that was not closed; empty when it is no such mistake. */
    private String unclosed(MarkedYamlEngineException error) {
        String context = String.valueOf(error.getContext());
        boolean opens = context.contains("flow sequence")
                || context.contains("flow mapping")
                || context.contains("quoted scalar");
        if (!opens || error.getContextMark().isEmpty()) {
            return "";
        }
        SourcePosition begin = position(error.getContextMark());
        String rest = begin.snippet().substring(offset(begin));
        return rest.isEmpty()
                ? ""
                : "is the '" + rest.charAt(0) + "' at line " + begin.line() + ", column "
                        + begin.column() + ", closed?";
    }

    private String hint(SourcePosition position) {
        String rest = position.snippet().substring(offset(position));
        if (rest.startsWith(">") || rest.startsWith("|") || position.snippet().contains(": >")) {
            return "YAML reads a leading '>' as its own sign:"
                    + " write the bound in quotes, as in \"> 99%\"";
        }
        if (rest.startsWith("\t") || position.snippet().startsWith("\t")) {
            return "YAML allows no tabs in front of a key: indent with spaces";
        }
        return rest.startsWith("@") || rest.startsWith("`") || rest.startsWith("%")
                ? "write text that begins with '" + rest.charAt(0) + "' in quotes"
                : "";
    }

    private static int offset(SourcePosition position) {
        String snippet = position.snippet();
        int codePoints = snippet.codePointCount(0, snippet.length());
        return snippet.offsetByCodePoints(0, Math.min(codePoints, position.column() - 1));
    }

    private static String firstLine(String text) {
        return text.lines()
                .findFirst()
                .orElse("")
                .replaceAll("\\([0-9]+\\)", "")
                .replace("'\\t(TAB)'", "tab")
                .replaceAll("\\. \\(.*$", "");
    }

    private void report(SourcePosition position, String message, String remedy) {
        problems.add(new Problem(
                position,
                Problem.Kind.SYNTAX,
                message,
                remedy.isEmpty() ? Optional.empty() : Optional.of(remedy)));
    }

    private SourcePosition position(Optional<org.snakeyaml.engine.v2.exceptions.Mark> position) {
        return position.map(this::position).orElse(position(1, 1));
    }

    private SourcePosition position(org.snakeyaml.engine.v2.exceptions.Mark position) {
        return position(position.getLine() + 1, position.getColumn() + 1);
    }

    private SourcePosition position(int line, int column) {
        return new SourcePosition(
                file, line, column, line <= lines.size() ? lines.get(line - 1) : "");
    }
}
