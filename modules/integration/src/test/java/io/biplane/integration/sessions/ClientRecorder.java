package io.biplane.integration.sessions;

import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PostgresMessages;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Stands between a real client and a demo, and writes down what the client says, for
 * {@code golden/clients}. What the server answers is left to the test, which is run once with
 * {@code -Dgolden.rewrite=true}. Its arguments: the port to listen at, the demo's port, the name of
 * the virtual cluster that the file shall have. The demo is {@code --insecure}, the client told so.
 */
final class ClientRecorder {
    private final PrintStream out;
    private final String virtualCluster;
    /** Whose messages were written last; guarded by this. */
    private int speaker = -1;

    private ClientRecorder(PrintStream out, String virtualCluster) {
        this.out = out;
        this.virtualCluster = virtualCluster;
    }

    /** Ends with the process. */
    public static void main(String[] arguments) throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        ClientRecorder recorder = new ClientRecorder(System.out, arguments[2]);
        try (ServerSocket port = new ServerSocket(Integer.parseInt(arguments[0]), 50, host)) {
            for (int number = 0; ; number++) {
                Socket client = port.accept();
                Socket server = new Socket(host, Integer.parseInt(arguments[1]));
                int own = number;
                new Thread(() -> pass(server, client)).start();
                new Thread(() -> recorder.record(own, client, server)).start();
            }
        }
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other side is gone, which ends the conversation.
            return;
        }
    }

    private void record(int number, Socket client, Socket server) {
        try (client;
                server) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            OutputStream to = server.getOutputStream();
            byte[] startup = in.readNBytes(in.readInt() - Integer.BYTES);
            to.write(ByteBuffer.allocate(Integer.BYTES + startup.length)
                    .putInt(Integer.BYTES + startup.length)
                    .put(startup)
                    .array());
            List<String> said = new ArrayList<>(List.of(startup(startup)));
            write(number, said);
            while (true) {
                char type = (char) in.readByte();
                byte[] content = in.readNBytes(in.readInt() - Integer.BYTES);
                said.add(MessageLine.of(type, content));
                if ("QSXHcf".indexOf(type) >= 0) {
                    // Before the server can answer: then lines are in the order of causes.
                    write(number, said);
                }
                to.write(PostgresMessages.content().raw(content).as(type));
            }
        } catch (IOException closed) {
            // The client has said all it had to say.
            return;
        }
    }

    private String startup(byte[] content) {
        String[] words = new String(
                        content,
                        Integer.BYTES,
                        content.length - Integer.BYTES - 2,
                        StandardCharsets.UTF_8)
                .split("\0", -1);
        StringBuilder line = new StringBuilder("Startup");
        for (int i = 0; i + 1 < words.length; i += 2) {
            String value = words[i].equals("options")
                    ? words[i + 1].replaceAll("cluster=\\w+", "cluster=" + virtualCluster)
                    : words[i + 1];
            line.append(' ').append(words[i]).append('=').append(MessageLine.escape(value));
        }
        return line.toString();
    }

    private synchronized void write(int number, List<String> said) {
        out.print("@" + (char) ('a' + number) + "\n" + String.join("\n", said) + "\n----\n\n");
        out.flush();
        said.clear();
    }
}
