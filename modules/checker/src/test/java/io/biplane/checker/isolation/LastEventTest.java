package io.biplane.checker.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.checker.Dice;
import io.biplane.checker.history.Operation;
import io.biplane.checker.history.Operations;
import io.biplane.checker.verdict.Anomaly;
import io.biplane.checker.verdict.Validity;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** An anomaly lists whom it speaks of, and the history up to its last event is broken already. */
class LastEventTest {
    private static final Pattern LABEL = Pattern.compile("\\bT(\\d+)");

    @ParameterizedTest
    @EnumSource(TxnWorkload.class)
    void the_events_up_to_the_last_one_of_an_anomaly_violate_its_level(TxnWorkload workload)
            throws Exception {
        Dice dice = new Dice(1);
        List<String> wrong = new ArrayList<>();
        int anomalies = 0;
        for (int i = 0; i < 300; i++) {
            List<Operation> history = SmallTransactions.draw(dice, workload, dice.chance(50));
            for (Level asked : List.of(Level.STRICT_SERIALIZABLE, Level.CAUSAL)) {
                for (Anomaly anomaly :
                        IsolationChecker.check(history, workload, asked).anomalies()) {
                    anomalies++;
                    List<Operation> prefix = Operations.prefix(history, anomaly.lastEventIndex());
                    Level level = Level.violatedBy(anomaly.kind());
                    Validity validity =
                            IsolationChecker.check(prefix, workload, level).validity();
                    if (validity != Validity.INVALID || !listsWhomItNames(anomaly)) {
                        wrong.add(text(anomaly, history));
                    }
                }
            }
        }
        assertThat(anomalies).isGreaterThan(150);
        assertThat(wrong.stream().limit(3)).isEmpty();
    }

    private static boolean listsWhomItNames(Anomaly anomaly) {
        return LABEL.matcher(anomaly.explanation())
                .results()
                .map(label -> Long.parseLong(label.group(1)))
                .allMatch(index -> anomaly.operations().stream()
                        .anyMatch(operation -> operation.span().invokeIndex() == index));
    }

    private static String text(Anomaly anomaly, List<Operation> history) {
        StringBuilder text = new StringBuilder(anomaly.kind() + " by event ")
                .append(anomaly.lastEventIndex())
                .append(": ")
                .append(anomaly.explanation());
        history.forEach(operation -> text.append("\n  ").append(operation.describe()));
        return text.toString();
    }
}
