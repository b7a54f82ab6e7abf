package io.biplane.gateway.demo;

import io.biplane.gateway.recording.SessionPlan;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.lesson.LessonFile;

import java.util.Optional;

/** Makes the plan that {@code biplane lesson} makes. */
public final class LessonPlans {
    private LessonPlans() {}

    public static SessionPlan of(String text) throws Exception {
        LessonFile file = LessonFile.parse("lesson", text, Overrides.NONE).orElseThrow();
        DemoScenario scenario = DemoScenario.of(file);
        return new SessionPlan(
                "test",
                "",
                scenario.text(),
                file.scenario().seed(),
                scenario.home(),
                Accounts.of(Optional.of("demo"), scenario));
    }
}
