package io.biplane.report.svg;

import io.biplane.checker.history.Visible;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds SVG text with presentation attributes only; numbers are rounded to hundredths, so equal
 * input gives equal bytes.
 */
public final class Svg {
    /** Colour of text. */
    public static final String INK = "#243b53";
    /** Size of text that says no other, in units of the picture. */
    static final double LETTERS = 12;

    private final StringBuilder text = new StringBuilder(16_384);
    /** Height of a row of {@link #labelsByCell}. */
    private static final double ROW = 32;

    private static final double COLUMN = 512;
    /** Room that labels take, by the rows of the picture that they touch. */
    private final Map<Long, List<Box>> labelsByCell = new TreeMap<>();

    /** A relative path, its parts divided by slashes, as the value of an {@code href}. */
    public static String href(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }

    /** Text as XML shows it; what XML has not, or a browser would obey, is spelled out. */
    public static String escape(String raw) {
        return Visible.lines(raw)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    /** A number as short as it is exact to hundredths. */
    public static String number(double value) {
        long hundredths = StrictMath.round(value * 100);
        long whole = Math.abs(hundredths) / 100;
        long rest = Math.abs(hundredths) % 100;
        String sign = hundredths < 0 ? "-" : "";
        if (rest == 0) {
            return sign + whole;
        }
        return sign + whole + (rest < 10 ? ".0" : ".") + (rest % 10 == 0 ? rest / 10 : rest);
    }

    /** A rectangle; a tooltip without words is none. */
    public Svg rect(
            double x, double y, double width, double height, String attributes, String tooltip) {
        text.append("<rect x=\"").append(number(x)).append("\" y=\"").append(number(y));
        text.append("\" width=\"").append(number(Math.max(0.5, width)));
        text.append("\" height=\"").append(number(height)).append("\" ").append(attributes);
        return close("rect", tooltip);
    }

    /** A line. */
    public Svg line(double x1, double y1, double x2, double y2, String attributes) {
        return line(x1, y1, x2, y2, attributes, "");
    }

    /** A line with a tooltip. */
    public Svg line(double x1, double y1, double x2, double y2, String attributes, String tooltip) {
        text.append("<line x1=\"").append(number(x1)).append("\" y1=\"").append(number(y1));
        text.append("\" x2=\"").append(number(x2)).append("\" y2=\"").append(number(y2));
        text.append(attributes.isEmpty() ? "\"" : "\" ").append(attributes);
        return close("line", tooltip);
    }

    /** Writes a label whose base line is at {@code y}. */
    public Svg label(double x, double y, String words, Lettering lettering) {
        Box box = lettering.box(x, y, words);
        for (long cell : cells(box)) {
            labelsByCell.computeIfAbsent(cell, number -> new ArrayList<>()).add(box);
        }
        text.append("<text x=\"").append(number(x)).append("\" y=\"").append(number(y));
        text.append('"').append(lettering.attributes());
        text.append('>').append(escape(words)).append("</text>\n");
        return this;
    }

    /** The cells of a grid that a box touches. */
    private static List<Long> cells(Box box) {
        List<Long> cells = new ArrayList<>();
        for (long row = row(box.top()); row <= row(box.bottom()); row++) {
            long last = (long) StrictMath.floor(box.right() / COLUMN);
            for (long column = (long) StrictMath.floor(box.left() / COLUMN);
                    column <= last;
                    column++) {
                cells.add((row << 32) + column);
            }
        }
        return cells;
    }

    private static int row(double y) {
        return (int) StrictMath.floor(y / ROW);
    }

    /** Writes a label unless it would lie on another; the result is whether it was written. */
    public boolean labelWhereFree(double x, double y, String words, Lettering lettering) {
        Box box = lettering.box(x, y, words);
        for (long cell : cells(box)) {
            if (labelsByCell.getOrDefault(cell, List.of()).stream().anyMatch(box::overlaps)) {
                return false;
            }
        }
        label(x, y, words, lettering);
        return true;
    }

    /** A path; a tooltip without words is none. */
    public Svg path(String points, String attributes, String tooltip) {
        text.append("<path d=\"").append(points);
        text.append(attributes.isEmpty() ? "\"" : "\" ").append(attributes);
        return close("path", tooltip);
    }

    /** What follows, until {@link #endGroup}, has these attributes where it says nothing else. */
    public Svg group(String attributes) {
        text.append("<g ").append(attributes).append(">\n");
        return this;
    }

    /** Ends the innermost group. */
    public Svg endGroup() {
        text.append("</g>\n");
        return this;
    }

    /** What follows, until {@link #endLink}, leads to the group with this id when it is clicked. */
    public Svg link(String id) {
        text.append("<a href=\"#").append(id).append("\">\n");
        return this;
    }

    /** Ends a link. */
    public Svg endLink() {
        text.append("</a>\n");
        return this;
    }

    /** Defines an arrow's head for {@code marker-end="url(#id)"}. */
    public Svg arrowHead(String id, String colour) {
        text.append("<marker id=\"").append(id);
        text.append(
                "\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" markerWidth=\"6\" markerHeight=\"6\"");
        text.append(
                " markerUnits=\"userSpaceOnUse\" orient=\"auto\"><path d=\"M0 0L8 4L0 8z\" fill=\"");
        text.append(colour).append("\"/></marker>\n");
        return this;
    }

    private Svg close(String element, String tooltip) {
        if (tooltip.isEmpty()) {
            text.append("/>\n");
        } else {
            text.append("><title>").append(escape(tooltip)).append("</title></");
            text.append(element).append(">\n");
        }
        return this;
    }

    /** A diamond around a point: the mark of an operation that failed. */
    public static String diamond(double x, double y) {
        return "M" + number(x) + " " + number(y - 5) + "l5 5l-5 5l-5 -5z";
    }

    /** A triangle around a point: the mark of an operation whose outcome is unknown. */
    public static String triangle(double x, double y) {
        return "M" + number(x) + " " + number(y - 5) + "l5 9l-10 0z";
    }

    /** Words that fit into a width, the rest as dots. */
    public static String cut(String words, double width, Lettering lettering) {
        if (lettering.width(words) <= width) {
            return words;
        }
        // From the front: what fits is short, and what a read returned may be megabytes.
        int length = 0;
        while (length < words.length() - 1
                && lettering.width(words.substring(0, length + 1) + "…") <= width) {
            length++;
        }
        return words.substring(0, length) + "…";
    }

    /**
     * The whole picture, as wide as the place it stands in; usable inside a page and as a file of
     * its own.
     */
    public String finish(double width, double height, String title) {
        return finish(width, height, "width=\"100%\"", title);
    }

    /** The whole picture at its own size: for those that are longer than a screen. */
    public String finishAtOwnSize(double width, double height, String title) {
        return finish(
                width,
                height,
                "width=\"" + number(width) + "\" height=\"" + number(height) + "\"",
                title);
    }

    private String finish(double width, double height, String shownAs, String title) {
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + number(width) + " "
                + number(height) + "\" " + shownAs
                + " role=\"img\" font-family=\"Helvetica, Arial, sans-serif\" font-size=\""
                + number(LETTERS) + "\""
                + " fill=\"" + INK + "\">\n<title>" + escape(title) + "</title>\n"
                + "<rect width=\"" + number(width) + "\" height=\"" + number(height)
                + "\" fill=\"#ffffff\"/>\n" + text + "</svg>\n";
    }
}
