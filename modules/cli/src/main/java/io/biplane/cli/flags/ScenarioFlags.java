package io.biplane.cli.flags;

import io.biplane.runner.api.ShellWord;
import io.biplane.runner.own.OwnClass;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.LineageText;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.Lineage;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.sql.parse.Secrets;

import picocli.CommandLine;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Values that go before the scenario file's own. */
public final class ScenarioFlags {
    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "Seed of all random choices. Default: BIPLANE_SEED, the scenario's seed, or 1.")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description = "Virtual duration of the run, with a unit: 90s, 5m.")
    private Optional<String> duration = Optional.empty();

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes.")
    private Optional<String> nodes = Optional.empty();

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description = "Clients per load; 4n means four per node.")
    private Optional<String> concurrency = Optional.empty();

    @Option(names = "--max-rate", paramLabel = "N", description = "Operations per second per load.")
    private Optional<String> maxRate = Optional.empty();

    @Option(
            names = "--read-percent",
            paramLabel = "N",
            description = "Percentage of reads in each kv load.")
    private Optional<String> readPercent = Optional.empty();

    @Option(
            names = "--ramp",
            paramLabel = "TIME",
            description = "Time over which each load's rate rises from zero, with a unit.")
    private Optional<String> ramp = Optional.empty();

    @Option(
            names = {"--faults", "--nemesis"},
            paramLabel = "none|VERB,VERB...",
            description =
                    "Execute only the steps with these verbs. Steps and expectations that depend"
                            + " on other steps are skipped.")
    private Optional<String> faults = Optional.empty();

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Override any key of the file: clusters.east.version=25.2,"
                    + " timeline.crash.for=5s. For a compared key, only this value runs."
                    + " Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--strict",
            description =
                    "Fail if a step does not happen as written: it never fires, has no target or"
                            + " no effect, overlaps another step, or is cut off.")
    private boolean strict;

    @Option(
            names = "--swarm",
            description =
                    "Let the seed choose a subset of the timeline's faults, their severity, and"
                            + " the conditions that the file leaves open, as biplane swarm does.")
    private boolean swarm;

    @Option(
            names = "--draws-of",
            paramLabel = "SEED[@TIME],...",
            description = "With --swarm: seeds that choose the faults and conditions in place of"
                    + " --seed. The first chooses all of them, and each later one replaces a part."
                    + " A seed with a time, such as 17@12.5s, makes all other decisions up to that"
                    + " time. biplane swarm uses this to revisit runs that reached new coverage.")
    private String drawsOf = "";

    /** The {@link #settings} with stand-ins for their secrets, once a file is loaded. */
    private Optional<List<String>> settingsWithStandIns = Optional.empty();

    /**
     * Those that {@link #arguments} has given.
     *
     * @throws CommandLine.ParameterException for any other
     */
    public static ScenarioFlags of(List<String> arguments) {
        return CommandLine.populateCommand(new ScenarioFlags(), arguments.toArray(String[]::new));
    }

    /** Whether files are drawn from as in a swarm. */
    public boolean isSwarming() {
        return swarm;
    }

    /** Whether one seed was named by its flag. */
    public boolean hasSeed() {
        return seed.isPresent();
    }

    /**
     * A past run is made again as it was.
     *
     * @throws CommandFailure when a flag would change it
     */
    public void refuseFor(Path past) {
        List<String> flags = given().stream()
                .map(flag ->
                        ShellWord.command(flag.stream().map(Secrets::redactText).toList()))
                .collect(Collectors.toCollection(ArrayList::new));
        seed.ifPresent(number -> flags.add(0, "--seed " + number));
        if (!flags.isEmpty()) {
            throw CommandFailure.usage(String.join(" ", flags) + " changes a file, and " + past
                    + " is a past run; name its scenario file");
        }
    }

    /** Has files read, and checked, with a seed that no flag of these names. */
    public void readWith(long other) {
        seed = Optional.of(other);
    }

    /** Adds a key, as if {@code --set} had. */
    public void set(String path, String value) {
        settings.add(path + "=" + value);
    }

    /** Loads a file with these flags over it, and with stand-ins for the secrets of both. */
    public ScenarioFile load(Path file, CliEnvironment environment) throws InvalidScenario {
        Source source = over -> ScenarioFile.load(file, over);
        ScenarioFile read = read(file, () -> source.with(overrides(source, environment)));
        noteStandIns(read);
        return swarmed(read);
    }

    /** All files of a command share its flags, so they must agree on the stand-ins. */
    private void noteStandIns(ScenarioFile loaded) {
        List<String> shown = new ArrayList<>(settings);
        List<Overrides.Setting> all = loaded.overrides().settings();
        List<Overrides.Setting> set =
                all.stream().filter(one -> one.flag().startsWith("--set ")).toList();
        for (int i = 0; i < shown.size(); i++) {
            if (!shown.get(i).strip().endsWith(set.get(i).value())) {
                shown.set(i, set.get(i).path() + "=" + set.get(i).value());
            }
        }
        if (!settingsWithStandIns.orElse(shown).equals(shown)) {
            throw CommandFailure.usage("--set repeats a secret of " + loaded.file()
                    + " or of an earlier file; run these files one at a time");
        }
        settingsWithStandIns = Optional.of(shown);
    }

    private ScenarioFile swarmed(ScenarioFile read) throws InvalidScenario {
        if (!swarm && !drawsOf.isEmpty()) {
            throw CommandFailure.usage("--draws-of needs --swarm");
        }
        if (!swarm) {
            return read;
        }
        ScenarioFile swarming = read.swarming(lineage("--draws-of", drawsOf));
        swarming.scenarios(swarming.seed()); // what a swarm draws for this seed is not checked yet
        return swarming;
    }

    /**
     * Reads the value of a flag that names what a run has of other seeds.
     *
     * @throws CommandFailure when it is none
     */
    public static Lineage lineage(String flag, String text) {
        try {
            return LineageText.parse(text);
        } catch (BadValue wrong) {
            throw CommandFailure.usage(flag + " " + text + ": " + wrong.getMessage()
                    + "; write it as the swarm printed it, such as 5,402,17@12.5s");
        }
    }

    /** The same of a text that another machine has in a file of that name. */
    public ScenarioFile parse(String file, String text, CliEnvironment environment)
            throws InvalidScenario {
        Source source = over -> ScenarioFile.parse(file, text, over);
        try {
            ScenarioFile read = source.with(overrides(source, environment));
            OwnClass.require(read);
            return swarmed(read);
        } catch (IOException impossible) {
            throw new UncheckedIOException("a text in memory", impossible);
        }
    }

    /** Loads a file as it is, but for the seed. */
    public ScenarioFile loadPlain(Path file, CliEnvironment environment) throws InvalidScenario {
        return read(
                file, () -> ScenarioFile.load(file, new Overrides(seed(environment), List.of())));
    }

    /** A scenario with something laid over it; read several times, since some flags look at it. */
    @FunctionalInterface
    private interface Source {
        ScenarioFile with(Overrides over) throws IOException, InvalidScenario;
    }

    /** Reads a file. */
    @FunctionalInterface
    private interface Reading {
        ScenarioFile read() throws IOException, InvalidScenario;
    }

    private static ScenarioFile read(Path file, Reading reading) throws InvalidScenario {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    Files.isDirectory(file)
                            ? file + " is a folder, not a scenario file"
                            : "there is no file " + file);
        }
        try {
            ScenarioFile read = reading.read();
            OwnClass.require(read);
            return read.withStandIns();
        } catch (IOException unreadable) {
            throw CommandFailure.of("cannot read the scenario", unreadable);
        }
    }

    private Overrides overrides(Source source, CliEnvironment environment)
            throws IOException, InvalidScenario {
        Overrides overrides = new Overrides(seed(environment), List.of());
        if (duration.isPresent()) {
            overrides = overrides.with("horizon", duration.get(), "--duration " + duration.get());
        }
        if (nodes.isPresent()) {
            overrides = overrides.with("clusters.*.nodes", nodes.get(), "--nodes " + nodes.get());
        }
        if (maxRate.isPresent()) {
            String rate = maxRate.get().endsWith("/s") ? maxRate.get() : maxRate.get() + "/s";
            overrides = overrides.with("load.*.rate", rate, "--max-rate " + maxRate.get());
        }
        if (ramp.isPresent()) {
            overrides = overrides.with("load.*.ramp", ramp.get(), "--ramp " + ramp.get());
        }
        if (faults.isPresent()) {
            overrides = overrides.with("faults", faults.get(), "--faults " + faults.get());
        }
        if (strict) {
            overrides = overrides.with("strict", "true", "--strict");
        }
        if (readPercent.isPresent()) {
            overrides = overrides.with(
                    "load.*.read_percent",
                    readPercent.get(),
                    "--read-percent " + readPercent.get());
        }
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            if (equals < 1) {
                throw CommandFailure.usage(
                        "--set takes path=value, such as clusters.east.nodes=5, not '" + setting
                                + "'");
            }
            overrides = overrides.with(
                    setting.substring(0, equals).strip(),
                    setting.substring(equals + 1).strip(),
                    "--set " + ShellWord.of(setting));
        }
        if (concurrency.isPresent()) {
            overrides = withClients(source, overrides);
        }
        return overrides;
    }

    /** Of the flag or of BIPLANE_SEED. */
    public OptionalLong seed(CliEnvironment environment) {
        if (seed.isPresent()) {
            return OptionalLong.of(checked(seed.get(), "--seed"));
        }
        Optional<String> variable = environment.variable("BIPLANE_SEED");
        if (variable.isEmpty()) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(checked(Long.parseLong(variable.get()), "BIPLANE_SEED"));
        } catch (NumberFormatException notANumber) {
            throw CommandFailure.usage("BIPLANE_SEED is '" + variable.get() + "', not a number");
        }
    }

    /** A seed as it is given, unless it is none; {@code source} is where it was given. */
    public static long checked(long value, String source) {
        if (value < 0) {
            throw CommandFailure.usage(source + " has to be 0 or more, is " + value);
        }
        return value;
    }

    private Overrides withClients(Source source, Overrides others)
            throws IOException, InvalidScenario {
        String text = concurrency.orElseThrow();
        String flag = "--concurrency " + text;
        if (!text.matches("[0-9]{1,6}n")) {
            return others.with("load.*.clients", text, flag);
        }
        ScenarioFile plain = source.with(others);
        if (!plain.hasFixedNodes()) {
            throw CommandFailure.usage("--concurrency " + text + ": the nodes of " + plain.file()
                    + " are random or compared; give a number of clients, or --nodes");
        }
        int perNode = Integer.parseInt(text.substring(0, text.length() - 1));
        Scenario scenario = plain.scenarios(plain.seed()).get(0);
        Overrides all = others.with(
                "load.*.clients",
                String.valueOf(perNode * scenario.clusters().get(0).founders().size()),
                flag);
        for (ClusterSpec cluster :
                scenario.clusters().subList(1, scenario.clusters().size())) {
            for (LoadSpec load : scenario.loads()) {
                if (load.virtualCluster().startsWith(cluster.name() + ".")) {
                    all = all.with(
                            "load." + load.name() + ".clients",
                            String.valueOf(perNode * cluster.founders().size()),
                            flag);
                }
            }
        }
        return all;
    }

    /**
     * The flags as they have to be typed again, seed apart. They have secrets until a file is
     * loaded.
     */
    public List<String> again() {
        return given().stream().map(ShellWord::command).toList();
    }

    /** The same as another process takes them: flags and values apart, without quotes. */
    public List<String> arguments() {
        return given().stream().flatMap(List::stream).toList();
    }

    /** Each flag alone, or with its value. */
    private List<List<String>> given() {
        List<List<String>> given = new ArrayList<>();
        add(given, "--duration", duration);
        add(given, "--nodes", nodes);
        add(given, "--concurrency", concurrency);
        add(given, "--max-rate", maxRate);
        add(given, "--read-percent", readPercent);
        add(given, "--ramp", ramp);
        add(given, "--faults", faults);
        if (strict) {
            given.add(List.of("--strict"));
        }
        if (swarm) {
            given.add(List.of("--swarm"));
        }
        if (!drawsOf.isEmpty()) {
            given.add(List.of("--draws-of", drawsOf));
        }
        settingsWithStandIns
                .orElse(settings)
                .forEach(setting -> given.add(List.of("--set", setting)));
        return given;
    }

    private static void add(List<List<String>> given, String flag, Optional<String> value) {
        value.ifPresent(some -> given.add(List.of(flag, some)));
    }
}
