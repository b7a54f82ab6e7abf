package io.biplane.gateway.recording;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.gateway.folder.FolderBoundary;
import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.port.ConnectionSecrets;
import io.biplane.testbed.border.BorderInput;

import java.util.ArrayList;
import java.util.List;

/**
 * How entries of a recording are written. The first byte tells what one is; new kinds get new
 * numbers.
 *
 * <pre>
 *   1 plan    format version, then the plan
 *   2 mark    steps, instant, digest
 *   3 input   steps before it, instant, channel, kind of payload, payload
 *   4 match   a stand-in for a password, the verifier that it matched
 *   5 ports   for each cluster, the SQL port of its first node
 * </pre>
 */
final class Entries {
    /** Raised when an entry's form changes; other versions are refused by name. */
    static final int FORMAT = 1;

    private static final int PLAN = 1;
    private static final int MARK = 2;
    private static final int INPUT = 3;
    private static final int MATCH = 4;
    private static final int PORTS = 5;

    private static final int TEXT = 0;
    private static final int RECEIVED = 2;
    private static final int READ = 3;
    private static final int HUNG_UP = 4;

    private static final int CONNECTED_WITH_SECRETS = 6;
    private static final int FILE_REPLY = 7;

    private Entries() {}

    /** All entries of a session; the marks come last, so that every input counts. */
    static List<byte[]> all(RecordedSession session) {
        List<byte[]> entries = new ArrayList<>();
        entries.add(of(session.plan()));
        entries.add(ofPorts(session.firstPorts()));
        session.matches().forEach(match -> entries.add(of(match)));
        session.inputs().forEach(input -> entries.add(of(input)));
        session.marks().forEach(mark -> entries.add(of(mark)));
        return entries;
    }

    static byte[] of(SessionPlan plan) {
        ByteWriter out = new ByteWriter(1_024).u8(PLAN).u8(FORMAT);
        plan.write(out);
        return out.toBytes();
    }

    static byte[] of(Mark mark) {
        return new ByteWriter(32)
                .u8(MARK)
                .varint(mark.steps())
                .varint(mark.atNanos())
                .i64(mark.digest())
                .toBytes();
    }

    static byte[] of(PasswordMatch match) {
        return new ByteWriter(256)
                .u8(MATCH)
                .text(match.standIn())
                .text(match.verifier())
                .toBytes();
    }

    static byte[] ofPorts(List<Integer> firstPorts) {
        ByteWriter out = new ByteWriter(16).u8(PORTS);
        firstPorts.forEach(out::varint);
        return out.toBytes();
    }

    static byte[] of(RecordedInput input) {
        ByteWriter out = new ByteWriter(64)
                .u8(INPUT)
                .varint(input.afterSteps())
                .varint(input.atNanos())
                .text(input.channel());
        if (input.payload() instanceof BorderInput border) {
            write(border, out);
        } else if (input.payload() instanceof FolderBoundary.Input file) {
            FileReply.write(file.reply(), out.u8(FILE_REPLY).varint(file.id()));
        } else {
            out.u8(TEXT).text((String) input.payload());
        }
        return out.toBytes();
    }

    private static void write(BorderInput input, ByteWriter out) {
        switch (input) {
            case BorderInput.Connected connected -> {
                out.u8(CONNECTED_WITH_SECRETS)
                        .varint(connected.connection())
                        .text(connected.node())
                        .bool(connected.isLocal());
                connected.secrets().write(out);
            }
            case BorderInput.Received received ->
                out.u8(RECEIVED)
                        .varint(received.connection())
                        .varBytes(received.bytes().array());
            case BorderInput.Read read ->
                out.u8(READ).varint(read.connection()).varint(read.count());
            case BorderInput.HungUp hungUp -> out.u8(HUNG_UP).varint(hungUp.connection());
        }
    }

    /** Adds one entry to what was read of a recording. */
    static void read(byte[] entry, RecordedSession.Builder session) {
        ByteReader in = new ByteReader(entry);
        int kind = in.u8();
        if (kind == PLAN) {
            int format = in.u8();
            if (format != FORMAT) {
                throw new UnreadableRecording("it has format " + format + ", this build reads "
                        + FORMAT + "; replay it with the build that made it");
            }
            session.plan(SessionPlan.read(in));
        } else if (kind == MARK) {
            session.mark(new Mark(in.varint(), in.varint(), in.i64()));
        } else if (kind == INPUT) {
            session.input(new RecordedInput(in.varint(), in.varint(), in.text(), payload(in)));
        } else if (kind == MATCH) {
            session.match(new PasswordMatch(in.text(), in.text()));
        } else if (kind == PORTS) {
            while (!in.atEnd()) {
                session.firstPort(in.varint32());
            }
        } else {
            throw new UnreadableRecording("it has an entry of unknown kind " + kind);
        }
    }

    private static Object payload(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case TEXT -> in.text();
            case CONNECTED_WITH_SECRETS ->
                new BorderInput.Connected(
                        in.varint(), in.text(), in.bool(), ConnectionSecrets.read(in));
            case RECEIVED -> new BorderInput.Received(in.varint(), Bytes.wrap(in.varBytes()));
            case READ -> new BorderInput.Read(in.varint(), in.varint32());
            case HUNG_UP -> new BorderInput.HungUp(in.varint());
            case FILE_REPLY -> new FolderBoundary.Input(in.varint(), FileReply.read(in));
            default -> throw new UnreadableRecording("it has an input of unknown kind " + kind);
        };
    }
}
