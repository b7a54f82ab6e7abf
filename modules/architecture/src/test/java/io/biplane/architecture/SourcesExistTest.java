package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What comments and documents name can be looked up here: files, links, and numbered sections of
 * the reference.
 */
class SourcesExistTest {
    /** A path from the root; not the end of an address or longer path, or a relative link. */
    private static final Pattern PATH = Pattern.compile(
            "(?<![\\w/.<-])(?:docs|scenarios|modules|(?<!\\]\\()reference|notes)/[\\w./-]*[\\w-]");
    /** A document named without a folder stands at the top. */
    private static final Pattern BARE = Pattern.compile("(?<![\\w/.*-])[\\w-]+\\.md\\b");
    /** A link or a picture in a document, relative to the document. */
    private static final Pattern LINK =
            Pattern.compile("\\]\\((?!https?:|#|mailto:)(?<target>[^)#\\s]+)(?:#[^)]*)?\\)");
    /** Sections that follow a reference page's name: {@code §2, §3.1 and T5}. */
    private static final Pattern SECTIONS = Pattern.compile("docs/reference/(?<page>[\\w-]+)\\.md"
            + "(?<list>(?:[\\s*,]+(?:(?:and|to) )?(?:§\\d+(?:\\.\\d+)?|T\\d+)\\b)+)");

    private static final Pattern SECTION = Pattern.compile("§?(?<number>T?\\d+(?:\\.\\d+)?)");
    /** Names that stand for any name. */
    private static final Pattern STANDS_FOR = Pattern.compile(".*/[A-Z]{2,}");
    /** A link to a heading of a document, or of the same one if the target is empty. */
    private static final Pattern ANCHOR =
            Pattern.compile("\\]\\((?!https?:)(?<target>[^)#\\s]*)#(?<anchor>[^)]+)\\)");

    /** A type or package of ours, by its whole name. */
    private static final Pattern JAVA_LINK =
            Pattern.compile("\\{@link(?:plain)?[\\s*]+(?<name>io\\.biplane[\\w.]*\\w)");
    /** Packages named in prose by the end of their names. */
    private static final Pattern PACKAGES = Pattern.compile(
            "\\bpackages?[\\s*]+(?<list>\\{@code [\\w.]+}(?:(?:,|[\\s*]+and)[\\s*]+\\{@code [\\w.]+})*)");

    private static final Pattern CODE = Pattern.compile("\\{@code (?<name>[\\w.]+)}");

    private static final Pattern COMMENT = Pattern.compile("^\\s*/?\\*.*|.*?//(?<rest>.*)");

    private static final TreeMap<String, String> PROSE = prose();

    @Test
    void every_file_that_is_named_exists() {
        List<String> missing = new ArrayList<>();
        PROSE.forEach((file, text) -> {
            Matcher path = PATH.matcher(text);
            while (path.find()) {
                String name = path.group();
                if (!STANDS_FOR.matcher(name).matches() && !exists(name)) {
                    missing.add(file + " names " + name);
                }
            }
        });
        assertThat(missing).isEmpty();
    }

    @Test
    void a_document_that_a_comment_names_without_a_folder_stands_at_the_top() {
        List<String> missing = new ArrayList<>();
        PROSE.forEach((file, text) -> {
            Matcher bare = BARE.matcher(text);
            while (file.endsWith(".java") && bare.find()) {
                if (!exists(bare.group())) {
                    missing.add(file + " names " + bare.group());
                }
            }
        });
        assertThat(missing).isEmpty();
    }

    @Test
    void every_link_of_a_document_leads_somewhere() {
        List<String> missing = new ArrayList<>();
        PROSE.forEach((file, text) -> {
            Path folder = RepositoryText.ROOT.resolve(file).getParent();
            Matcher link = LINK.matcher(text);
            while (file.endsWith(".md") && link.find()) {
                if (!Files.exists(folder.resolve(link.group("target")))) {
                    missing.add(file + " links to " + link.group("target"));
                }
            }
        });
        assertThat(missing).isEmpty();
    }

    @Test
    void every_link_to_a_heading_finds_it() {
        List<String> missing = new ArrayList<>();
        PROSE.forEach((file, text) -> {
            Matcher link = ANCHOR.matcher(text);
            while (file.endsWith(".md") && link.find()) {
                String target = link.group("target");
                String page = target.isEmpty()
                        ? file
                        : Path.of(file).resolveSibling(target).normalize().toString();
                if (!anchors(PROSE.getOrDefault(page, "")).contains(link.group("anchor"))) {
                    missing.add(file + " links to " + target + "#" + link.group("anchor"));
                }
            }
        });
        assertThat(missing).isEmpty();
    }

    /** The anchors that GitHub gives to the headings of a page. */
    private static List<String> anchors(String page) {
        return page.lines()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", ""))
                .map(heading -> heading.strip().replace(' ', '-'))
                .toList();
    }

    @Test
    void every_section_of_the_reference_that_is_named_exists() {
        TreeMap<String, String> all = RepositoryText.all();
        List<String> missing = new ArrayList<>();
        PROSE.forEach((file, text) -> {
            Matcher sections = SECTIONS.matcher(text);
            while (sections.find()) {
                String page = "docs/reference/" + sections.group("page") + ".md";
                Matcher section = SECTION.matcher(sections.group("list"));
                while (section.find()) {
                    String heading = "(?m)^##+ " + Pattern.quote(section.group("number"))
                            + "(?:\\.\\s|\\s).*$";
                    if (!Pattern.compile(heading)
                            .matcher(all.getOrDefault(page, ""))
                            .find()) {
                        missing.add(file + " names " + page + " " + section.group());
                    }
                }
            }
        });
        assertThat(missing).isEmpty();
    }

    /** The compiler does not look into comments, so a moved type leaves its old name there. */
    @Test
    void every_type_and_package_that_a_comment_names_exists() {
        TreeSet<String> packages = new TreeSet<>();
        TreeSet<String> types = new TreeSet<>();
        RepositoryText.all().keySet().stream()
                .filter(file -> file.endsWith(".java"))
                .map(file -> file.substring(file.indexOf("/java/") + "/java/".length()))
                .forEach(file -> {
                    packages.add(file.substring(0, file.lastIndexOf('/')).replace('/', '.'));
                    types.add(
                            file.substring(0, file.length() - ".java".length()).replace('/', '.'));
                });
        List<String> missing = new ArrayList<>();
        PROSE.forEach((file, text) -> {
            Matcher link = JAVA_LINK.matcher(text);
            while (link.find()) {
                String name = link.group("name");
                if (!packages.contains(name) && !isIn(types, name)) {
                    missing.add(file + " links to " + name);
                }
            }
            Matcher named = PACKAGES.matcher(text);
            while (named.find()) {
                CODE.matcher(named.group("list"))
                        .results()
                        .map(code -> code.group(1))
                        .filter(name -> packages.stream()
                                .noneMatch(known -> ("." + known + ".").contains("." + name + ".")))
                        .forEach(name -> missing.add(file + " names package " + name));
            }
        });
        assertThat(missing).isEmpty();
    }

    /** Whether it is a type of that name, or something within one. */
    private static boolean isIn(TreeSet<String> types, String name) {
        return types.contains(name) || types.stream().anyMatch(type -> name.startsWith(type + "."));
    }

    private static boolean exists(String name) {
        return Files.exists(RepositoryText.ROOT.resolve(name));
    }

    /** Documents whole, and the comments of sources. */
    private static TreeMap<String, String> prose() {
        TreeMap<String, String> prose = new TreeMap<>();
        RepositoryText.all().forEach((file, text) -> {
            if (file.endsWith(".md")) {
                prose.put(file, text);
            } else if (file.endsWith(".java")) {
                prose.put(
                        file,
                        text.lines()
                                .map(COMMENT::matcher)
                                .filter(Matcher::matches)
                                .map(line -> line.group("rest") == null
                                        ? line.group()
                                        : line.group("rest"))
                                .collect(Collectors.joining("\n")));
            }
        });
        return prose;
    }
}
