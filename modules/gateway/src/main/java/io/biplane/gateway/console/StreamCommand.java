package io.biplane.gateway.console;

import io.biplane.gateway.console.StreamStatements.Sql;
import io.biplane.gateway.watch.Failovers;
import io.biplane.gateway.watch.Failovers.Pair;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.runner.LiveRun;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.StreamVerb;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.sql.parse.Secrets;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.replication.Leg;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code \stream}: sets up replication between the two clusters, fails over and fails back. The
 * last two are the steps of the scenario language, so the loads follow.
 */
@NullMarked
public final class StreamCommand implements ConsoleCommand {
    static final String HELP =
            "\\stream start | failover | switch | failback [NAME]    replication to the standby;"
                    + " switch is a planned failover";

    private static final List<String> WORDS = List.of("start", "failover", "switch", "failback");

    /** For a setting or a service mode to reach every node. They look once a second. */
    private static final long SPREAD_NANOS = 2_000_000_000L;

    /** The port in the URIs of {@code StreamSql}. */
    private static final String SQL_PORT = ":26257";

    private final LiveRun run;
    private final Failovers failovers;
    private final StreamStatements statements;

    /** By the name of a pair, its command until the stream exists or the step has fired. */
    private final Map<String, String> starting = new TreeMap<>();

    private int stepCount;

    /**
     * A command that a pair accepts now.
     *
     * @param sql what it runs, each with its cluster in front and without passwords
     */
    public record Offer(String word, List<String> sql) {}

    StreamCommand(SessionWatch watch) {
        this.run = watch.run();
        this.failovers = watch.failovers();
        this.statements = new StreamStatements(run);
    }

    @Override
    public String name() {
        return "stream";
    }

    /** The commands that the state of a pair allows. It changes nothing in the run. */
    public static List<Offer> offers(SessionWatch watch, Pair pair) {
        StreamCommand command = new StreamCommand(watch);
        return WORDS.stream()
                .filter(word -> command.refusal(word, pair).isEmpty())
                .map(word -> new Offer(word, command.shown(word, pair)))
                .toList();
    }

    @Override
    public void perform(String rest, Answer answer) {
        String[] words = rest.split("\\s+", -1);
        List<Pair> named = failovers.pairs().stream()
                .filter(pair -> words.length < 2 || pair.name().equals(words[1]))
                .toList();
        if (words.length > 2 || !WORDS.contains(words[0])) {
            answer.error(HELP);
        } else if (failovers.pairs().isEmpty()) {
            answer.error("there is no standby to replicate to; start the demo with --standby");
        } else if (named.size() != 1) {
            answer.error("name one of the streams: "
                    + failovers.pairs().stream().map(Pair::name).collect(Collectors.joining(", ")));
        } else {
            Pair pair = named.getFirst();
            Optional.ofNullable(starting.get(pair.name()))
                    .map(word -> "\\stream " + word + " is still running")
                    .or(() -> refusal(words[0], pair))
                    .ifPresentOrElse(answer::error, () -> begin(words[0], pair, answer));
        }
    }

    private Optional<String> refusal(String word, Pair pair) {
        Failovers.Stage stage = failovers.stage(pair);
        Optional<Leg> leg = failovers.leg(pair);
        boolean isStalled = leg.flatMap(one -> failovers.obstacle(one.to())).isPresent();
        // A step that waits for the source's last write never ends if the source is lost.
        Optional<FaultWindow> busy = failovers
                .switching(pair)
                .filter(step -> !(word.equals("failover")
                        && isStalled
                        && !step.label().equals("failover " + pair.name())));
        if (busy.isPresent()) {
            return Optional.of("the " + busy.get().action().verb() + " is not over yet");
        }
        boolean fits = switch (stage) {
            case NO_STREAM, FAILED_BACK -> word.equals("start");
            case INITIAL_SCAN -> false;
            case REPLICATING -> word.equals("failover") || word.equals("switch");
            case FAILED_OVER -> word.equals("failback");
        };
        if (!fits) {
            return Optional.of(
                    switch (stage) {
                        case NO_STREAM, FAILED_BACK -> "no stream runs; \\stream start begins one";
                        case INITIAL_SCAN -> "the stream's initial scan is not over yet";
                        case REPLICATING -> "the stream is running; \\stream failover ends it";
                        case FAILED_OVER ->
                            pair.to() + " is the primary; \\stream failback reverses that";
                    });
        }
        if (word.equals("failback")
                && run.clusters().areSame(pair.from(), systemBeside(pair.from()))) {
            return Optional.of("a stream cannot lead back to a system virtual cluster");
        }
        if (!word.equals("failover") && failovers.isGone(pair.from())) {
            return Optional.of(pair.from() + " was renamed or dropped");
        }
        if (word.equals("switch") && isStalled) {
            return Optional.of("the stream is stalled, so only \\stream failover can end it");
        }
        return (word.equals("failover")
                        ? leg.map(Leg::to).stream()
                        : Stream.of(pair.from(), pair.to()))
                .filter(failovers::isDown)
                .map(end -> run.clusters().of(end).name())
                .findFirst()
                .map(name -> name + " is down; \\fault restart " + name + ".all_nodes starts it");
    }

    private String systemBeside(String virtualCluster) {
        return run.clusters().of(virtualCluster).fullName("system");
    }

    private List<String> shown(String word, Pair pair) {
        List<Sql> all = new ArrayList<>(before(word, pair));
        if (word.equals("failback")) {
            all.addAll(statements.reverse(pair.to(), pair.from()));
            all.addAll(statements.stop(pair.to()));
            all.addAll(statements.failOver(pair.from(), true));
        } else if (!word.equals("start")) {
            if (word.equals("switch")) {
                all.addAll(statements.stop(failovers.leg(pair).orElseThrow().from()));
            }
            all.addAll(statements.failOver(
                    failovers.leg(pair).orElseThrow().to(), word.equals("switch")));
        }
        return all.stream()
                .map(sql -> sql.cluster().name() + "> " + Secrets.redact(sql.text()))
                .toList();
    }

    /** The statements that the command sends itself, before any step. */
    private List<Sql> before(String word, Pair pair) {
        List<Sql> all = new ArrayList<>();
        if (word.equals("failback")) {
            all.addAll(statements.prepare(pair.to()));
        } else if (word.equals("start")) {
            all.addAll(statements.prepare(pair.from()));
            all.addAll(
                    failovers.stage(pair) == Failovers.Stage.NO_STREAM
                            ? List.of(statements.create(pair))
                            : statements.reverse(pair.from(), pair.to()));
        }
        return all;
    }

    private void begin(String word, Pair pair, Answer answer) {
        String shown = String.join("\n", shown(word, pair));
        List<Sql> own = before(word, pair);
        failovers.follow(pair);
        for (SimCluster cluster : run.clusters().all()) {
            run.clusters().addresses().alias(cluster.name() + SQL_PORT, cluster.name());
        }
        starting.put(pair.name(), word);
        send(own, error -> {
            if (error.isEmpty() && !word.equals("start")) {
                beginStep(word, pair);
            }
            // After the step's own event, which waits while time is paused.
            run.simulation().after(1, () -> starting.remove(pair.name()));
            answer.say(error.orElse(shown), error.isPresent());
        });
    }

    private void beginStep(String word, Pair pair) {
        // A name with a dot is none of the scenario's.
        String id = "stream." + ++stepCount;
        run.begin(new TimelineStep(
                id,
                id,
                new StepTrigger.At(run.sinceZeroNanos()),
                word.equals("failback")
                        ? new StreamVerb.Failback(pair.name(), Optional.empty())
                        : new StreamVerb.Failover(
                                pair.name(),
                                Optional.empty(),
                                word.equals("switch"),
                                Optional.empty(),
                                Optional.empty()),
                OptionalLong.empty(),
                run.scenario().heading().position()));
    }

    /**
     * Sends statements in order, up to the first error. The last waits for the others to spread.
     */
    private void send(List<Sql> rest, Consumer<Optional<String>> done) {
        if (rest.isEmpty()) {
            done.accept(Optional.empty());
            return;
        }
        Sql sql = rest.getFirst();
        run.streams()
                .operator()
                .send(sql.cluster(), sql.text(), _ -> false)
                .then(result -> run.simulation().after(rest.size() == 2 ? SPREAD_NANOS : 0, () -> {
                    if (result.isSuccess()) {
                        send(rest.subList(1, rest.size()), done);
                    } else {
                        done.accept(result.error()
                                .map(error -> sql.cluster().name() + "> "
                                        + Secrets.redact(sql.text()) + "\n"
                                        + error));
                    }
                }))
                .detach();
    }
}
