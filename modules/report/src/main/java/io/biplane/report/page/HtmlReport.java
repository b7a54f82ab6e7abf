package io.biplane.report.page;

import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.nio.file.Path;

/** {@code report.html}: one self-contained page, complete without script. */
public final class HtmlReport implements ReportWriter {
    @Override
    public String format() {
        return "html";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        WholeFile.write(folder.resolve("report.html"), new ReportPage(result).render());
    }
}
