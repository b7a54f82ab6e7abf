package io.biplane.junit.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.bytecode.ClassCode.Reference;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/**
 * Calls of parts of Akka that this module does not have on its class path, and their harmless
 * neighbours.
 */
class AkkaUseTest {
    @ParameterizedTest
    @CsvSource({
        "akka/stream/javadsl/Source, throttle(ILjava/time/Duration;)Lakka/stream/javadsl/Source;, true",
        "akka/stream/javadsl/Flow, idleTimeout(Ljava/time/Duration;)Lakka/stream/javadsl/Flow;, true",
        "akka/stream/javadsl/Flow, initialTimeout(Ljava/time/Duration;)Lakka/stream/javadsl/Flow;, false",
        "akka/pattern/Patterns, ask(Lakka/actor/ActorRef;Ljava/lang/Object;J)Lscala/concurrent/Future;, true",
        "akka/pattern/Patterns, ask(Lakka/actor/ActorRef;Ljava/lang/Object;Ljava/time/Duration;)Ljava/util/concurrent/CompletionStage;, false",
    })
    void what_goes_past_the_simulation_is_refused(String owner, String method, boolean isRefused) {
        Reference call = new Reference(
                ClassCode.Kind.values()[0], owner, method, "A.java:1", List.of(), false);

        assertThat(AkkaUse.remedy(call, List.of(call)).isPresent()).isEqualTo(isRefused);
    }
}
