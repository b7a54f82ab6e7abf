package io.biplane.report.export;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.cone.SpaceTime;
import io.biplane.scenario.language.reference.Listing;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.Series;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

class JsonTextTest {
    /** A component that is renamed would drop out of the files without any other sign. */
    @Test
    void each_key_of_a_form_is_a_property_of_its_record() throws Exception {
        List<Class<?>> records = List.of(
                CheckResult.class,
                StepOutcome.class,
                ErrorTotal.class,
                Phase.class,
                Series.class,
                OperationTotal.class,
                LatencySummary.class,
                Outage.class,
                Cause.class,
                SpaceTime.Mark.class,
                OperationPath.Step.class,
                Listing.Row.class);
        assertThat(JsonText.MAPPER.mixInCount()).isEqualTo(records.size());
        for (Class<?> type : records) {
            List<String> written = new ArrayList<>();
            JsonText.MAPPER
                    .getSerializerProviderInstance()
                    .findValueSerializer(type)
                    .properties()
                    .forEachRemaining(property -> written.add(property.getName()));
            assertThat(written)
                    .as(type.getName())
                    .containsExactly(JsonText.MAPPER
                            .findMixInClassFor(type)
                            .getAnnotation(JsonIncludeProperties.class)
                            .value());
        }
    }

    @Test
    void keys_keep_their_order_and_empty_optionals_are_left_out() {
        record Sample(
                long untilNanos, OptionalLong atNanos, Cause.Kind kind, Optional<String> onlyIn) {}

        assertThat(JsonText.line(new Sample(
                        5, OptionalLong.empty(), Cause.Kind.PROCESS_DOWN, Optional.of(""))))
                .isEqualTo("{\"until_ns\":5,\"kind\":\"process_down\",\"only_in\":\"\"}\n");
    }
}
