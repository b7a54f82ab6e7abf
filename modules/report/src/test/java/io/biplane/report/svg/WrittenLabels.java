package io.biplane.report.svg;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the labels of written pictures and finds those that lie on another or on an error mark, or
 * reach out of their picture.
 */
public final class WrittenLabels {
    private static final Pattern PICTURE =
            Pattern.compile("<svg [^>]*viewBox=\"0 0 (\\S+) (\\S+)\".*?</svg>", Pattern.DOTALL);
    private static final Pattern LABEL =
            Pattern.compile("<text x=\"(\\S+)\" y=\"(\\S+?)\"([^>]*)>([^<]*)</text>");
    private static final Pattern SIZE = Pattern.compile("font-size=\"(\\S+)\"");
    /** The top corner of a diamond or a triangle: the mark of an error. */
    private static final Pattern MARK = Pattern.compile("<path d=\"M(\\S+) (\\S+?)l5 [59]l");

    /** Rounding of coordinates. */
    private static final double TOLERANCE = 0.1;

    private record Label(String words, Box box) {}

    private WrittenLabels() {}

    /** A line for each fault of the pictures in a text, which may be a page. */
    public static List<String> faults(String text) {
        List<String> faults = new ArrayList<>();
        Matcher pictures = PICTURE.matcher(text);
        while (pictures.find()) {
            double width = Double.parseDouble(pictures.group(1));
            String title = pictures.group().replaceAll("(?s).*?<title>(.*?)</title>.*", "$1: ");
            List<Label> labels = labels(pictures.group());
            List<Box> marks = MARK.matcher(pictures.group())
                    .results()
                    .map(mark -> {
                        double x = Double.parseDouble(mark.group(1));
                        double y = Double.parseDouble(mark.group(2));
                        return new Box(x - 5, y, x + 5, y + 10);
                    })
                    .toList();
            for (int i = 0; i < labels.size(); i++) {
                Label label = labels.get(i);
                if (label.box().left() < 0 || label.box().right() > width) {
                    faults.add(title + "'" + label.words() + "' reaches out of the picture");
                }
                if (marks.stream().anyMatch(label.box()::overlaps)) {
                    faults.add(title + "an error mark lies on '" + label.words() + "'");
                }
                for (int k = 0; k < i; k++) {
                    if (label.box().overlaps(labels.get(k).box())) {
                        faults.add(title + "'" + label.words() + "' lies on '"
                                + labels.get(k).words() + "'");
                    }
                }
            }
        }
        return faults;
    }

    private static List<Label> labels(String picture) {
        List<Label> labels = new ArrayList<>();
        Matcher found = LABEL.matcher(picture);
        while (found.find()) {
            String attributes = found.group(3);
            Matcher size = SIZE.matcher(attributes);
            Lettering lettering = Lettering.PLAIN;
            if (size.find()) {
                lettering = lettering.at(Double.parseDouble(size.group(1)));
            }
            if (attributes.contains("font-weight=\"bold\"")) {
                lettering = lettering.inBold();
            }
            if (attributes.contains("text-anchor=\"middle\"")) {
                lettering = lettering.centred();
            } else if (attributes.contains("text-anchor=\"end\"")) {
                lettering = lettering.ending();
            }
            String words = found.group(4)
                    .replace("&lt;", "<")
                    .replace("&gt;", ">")
                    .replace("&quot;", "\"")
                    .replace("&amp;", "&");
            Box box = lettering.box(
                    Double.parseDouble(found.group(1)), Double.parseDouble(found.group(2)), words);
            labels.add(new Label(
                    words,
                    new Box(
                            box.left() + TOLERANCE,
                            box.top() + TOLERANCE,
                            box.right() - TOLERANCE,
                            box.bottom() - TOLERANCE)));
        }
        return labels;
    }
}
