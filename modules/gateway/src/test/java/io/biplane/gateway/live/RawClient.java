package io.biplane.gateway.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** A PostgreSQL client that shows single messages and can log in with SCRAM. */
final class RawClient implements AutoCloseable {
    private static final String CLIENT_FIRST = "n=,r=client";

    private final Socket socket;
    private final DataInputStream in;

    record Message(char type, byte[] body) {
        String text() {
            return new String(body, UTF_8);
        }
    }

    /** The server's first SCRAM message. */
    record Challenge(String nonce, String salt, int iterations) {}

    /** Connects and sends the startup packet. */
    RawClient(int port, String user) throws IOException {
        this(port, user, "demoapp");
    }

    RawClient(int port, String user, String virtualCluster) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        in = new DataInputStream(socket.getInputStream());
        send(startup(user, virtualCluster));
    }

    static byte[] startup(String user) {
        return startup(user, "demoapp");
    }

    private static byte[] startup(String user, String virtualCluster) {
        byte[] parameters = ("user\0" + user + "\0database\0defaultdb\0options\0-ccluster="
                        + virtualCluster + "\0\0")
                .getBytes(UTF_8);
        return ByteBuffer.allocate(8 + parameters.length)
                .putInt(8 + parameters.length)
                .putInt(196_608)
                .put(parameters)
                .array();
    }

    static byte[] message(char type, String body) {
        byte[] bytes = body.getBytes(UTF_8);
        return ByteBuffer.allocate(5 + bytes.length)
                .put((byte) type)
                .putInt(4 + bytes.length)
                .put(bytes)
                .array();
    }

    void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    private Message next() throws IOException {
        char type = (char) in.readByte();
        return new Message(type, in.readNBytes(in.readInt() - 4));
    }

    /** The messages before the next ReadyForQuery. */
    List<Message> untilReady() throws IOException {
        List<Message> messages = new ArrayList<>();
        for (Message message = next(); message.type() != 'Z'; message = next()) {
            messages.add(message);
        }
        return messages;
    }

    /** The bodies of all answers, as one text. */
    String answers() throws IOException {
        return String.join("", untilReady().stream().map(Message::text).toList());
    }

    String query(String sql) throws IOException {
        send(message('Q', sql + "\0"));
        return answers();
    }

    Challenge challenge() throws IOException {
        next();
        String first = "n,," + CLIENT_FIRST;
        send(message('p', "SCRAM-SHA-256\0\0\0\0" + (char) first.length() + first));
        String[] parts = next().text().substring(4).split(",", -1);
        return new Challenge(
                parts[0].substring(2),
                parts[1].substring(2),
                Integer.parseInt(parts[2].substring(2)));
    }

    /** Whether the server accepts the password. */
    boolean prove(Challenge challenge, String password)
            throws IOException, GeneralSecurityException {
        String last = "c=biws,r=" + challenge.nonce();
        String exchanged = CLIENT_FIRST + ",r=" + challenge.nonce() + ",s=" + challenge.salt()
                + ",i=" + challenge.iterations() + "," + last;
        byte[] proof = proof(challenge, password, exchanged);
        send(message('p', last + ",p=" + Base64.getEncoder().encodeToString(proof)));
        return next().type() == 'R';
    }

    /** Source: RFC 5802 §3. */
    private static byte[] proof(Challenge challenge, String password, String exchanged)
            throws GeneralSecurityException {
        byte[] salt = Base64.getDecoder().decode(challenge.salt());
        byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(
                        new PBEKeySpec(password.toCharArray(), salt, challenge.iterations(), 256))
                .getEncoded();
        byte[] clientKey = hmac(salted, "Client Key");
        byte[] proof = hmac(MessageDigest.getInstance("SHA-256").digest(clientKey), exchanged);
        for (int i = 0; i < proof.length; i++) {
            proof[i] ^= clientKey[i];
        }
        return proof;
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
