package io.biplane.report.page;

import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import java.nio.file.Path;
import java.util.List;

/** Runs for tests of pages to look at. */
public final class Runs {
    private Runs() {}

    /** Of a file's text with seed 1, with all that pictures need. */
    public static RunResult of(String name, String text, Path folder) throws Exception {
        ScenarioFile file = ScenarioFile.parse(name, text, Overrides.NONE);
        RunHeader header = new RunHeader(file.scenarios(1), name, "test", List.of());
        return new BiplaneEngine()
                .run(new RunRequest(header, folder, Long.MAX_VALUE, () -> false), RunObserver.NONE);
    }
}
