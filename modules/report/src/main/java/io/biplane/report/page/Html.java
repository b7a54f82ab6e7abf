package io.biplane.report.page;

import gg.jte.html.HtmlInterceptor;
import gg.jte.html.HtmlTemplateOutput;

import io.biplane.report.svg.Svg;
import io.biplane.testbed.result.Outcome;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;
import java.util.function.BiConsumer;

/**
 * Runs the templates of {@code src/main/jte}, which the build compiles into the packages of their
 * folders. Values are escaped as in the pictures, so control characters are spelled out too. That
 * is safe in text and in double-quoted attributes; the pages have no script.
 */
@NullMarked
public final class Html implements HtmlTemplateOutput {
    private final StringBuilder text = new StringBuilder(16_384);

    private Html() {}

    /**
     * The text of a template: {@code Html.of((out, tags) -> JteReportGenerated.render(out, tags,
     * result))}.
     */
    public static String of(BiConsumer<HtmlTemplateOutput, HtmlInterceptor> template) {
        Html html = new Html();
        template.accept(html, null);
        return html.text.toString().strip() + "\n";
    }

    /** Sign of an outcome: ✓ held, ✗ broken, ? not decided. */
    public static String sign(Outcome outcome) {
        return switch (outcome) {
            case HELD -> "✓";
            case BROKEN -> "✗";
            case UNKNOWN -> "?";
        };
    }

    /** A constant as the style sheet's classes spell it. */
    public static String css(Object constant) {
        return constant.toString().toLowerCase(Locale.ROOT);
    }

    /** Formats numbers alike in every locale. */
    public static String format(String pattern, double value) {
        return String.format(Locale.ROOT, pattern, value);
    }

    @Override
    public void setContext(String tagName, String attributeName) {}

    @Override
    public void writeContent(String markup) {
        text.append(markup);
    }

    @Override
    public void writeContent(String markup, int beginIndex, int endIndex) {
        text.append(markup, beginIndex, endIndex);
    }

    @Override
    public void writeUserContent(String value) {
        text.append(Svg.escape(value));
    }
}
