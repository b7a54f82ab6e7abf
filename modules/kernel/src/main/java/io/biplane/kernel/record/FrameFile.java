package io.biplane.kernel.record;

import io.biplane.kernel.host.DamagedStoreException;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Records one behind the other in an {@link AppendFile}, and the decision what a bad one means when
 * the file is opened again.
 *
 * <p>A process or a machine that dies while it writes leaves frames at the end that are missing,
 * torn or out of order, and none of them was ever promised to anybody: the file is written anew
 * without them. The same bad frame within what was durable is damage, and what it held is lost. The
 * frames themselves tell the two apart: each says how much of the file was durable when it was
 * written, and a mark says so after the last one.
 *
 * <pre>
 *   | frame | frame | bad | mark: 3 frames are durable |   damaged
 *   | frame | frame | bad | frame: 2 frames are durable |  torn: two frames stay
 * </pre>
 *
 * <p>What cannot be told: a frame that rots between its sync and the next one is taken for a torn
 * one, as its mark may be lost with the power. Source of the two-place rule: Alagappan et al.,
 * "Protocol-Aware Recovery for Consensus-Based Storage" (FAST 2018), section 3.3.
 *
 * <p>Not thread-safe; owner of its file.
 */
public final class FrameFile {
    private static final byte[] MARK = {};

    private final String name;
    private final AppendFile file;
    private Extent extent;

    /**
     * How far the file has come.
     *
     * @param generation how often it was replaced
     * @param lengthBytes where the next frame goes
     * @param bodiesEnd where the last frame with a body ends
     * @param durableBytes known to be durable
     * @param toldBytes of that, what a frame in the file says
     */
    private record Extent(
            long generation, long lengthBytes, long bodiesEnd, long durableBytes, long toldBytes) {}

    /** A length of the file that a sync may cover. */
    public record Point(long generation, long lengthBytes) {
        /** Every file has reached it. */
        public static final Point START = new Point(0, 0);
    }

    private FrameFile(String name, AppendFile file, Extent extent) {
        this.name = name;
        this.file = file;
        this.extent = extent;
    }

    /**
     * Opens the file, or makes it.
     *
     * @param name for messages, such as {@code records}
     * @param visitor is shown the bodies that are there, in order
     * @throws DamagedStoreException when something durable is missing; the file is left as it is
     */
    public static FrameFile open(String name, AppendFile file, Consumer<byte[]> visitor) {
        return open(name, file, Point.START, visitor);
    }

    /**
     * The same for a file of which more is known than its own frames say.
     *
     * @param synced a point up to which it was durable
     */
    public static FrameFile open(
            String name, AppendFile file, Point synced, Consumer<byte[]> visitor) {
        Optional<byte[]> content = file.content();
        if (content.isEmpty()) {
            FrameFile made = new FrameFile(name, file, new Extent(0, 0, 0, 0, 0));
            made.replace(List.of());
            return made;
        }
        Found found = Found.in(content.get());
        Extent extent = found.extent;
        if (extent.lengthBytes() == 0 || extent.lengthBytes() < extent.durableBytes()) {
            throw damaged(name, extent, content.get());
        }
        checkReaches(name, extent, synced);
        FrameFile opened = new FrameFile(name, file, extent);
        if (extent.lengthBytes() < content.get().length) {
            opened.replace(found.bodies);
        }
        found.bodies.forEach(visitor);
        return opened;
    }

    /**
     * Reads a file that was synced behind its last mark, so that it cannot end torn.
     *
     * @param synced a point up to which it was durable
     * @param visitor is shown its bodies, in order
     * @throws DamagedStoreException when it is not there, or does not end with a mark of all its
     *     records
     */
    public static void readSealed(
            String name, AppendFile file, Point synced, Consumer<byte[]> visitor) {
        byte[] content = file.content().orElse(new byte[0]);
        Found found = Found.in(content);
        Extent extent = found.extent;
        if (content.length == 0
                || extent.lengthBytes() < content.length
                || extent.toldBytes() < extent.bodiesEnd()) {
            throw damaged(name, extent, content);
        }
        checkReaches(name, extent, synced);
        found.bodies.forEach(visitor);
    }

    /** A point of an earlier generation says nothing, since the file was replaced after it. */
    private static void checkReaches(String name, Extent whole, Point synced) {
        if (whole.generation() < synced.generation()) {
            throw new DamagedStoreException(name, "it is an outdated copy");
        }
        if (whole.generation() == synced.generation()
                && whole.lengthBytes() < synced.lengthBytes()) {
            throw new DamagedStoreException(
                    name,
                    "only " + whole.lengthBytes() + " of the " + synced.lengthBytes()
                            + " bytes that were synced are intact");
        }
    }

    private static DamagedStoreException damaged(String name, Extent whole, byte[] content) {
        return new DamagedStoreException(
                name,
                "no whole record in its place at byte " + whole.lengthBytes() + " of "
                        + content.length);
    }

    /** What is whole from the file's beginning on, and how much of it was durable. */
    private static final class Found {
        private final List<byte[]> bodies = new ArrayList<>();
        private Extent extent;

        static Found in(byte[] content) {
            Found found = new Found();
            List<Frame> frames = Frame.in(content);
            long generation = 0;
            for (Frame frame : frames) {
                generation = Math.max(generation, frame.generation());
            }
            found.extent = new Extent(generation, 0, 0, 0, 0);
            for (Frame frame : frames) {
                if (frame.generation() == generation) {
                    found.add(frame);
                }
            }
            return found;
        }

        private void add(Frame frame) {
            long end = extent.lengthBytes();
            long bodiesEnd = extent.bodiesEnd();
            if (frame.place() == end) {
                end = frame.end();
                if (frame.body().length > 0) {
                    bodies.add(frame.body());
                    bodiesEnd = end;
                }
            }
            // One behind a gap counts, too: it may tell that the gap was durable.
            long durable = Math.max(extent.durableBytes(), frame.durableBytes());
            extent = new Extent(extent.generation(), end, bodiesEnd, durable, durable);
        }
    }

    /** Length of the file in bytes. */
    public long lengthBytes() {
        return extent.lengthBytes();
    }

    /** Adds a record; {@code body} is not empty. */
    public void append(byte[] body) {
        Frame frame = write(body);
        extent = new Extent(
                extent.generation(),
                frame.end(),
                frame.end(),
                extent.durableBytes(),
                Math.max(extent.toldBytes(), frame.durableBytes()));
    }

    private Frame write(byte[] body) {
        Frame frame =
                new Frame(extent.lengthBytes(), extent.generation(), extent.durableBytes(), body);
        file.append(frame.encode());
        return frame;
    }

    /** Whether there are records that no frame says to be durable. */
    public boolean hasNews() {
        return extent.toldBytes() < extent.bodiesEnd();
    }

    /** What a sync asked for now covers. */
    public Point point() {
        return new Point(extent.generation(), extent.lengthBytes());
    }

    /** The end of the last record. Marks after it may be lost without harm. */
    public Point recordsEnd() {
        return new Point(extent.generation(), extent.bodiesEnd());
    }

    /** A sync that covers {@code synced} has succeeded; a mark notes it. */
    public void onSynced(Point synced) {
        boolean isNews = synced.generation() == extent.generation()
                && synced.lengthBytes() > extent.toldBytes();
        if (isNews) {
            extent = new Extent(
                    extent.generation(),
                    extent.lengthBytes(),
                    extent.bodiesEnd(),
                    synced.lengthBytes(),
                    synced.lengthBytes());
            Frame mark = write(MARK);
            extent = new Extent(
                    extent.generation(),
                    mark.end(),
                    extent.bodiesEnd(),
                    extent.durableBytes(),
                    extent.toldBytes());
        }
    }

    /** Has the file hold these records and no others. */
    public void replace(List<byte[]> bodies) {
        long generation = extent.generation() + 1;
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(new Frame(0, generation, 0, MARK).encode());
        for (byte[] body : bodies) {
            content.writeBytes(new Frame(content.size(), generation, 0, body).encode());
        }
        // The file takes its place whole or not at all: if this mark is there, so was all of it.
        long whole = content.size();
        content.writeBytes(new Frame(whole, generation, whole, MARK).encode());
        file.replace(content.toByteArray());
        extent = new Extent(generation, content.size(), whole, whole, whole);
    }

    @Override
    public String toString() {
        return name + ", " + extent;
    }
}
