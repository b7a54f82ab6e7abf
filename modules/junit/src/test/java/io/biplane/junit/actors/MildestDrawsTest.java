package io.biplane.junit.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.Decision;
import io.biplane.base.random.Decisions;
import io.biplane.base.random.SimRandom;
import io.biplane.base.random.Streams;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs of which is known what the mildest failure is. */
class MildestDrawsTest {
    private static final long SEED = 3;

    /** Customers who each choose a seat, then a delay that is too long from 600 on. */
    private static String queue(Streams streams) {
        SimRandom test = streams.stream("test");
        int customers = 1 + test.nextInt(20);
        int seats = 0;
        for (int i = 0; i < customers; i++) {
            seats += test.nextInt(100) + streams.stream("network").nextInt(50);
        }
        return test.nextInt(1000) >= 600 && seats >= 0 ? "late" : "";
    }

    /** Fails with a draw of another stream alone. */
    private static String network(Streams streams) {
        streams.stream("test").nextInt(10);
        streams.stream("disk").nextInt(10);
        return streams.stream("network").nextInt(10) > 0 ? "slow" : "";
    }

    private static String draws(Function<Streams, String> run) {
        Function<Decisions, MildestDraws.Outcome> trial = plan -> {
            String kind = run.apply(new Streams(SEED, plan));
            return new MildestDraws.Outcome(kind, 1, plan.recorded());
        };
        MildestDraws.Outcome failed = trial.apply(Decisions.recording(stream -> true));
        assertThat(failed.kind()).isNotEmpty();
        List<Decision> mildest = MildestDraws.of(failed, trial, "test");
        return mildest.stream()
                .map(draw -> draw.stream() + " " + draw.value())
                .collect(Collectors.joining(", "));
    }

    /**
     * Without the draws of the customers that are gone, the delay got the value of a seat, which is
     * below 100, and nobody went.
     */
    @Test
    void who_is_left_out_takes_his_draws_along() {
        assertThat(draws(MildestDrawsTest::queue))
                .matches("test 0, test 0, network 0, test 6\\d\\d");
    }

    @Test
    void ids_do_not_become_the_same() {
        assertThat(draws(streams -> {
                    streams.stream("test").nextLong();
                    streams.stream("ids").nextLong();
                    streams.stream("ids").nextInt(1000);
                    return "always";
                }))
                .matches("test -?[1-9]\\d+, ids -?[1-9]\\d+, ids 0");
    }

    @Test
    void a_stream_that_matters_keeps_its_draws() {
        assertThat(draws(MildestDrawsTest::network)).matches("test 0, disk 0, network [1-9]");
    }
}
