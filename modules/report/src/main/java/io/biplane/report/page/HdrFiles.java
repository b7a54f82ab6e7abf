package io.biplane.report.page;

import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.result.OperationTotal;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Response times in HdrHistogram's own formats, for its plotters: {@code latency.hlog}, one
 * histogram a second and operation and one without a tag of them all, and {@code latency.hgrm}, the
 * percentiles of all. As in bounds, what got no answer counts with the time that it waited, and a
 * refusal does not. Values are nanoseconds, shown in milliseconds; times are virtual seconds since
 * the run's zero.
 */
public final class HdrFiles implements ReportWriter {
    /** Three digits, as the rest of the report. */
    private static final int DIGITS = 3;

    private static final long INTERVAL_NANOS = 1_000_000_000L;
    private static final double NANOS_PER_MILLI = 1e6;
    /**
     * Lines of the percentile file each time the distance to 100 % halves. Source: the library's
     * default.
     */
    private static final int TICKS_PER_HALF_DISTANCE = 5;

    @Override
    public String format() {
        return "hdr";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        for (VariantResult variant : result.variants()) {
            String suffix = PictureFiles.suffix(result, variant);
            write(folder.resolve("latency" + suffix + ".hlog"), out -> log(variant, out));
            write(folder.resolve("latency" + suffix + ".hgrm"), out -> percentiles(variant, out));
        }
    }

    private interface Content {
        void writeTo(PrintStream out);
    }

    private static void write(Path file, Content content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8)) {
            content.writeTo(out);
        }
        // The library ends lines as the machine does.
        String text = bytes.toString(StandardCharsets.UTF_8).replace("\r\n", "\n");
        WholeFile.write(file, text);
    }

    private static void log(VariantResult variant, PrintStream out) {
        HistogramLogWriter writer = new HistogramLogWriter(out);
        writer.outputComment(
                "[response times in virtual time; the tag is the operation, none is all]");
        writer.outputBaseTime(0);
        writer.outputLegend();
        List<List<RawSample>> samples = variant.traffic().operations().stream()
                .map(operation -> timedOf(variant, operation))
                .toList();
        long lastNanos = samples.stream()
                .flatMap(List::stream)
                .map(RawSample::doneAtNanos)
                .reduce(variant.trace().endedAtNanos(), Math::max);
        int[] next = new int[samples.size()];
        for (long from = 0; from < variant.trace().endedAtNanos(); from += INTERVAL_NANOS) {
            // The last one has what was due within the run and answered behind it.
            boolean isLast = from + INTERVAL_NANOS >= variant.trace().endedAtNanos();
            long until = isLast ? lastNanos : from + INTERVAL_NANOS;
            long doneBefore = isLast ? Long.MAX_VALUE : until;
            Histogram all = new Histogram(DIGITS);
            for (int i = 0; i < next.length; i++) {
                Histogram histogram = new Histogram(DIGITS);
                while (next[i] < samples.get(i).size()
                        && samples.get(i).get(next[i]).doneAtNanos() < doneBefore) {
                    histogram.recordValue(samples.get(i).get(next[i]++).responseNanos());
                }
                histogram.setTag(tag(variant.traffic().operations().get(i)));
                writer.outputIntervalHistogram(from / 1e9, until / 1e9, histogram, NANOS_PER_MILLI);
                all.add(histogram);
            }
            // The library's own tools read only these unless they are given a tag.
            writer.outputIntervalHistogram(from / 1e9, until / 1e9, all, NANOS_PER_MILLI);
        }
    }

    private static void percentiles(VariantResult variant, PrintStream out) {
        Histogram histogram = new Histogram(DIGITS);
        variant.details().operations().stream()
                .filter(sample -> sample.ending() != RawSample.Ending.FAIL)
                .forEach(sample -> histogram.recordValue(sample.responseNanos()));
        histogram.outputPercentileDistribution(out, TICKS_PER_HALF_DISTANCE, NANOS_PER_MILLI);
    }

    /** What was not refused of an operation, in order of completion. */
    private static List<RawSample> timedOf(VariantResult variant, OperationTotal operation) {
        List<RawSample> samples = new ArrayList<>(variant.details().operations());
        samples.removeIf(sample -> sample.ending() == RawSample.Ending.FAIL
                || !sample.load().equals(operation.load())
                || !sample.operation().equals(operation.operation()));
        samples.sort(Comparator.comparingLong(RawSample::doneAtNanos));
        return samples;
    }

    /** Names an operation; tags may not contain commas or blanks. */
    private static String tag(OperationTotal operation) {
        return (operation.virtualCluster() + "." + operation.load() + "." + operation.operation())
                .replaceAll("[,\\s]", "_");
    }
}
