package io.biplane.jdbc.socket;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Properties;

import javax.net.SocketFactory;

/**
 * The {@code socketFactory} of a {@link JdbcAddress}. Its sockets are already connected, since
 * pgjdbc would resolve the host name before it connects one.
 */
public final class SimSocketFactory extends SocketFactory {
    /** That of pgjdbc. */
    private static final String DEFAULT_CONNECT_TIMEOUT = "10";

    private final String port;
    private final int process;

    /** In seconds. pgjdbc rejects a bad value before it asks for a socket. */
    private final String connectTimeout;

    /** Null unless the connection has been redirected. */
    private final @Nullable Login login;

    /** Called by pgjdbc with the properties of the connection. */
    public SimSocketFactory(Properties properties) {
        String[] argument =
                properties.getProperty("socketFactoryArg", "").split(JdbcAddress.FROM, -1);
        this.port = argument[0];
        this.process = argument.length == 1 ? 0 : Integer.parseInt(argument[1]);
        this.connectTimeout = properties.getProperty("connectTimeout", DEFAULT_CONNECT_TIMEOUT);
        this.login = Redirect.HOST.equals(properties.getProperty("PGHOST"))
                ? new Login(
                        properties.getProperty("PGDBNAME", "defaultdb"),
                        properties.getProperty("user", "root"))
                : null;
    }

    @Override
    public Socket createSocket() throws IOException {
        Sockets sockets = Sockets.current();
        if (login != null) {
            sockets.prepare(login);
        }
        return sockets.open(
                port, process, NetworkWaits.timeout(1_000L * Integer.parseInt(connectTimeout)));
    }

    @Override
    public Socket createSocket(String host, int remotePort) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(String host, int remotePort, InetAddress local, int localPort)
            throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int remotePort) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int remotePort, InetAddress local, int localPort)
            throws IOException {
        return createSocket();
    }
}
