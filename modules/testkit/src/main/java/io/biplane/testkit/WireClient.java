package io.biplane.testkit;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * As little of a PostgreSQL client as tests need that cannot count on psql: simple queries over a
 * real socket, as {@code root} without a password. Source: PostgreSQL's documentation, "Message
 * Formats".
 */
public final class WireClient implements AutoCloseable {
    private static final int VERSION_3 = 196_608;

    private final Closeable socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    /** One message of the server. */
    private record Message(char type, ByteBuffer body) {
        /** Text up to the next zero byte. */
        String text() {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            byte next = body.get();
            while (next != 0) {
                bytes.write(next);
                next = body.get();
            }
            return bytes.toString(StandardCharsets.UTF_8);
        }
    }

    /** Connects; nothing is sent yet. */
    public WireClient(InetAddress host, int port) throws IOException {
        Socket tcp = new Socket(host, port);
        tcp.setTcpNoDelay(true);
        this.socket = tcp;
        this.in = new DataInputStream(tcp.getInputStream());
        this.out = new DataOutputStream(new BufferedOutputStream(tcp.getOutputStream()));
    }

    /** Connects to a unix socket; nothing is sent yet. */
    public WireClient(Path file) throws IOException {
        SocketChannel local = SocketChannel.open(UnixDomainSocketAddress.of(file));
        this.socket = local;
        this.in = new DataInputStream(Channels.newInputStream(local));
        this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(local)));
    }

    /**
     * Logs in and waits until the server is ready.
     *
     * @throws IOException with the server's words when it refuses, or wants a proof
     */
    public void start(String virtualCluster) throws IOException {
        greet(virtualCluster);
        untilReady();
    }

    /** Says who this is and waits for nothing. */
    public void greet(String virtualCluster) throws IOException {
        String options =
                "user\0root\0database\0defaultdb\0options\0-ccluster=" + virtualCluster + "\0\0";
        byte[] bytes = options.getBytes(StandardCharsets.UTF_8);
        out.writeInt(8 + bytes.length);
        out.writeInt(VERSION_3);
        out.write(bytes);
        out.flush();
    }

    /** Runs a statement; gives back a line for each row, tag and error. */
    public List<String> query(String sql) throws IOException {
        send(sql);
        return untilReady();
    }

    /** Sends a statement and waits for nothing. */
    public void send(String sql) throws IOException {
        byte[] bytes = sql.getBytes(StandardCharsets.UTF_8);
        out.writeByte('Q');
        out.writeInt(5 + bytes.length);
        out.write(bytes);
        out.writeByte(0);
        out.flush();
    }

    /** Reads answers until the server is ready for the next statement. */
    public List<String> untilReady() throws IOException {
        List<String> lines = new ArrayList<>();
        Message message = next();
        while (message.type() != 'Z') {
            if (message.type() == 'D') {
                lines.add(row(message));
            } else if (message.type() == 'C') {
                lines.add(message.text());
            } else if (message.type() == 'R' && message.body().getInt() != 0) {
                throw new IOException("the server wants a proof of who this is");
            } else if (message.type() == 'E') {
                lines.add(error(message));
                if (lines.get(lines.size() - 1).startsWith("FATAL")) {
                    throw new IOException(lines.get(lines.size() - 1));
                }
            }
            message = next();
        }
        return lines;
    }

    private Message next() throws IOException {
        char type = (char) in.readByte();
        byte[] body = new byte[in.readInt() - Integer.BYTES];
        in.readFully(body);
        return new Message(type, ByteBuffer.wrap(body));
    }

    private static String row(Message message) {
        List<String> values = new ArrayList<>();
        for (int left = message.body().getShort(); left > 0; left--) {
            int length = message.body().getInt();
            byte[] value = new byte[Math.max(0, length)];
            message.body().get(value);
            values.add(new String(value, StandardCharsets.UTF_8));
        }
        return String.join(" | ", values);
    }

    /** Severity and message, as psql prints them. */
    private static String error(Message message) {
        String severity = "";
        String text = "";
        char field = (char) message.body().get();
        while (field != 0) {
            String value = message.text();
            severity = field == 'S' ? value : severity;
            text = field == 'M' ? value : text;
            field = (char) message.body().get();
        }
        return severity + ":  " + text;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
