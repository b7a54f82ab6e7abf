package io.biplane.runner.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.VariantResult.Traffic;
import io.biplane.testbed.result.Phase;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** A fault is held against what was usual before it, not against clients that still connect. */
class UsualPhaseTest {
    private static String usual(String... phases) {
        List<Phase> all =
                Stream.of(phases).map(name -> new Phase(name, 0, 1, List.of())).toList();
        return new Traffic(List.of(), List.of(), List.of(), all, List.of(), List.of(), List.of())
                .usual()
                .map(Phase::name)
                .orElse("");
    }

    @Test
    void when_theWarmupIsOver_then_whatFollowedItWasUsual() {
        assertThat(usual("warm-up", "before", "during drain n3")).isEqualTo("before");
        assertThat(usual("before", "after kill n1")).isEqualTo("before");
    }

    @Test
    void when_aStepFiresInTheWarmup_then_thereIsOnlyThat() {
        assertThat(usual("warm-up", "during drain n3", "after drain n3")).isEqualTo("warm-up");
    }

    @Test
    void when_aStepFiresAtOnceOrNever_then_nothingWasUsualBefore() {
        assertThat(usual("during slow_cpu n1", "after slow_cpu n1")).isEmpty();
        assertThat(usual("the whole run")).isEmpty();
        assertThat(usual()).isEmpty();
    }
}
