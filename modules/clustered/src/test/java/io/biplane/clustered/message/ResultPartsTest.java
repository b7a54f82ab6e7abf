package io.biplane.clustered.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.swarm.SwarmRun;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** The network may lose any part. */
class ResultPartsTest {
    private static List<ToCoordinator.Ended> parts(int job, String letter) {
        return ResultParts.of("w", "o", job, SwarmRun.ranOut(letter.repeat(600_000), job));
    }

    @Test
    void parts_around_a_loss_make_no_result() {
        List<ToCoordinator.Ended> a = parts(1, "a");
        List<ToCoordinator.Ended> b = parts(2, "b");
        ResultParts arriving = new ResultParts();

        assertThat(a).hasSize(3);
        Stream.of(a.get(0), a.get(2), a.get(0), b.get(1), b.get(2), b.get(0), b.get(1))
                .forEach(part -> assertThat(arriving.add(part).isEmpty()).isTrue());
        assertThat(arriving.add(b.get(2)).map(SwarmRun::seed)).contains(2L);
    }
}
