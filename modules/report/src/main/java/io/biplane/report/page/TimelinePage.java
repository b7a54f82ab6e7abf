package io.biplane.report.page;

import io.biplane.report.outline.Account;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.nio.file.Path;

/**
 * {@code timeline.html}: all clients' operations, first on one screen and then one by one; a
 * self-contained page without script.
 */
public final class TimelinePage implements ReportWriter {

    @Override
    public String format() {
        return "timeline";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        for (VariantResult variant : result.variants()) {
            String suffix = PictureFiles.suffix(result, variant);
            String page = Html.of((out, tags) ->
                    JteTimelineGenerated.render(out, tags, result, new Account(variant)));
            WholeFile.write(folder.resolve("timeline" + suffix + ".html"), page);
        }
    }
}
