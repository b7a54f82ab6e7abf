package io.biplane.gateway.lesson;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.ConsoleCommand.Answer;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.scenario.lesson.Act;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The session as a lesson's acts use it. */
final class LessonSession {
    private final SessionWatch watch;
    private final Console console;

    /** The session's name for each fault of the lesson, by {@link Act.Type#fault}. */
    private final Map<String, String> faults = new TreeMap<>();

    LessonSession(SessionWatch watch, Console console) {
        this.watch = watch;
        this.console = console;
    }

    SessionWatch watch() {
        return watch;
    }

    /** Types a line of the lesson. A heal ends the lesson's own fault, never the student's. */
    void type(Act.Type act, Answer answer) {
        Optional<String> healed = act.heals().map(faults::get);
        if (act.heals().isPresent() && healed.isEmpty()) {
            answer.error("the fault that it heals was not injected");
            return;
        }
        console.perform(
                healed.map("\\fault heal "::concat).orElseGet(act::promptLine), (text, isError) -> {
                    if (act.fault().isEmpty() || isError) {
                        answer.say(text, isError);
                    } else {
                        // The answer begins with the step's name, which means nothing to a student.
                        faults.put(act.fault().get(), text.split(" ", 2)[0]);
                        answer.last("");
                    }
                });
    }

    void time(String words) {
        console.perform("\\time " + words, (_, _) -> {});
    }

    /** Lets time run at a speed, and returns the action that restores the pace of before. */
    Runnable runAt(int speed) {
        var before = console.paceLines();
        if (speed != 1) {
            time("x" + speed);
        }
        time("resume");
        return () -> before.forEach(line -> console.perform(line, (_, _) -> {}));
    }
}
