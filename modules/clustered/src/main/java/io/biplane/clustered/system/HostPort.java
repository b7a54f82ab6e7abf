package io.biplane.clustered.system;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a system listens.
 *
 * @param port 0 for any free one
 */
public record HostPort(String host, int port) {
    private static final int PORT_MAX = 65_535;
    private static final Pattern TEXT = Pattern.compile(
            "(?:([\\w.-]+|\\[[\\w:.%]+]|[\\w.%]*:[\\w:.%]*:[\\w:.%]*):)?([0-9]{1,5})");

    /**
     * Reads {@code HOST:PORT}, or {@code PORT} for this machine alone.
     *
     * @throws IllegalArgumentException when it is neither; the message says what it should be
     */
    public static HostPort parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > PORT_MAX) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no address; write HOST:PORT, such as 127.0.0.1:7070");
        }
        // Members of a cluster know each other by the text of their addresses.
        boolean isHere = parts.group(1) == null || parts.group(1).equalsIgnoreCase("localhost");
        String host = isHere ? "127.0.0.1" : parts.group(1);
        if (host.matches("0\\.0\\.0\\.0|\\[?::]?")) {
            throw new IllegalArgumentException("nobody can reach '" + text
                    + "'; write the one address under which the others reach that machine");
        }
        boolean isBare = host.contains(":") && !host.startsWith("[");
        return new HostPort(isBare ? "[" + host + "]" : host, Integer.parseInt(parts.group(2)));
    }

    /**
     * The same where the port may be left out, for any free one. An address of IPv6 that has a port
     * stands in brackets.
     */
    public static HostPort parseWithAnyPort(String text) {
        return parse(text.matches("([^:]*:|\\[.*]:)?[0-9]+") ? text : text + ":0");
    }

    /** Whether its name means a machine, as far as this one knows now. */
    public boolean isKnown() {
        return address().isPresent();
    }

    /** Whether nobody on another machine can reach it. A name that means nothing can be reached. */
    public boolean isLoopback() {
        return address().filter(InetAddress::isLoopbackAddress).isPresent();
    }

    private Optional<InetAddress> address() {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
