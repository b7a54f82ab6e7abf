package io.biplane.bench.features;

import io.biplane.bench.cluster.Commands;
import io.biplane.bench.cluster.Folders;
import io.biplane.bench.figure.Figure;
import io.biplane.bench.figure.Figures;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;

/** Measures every {@link Feature} at two sizes. */
public final class FeaturesBench {
    private static final int GROWTH = 10;

    private FeaturesBench() {}

    /** Adds a figure per feature: the large input, with the small one as its baseline. */
    public static void run(Figures figures) {
        figures.progress("warming up with the small input of each feature");
        for (Feature feature : Feature.values()) {
            cpuSeconds(feature, feature.small());
        }
        for (Feature feature : Feature.values()) {
            int size = GROWTH * feature.small();
            double small = cpuSeconds(feature, feature.small());
            figures.add(Figure.of(feature.label(size), cpuSeconds(feature, size), "CPU s")
                    .beside("a tenth of the input", small));
        }
    }

    private static double cpuSeconds(Feature feature, int size) {
        Path folder = Folders.temporary();
        try {
            String[] command = feature.command(folder, size).toArray(String[]::new);
            Duration before = cpuTime();
            Commands.run(command);
            return cpuTime().minus(before).toNanos() / 1e9;
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        } finally {
            Folders.remove(folder);
        }
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
