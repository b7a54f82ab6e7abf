package io.biplane.report.picture;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.OperationTotal;

import java.util.List;

/**
 * Every operation, at the moment it was due, over how long it took; one panel an operation,
 * logarithmic. Operations that ended ok and fall on the same point are drawn once.
 */
public final class RawLatencyPicture extends OperationPanels {
    private final LogScale scale;

    private RawLatencyPicture(VariantResult variant, List<VariantResult> compared, TimeAxis axis) {
        super(variant, axis);
        this.scale = LogScale.ofAll(compared, PANEL);
    }

    /**
     * Draws one variant.
     *
     * @param compared all variants, which share one scale
     */
    public static String draw(VariantResult variant, List<VariantResult> compared, TimeAxis axis) {
        return new RawLatencyPicture(variant, compared, axis)
                .drawPanels("Every operation: latency over virtual time");
    }

    @Override
    void panel(OperationTotal operation, double top) {
        scale.draw(svg, axis.left(), axis.right(), top);
        Dots dots = new Dots(svg);
        for (RawSample sample : variant.details().operations()) {
            if (sample.load().equals(operation.load())
                    && sample.operation().equals(operation.operation())) {
                dots.add(
                        sample,
                        axis.x(sample.dueAtNanos()),
                        scale.y(sample.responseNanos() / 1e6, top));
            }
        }
        dots.finish(1.4);
    }

    @Override
    void legend(double x, double y) {
        Dots.legend(svg, x, y);
    }
}
