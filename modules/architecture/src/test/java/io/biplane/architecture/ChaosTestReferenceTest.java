package io.biplane.architecture;

import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The reference for those who write chaos tests is made of the annotations and their Javadoc. */
class ChaosTestReferenceTest {
    private static final String SOURCES = "modules/junit/src/main/java/io/biplane/junit/";

    /** A comment, and the name of the type or method behind it. */
    private static final Pattern DOCUMENTED = Pattern.compile(
            "/\\*\\*(.*?)\\*/.*?(?:public @interface (\\w+)|(?<![@\\w])(\\w+)\\()", Pattern.DOTALL);

    @Test
    void the_page_is_what_the_annotations_say() throws IOException, ReflectiveOperationException {
        StringBuilder page = new StringBuilder("# Reference of chaos tests\n\n"
                + "The annotations of a chaos test, in package `io.biplane.junit`."
                + " [chaos-tests.md](../chaos-tests.md) starts with a first test.\n\n"
                + "This page is generated from the annotations: `mvn test -pl modules/architecture"
                + " -am -Dtest=ChaosTestReferenceTest -Dsurefire.failIfNoSpecifiedTests=false"
                + " -Dgolden.rewrite=true`.\n");
        Map<String, String> texts = RepositoryText.all();
        for (Map.Entry<String, String> file : texts.entrySet()) {
            if (file.getKey().startsWith(SOURCES)
                    && file.getValue().contains("public @interface")) {
                addAnnotation(
                        page, DOCUMENTED.matcher(file.getValue()).results().toList());
            }
        }
        Golden.check(
                RepositoryText.ROOT.resolve("docs/reference/chaos-test-reference.md"),
                page.toString());
    }

    private static void addAnnotation(StringBuilder page, List<MatchResult> comments)
            throws ReflectiveOperationException {
        Class<?> type = Class.forName("io.biplane.junit." + comments.get(0).group(2));
        page.append("\n## `@%s`\n\n%s\n\nAllowed on: %s.\n"
                .formatted(type.getSimpleName(), prose(comments.get(0)), places(type)));
        if (comments.size() != 1 + type.getDeclaredMethods().length) {
            throw new AssertionError("an element of " + type + " has no Javadoc");
        }
        page.append(
                comments.size() == 1
                        ? ""
                        : "\n| element | type | default | |\n|---|---|---|---|\n");
        for (MatchResult comment : comments.subList(1, comments.size())) {
            Method element = type.getMethod(comment.group(3));
            page.append("| `%s` | `%s` | %s | %s |\n"
                    .formatted(
                            element.getName(),
                            element.getGenericReturnType().getTypeName().replaceAll("\\w+\\.", ""),
                            element.getDefaultValue() == null
                                    ? "required"
                                    : "`" + written(element.getDefaultValue()) + "`",
                            prose(comment)));
        }
    }

    private static String places(Class<?> annotation) {
        Map<ElementType, String> words = Map.of(
                ElementType.METHOD, "method",
                ElementType.CONSTRUCTOR, "constructor",
                ElementType.TYPE, "class",
                ElementType.ANNOTATION_TYPE, "annotation of your own");
        return Arrays.stream(annotation.getAnnotation(Target.class).value())
                .map(words::get)
                .collect(Collectors.joining(", "));
    }

    private static String written(Object value) {
        if (value instanceof Object[] several) {
            return Arrays.stream(several)
                    .map(ChaosTestReferenceTest::written)
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof Class<?> type) {
            return type.getSimpleName() + ".class";
        }
        return value instanceof String ? "\"" + value + "\"" : value.toString();
    }

    private static String prose(MatchResult comment) {
        return comment.group(1)
                .replaceAll("\\s*\\n *\\*", "")
                .replaceAll("\\{@(?:code|link) ([^}]*)}", "`$1`")
                .replace(" <p>", "\n\n")
                .strip();
    }
}
