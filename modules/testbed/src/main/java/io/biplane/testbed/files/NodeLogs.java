package io.biplane.testbed.files;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;

import io.biplane.checker.history.Visible;
import io.biplane.kernel.context.SimulationContext;
import io.biplane.kernel.trace.StateChange;
import io.biplane.testbed.cluster.SimCluster;

import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * One log file a host: {@code nodes/n1.log}. First column virtual time in seconds since the
 * simulation began, then level, tags {@code [T3,main,n2]} and text. A line in each says when the
 * scenario's zero is; faults of links, which are no host's, are in {@code network.log}. Takes log
 * lines of actors and, as lines of their own, their changes of state.
 */
public final class NodeLogs implements AutoCloseable {
    /** Akka draws the uid of a message adapter at random. */
    private static final Pattern ACTOR_UID = Pattern.compile("(Actor\\[[^]#]*)#-?[0-9]+]");

    /** The logs of the run that a thread makes. */
    private static final ThreadLocal<NodeLogs> OF_THREAD = new ThreadLocal<>();

    private static final String NETWORK = "network";

    private final Path folder;
    private final OpenOption ifPresent;
    private final LogTags tags = new LogTags();
    private final Map<String, BufferedWriter> writers = new TreeMap<>();
    /** Whose thread this was before; a run may be made within another's. */
    private final NodeLogs outer = OF_THREAD.get();

    private OptionalLong zeroNanos = OptionalLong.empty();

    private long originNanos;

    /** Opens them in {@code folder}, which is made if missing. */
    public NodeLogs(Path folder) {
        this(folder, StandardOpenOption.TRUNCATE_EXISTING);
    }

    /** @param ifPresent what happens to a file that exists */
    public NodeLogs(Path folder, OpenOption ifPresent) {
        this.ifPresent = ifPresent;
        this.folder = folder;
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        listen();
        OF_THREAD.set(this);
    }

    /** Attaches to Logback, if that is in use. A reset of its configuration detaches. */
    public void listen() {
        if (isLogback()) {
            Appender.listen();
        }
    }

    /**
     * Whether SLF4J logs by Logback. A build may have another; then the files have changes of state
     * alone.
     */
    public static boolean isLogback() {
        return LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.");
    }

    /** Tags the lines of these clusters' nodes with their virtual cluster; before they boot. */
    public void watch(List<SimCluster> clusters) {
        clusters.forEach(tags::watch);
    }

    /** Lets the first column count from another instant of the simulation; before any line. */
    public void countFrom(long simulationNanos) {
        originNanos = simulationNanos;
    }

    /** Those of the calling thread's run; empty if it writes none. */
    public static Optional<NodeLogs> ofThread() {
        return Optional.ofNullable(OF_THREAD.get());
    }

    /** Takes what is logged on the calling thread too, to which the simulation has moved. */
    public void followThread() {
        OF_THREAD.set(this);
    }

    /** Ignores what is logged on the calling thread, until {@link #followThread}. */
    public void leaveThread() {
        OF_THREAD.remove();
    }

    /** A line of the simulator's own. */
    public void note(long simulationNanos, String host, String text) {
        line(host, simulationNanos, "I", "", text);
    }

    /** A change of state, as a line. */
    public void change(long simulationNanos, String host, StateChange change) {
        StringBuilder text = new StringBuilder(change.kind());
        List<StateChange.Field> fields = change.fields();
        for (StateChange.Field field : fields) {
            text.append(' ').append(field.name()).append('=').append(field.value());
        }
        String file = host.isEmpty() ? NETWORK : host;
        line(file, simulationNanos, "I", tags.of(file, fields), text.toString());
    }

    /** Writes out the lines so far. */
    public void flush() {
        try {
            for (BufferedWriter writer : writers.values()) {
                writer.flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The scenario's zero, from which all other files count, is now. */
    public void zero(long simulationNanos) {
        zeroNanos = OptionalLong.of(simulationNanos);
        writers.keySet().forEach(this::tellZero);
    }

    private void tellZero(String host) {
        zeroNanos.ifPresent(nanos -> line(host, nanos, "I", "", "scenario zero"));
    }

    private void line(String host, long simulationNanos, String level, String given, String text) {
        if (host.isEmpty()) {
            return;
        }
        try {
            BufferedWriter writer = writers.get(host);
            if (writer == null) {
                writer = TextFile.open(
                        folder.resolve(host + ".log"), StandardOpenOption.CREATE, ifPresent);
                writers.put(host, writer);
                tellZero(host);
            }
            String tag = given.isEmpty() ? tags.of(host, List.of()) : given;
            writer.write(String.format(
                    Locale.ROOT,
                    "%12.6f %s [%s] %s\n",
                    (simulationNanos - originNanos) / 1e9,
                    level,
                    tag,
                    Visible.line(text)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (outer == null) {
            OF_THREAD.remove();
        } else {
            OF_THREAD.set(outer);
        }
        for (BufferedWriter writer : writers.values()) {
            try {
                writer.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Takes what actors log while a thread's simulation runs. */
    private static final class Appender extends UnsynchronizedAppenderBase<ILoggingEvent> {
        static final String NAME = "biplane-node-logs";

        /**
         * One appender serves all runs and stays: Logback may miss one that is added while another
         * thread logs.
         */
        static synchronized void listen() {
            LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
            Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
            if (root.getAppender(NAME) == null) {
                Appender appender = new Appender();
                appender.setName(NAME);
                appender.setContext(context);
                appender.start();
                root.addAppender(appender);
            }
        }

        @Override
        protected void append(ILoggingEvent event) {
            NodeLogs logs = OF_THREAD.get();
            if (logs == null
                    || !SimulationContext.isActive()
                    || event.getLevel().toInt() < Level.INFO_INT) {
                return;
            }
            SimulationContext context = SimulationContext.current();
            String tags = tagsOf(event);
            String message = event.getFormattedMessage();
            // For other appenders, the message begins with its tags too.
            String text =
                    tags.isEmpty() ? message : message.substring(tags.length() + "[] ".length());
            logs.line(
                    context.hostName(),
                    context.nowNanos(),
                    event.getLevel().toString().substring(0, 1),
                    tags,
                    ACTOR_UID.matcher(text).replaceAll("$1]"));
        }

        private static String tagsOf(ILoggingEvent event) {
            if (event.getKeyValuePairs() != null) {
                for (KeyValuePair pair : event.getKeyValuePairs()) {
                    if (pair.key.equals("tags")) {
                        return String.valueOf(pair.value);
                    }
                }
            }
            return "";
        }
    }
}
