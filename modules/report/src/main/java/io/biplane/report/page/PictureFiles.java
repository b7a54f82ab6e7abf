package io.biplane.report.page;

import io.biplane.report.picture.ComparePicture;
import io.biplane.report.picture.LagPicture;
import io.biplane.report.picture.LanePicture;
import io.biplane.report.picture.LatencyPicture;
import io.biplane.report.picture.RatePicture;
import io.biplane.report.picture.RawLatencyPicture;
import io.biplane.report.picture.ReplicationPicture;
import io.biplane.report.picture.SeriesPicture;
import io.biplane.report.picture.TimeAxis;
import io.biplane.report.sequence.MessagePicture;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.result.FeedCourse;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.StreamCourse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The pictures as files of their own, under Jepsen's and Maelstrom's names; one set a variant. */
public final class PictureFiles implements ReportWriter {
    @Override
    public String format() {
        return "svg";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        List<VariantResult> all = result.variants();
        if (all.size() > 1) {
            file(folder, "latency-compare", "", ComparePicture.draw(all));
        }
        for (VariantResult variant : all) {
            TimeAxis axis = new TimeAxis(variant.trace().endedAtNanos());
            String suffix = suffix(result, variant);
            file(folder, "latency-quantiles", suffix, LatencyPicture.draw(variant, all, axis));
            file(folder, "latency-raw", suffix, RawLatencyPicture.draw(variant, all, axis));
            file(folder, "rate", suffix, RatePicture.draw(variant, all, axis));
            file(folder, "causes", suffix, SeriesPicture.draw(variant, axis));
            List<Lane> leases = variant.course().lanes().stream()
                    .filter(lane -> lane.kind() == Lane.Kind.LEASE)
                    .toList();
            file(
                    folder,
                    "ranges",
                    suffix,
                    LanePicture.draw("Leases over virtual time", leases, variant, axis));
            for (StreamCourse stream : variant.course().streams()) {
                file(
                        folder,
                        "lag-" + stream.name(),
                        suffix,
                        LagPicture.draw(variant, stream, axis));
            }
            List<FeedCourse> feeds = variant.course().feeds();
            for (int i = 0; i < feeds.size(); i++) {
                file(
                        folder,
                        "changefeed-" + (i + 1),
                        suffix,
                        LagPicture.draw(variant, feeds.get(i), axis));
            }
            if (result.header().scenarios().stream().anyMatch(Scenario::asksForUnderreplication)) {
                file(folder, "under-replicated", suffix, ReplicationPicture.draw(variant, axis));
            }
            file(folder, "messages", suffix, MessagePicture.draw(variant));
        }
    }

    private static void file(Path folder, String name, String suffix, String text)
            throws IOException {
        WholeFile.write(folder.resolve(name + suffix + ".svg"), text);
    }

    /**
     * What comes between a file's name and its ending: nothing, or what the variant's files are
     * called.
     */
    static String suffix(RunResult result, VariantResult variant) {
        return result.header().scenarios().size() == 1
                ? ""
                : "-" + variant.variant().fileName();
    }
}
