package io.biplane.jdbc.socket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Properties;

import javax.net.SocketFactory;

/** The {@code socketFactory} of a {@link JdbcAddress}. Its sockets are already connected. */
public final class SimSocketFactory extends SocketFactory {
    private final String port;

    /** Called by pgjdbc with the properties of the connection. */
    public SimSocketFactory(Properties properties) {
        this.port = properties.getProperty("socketFactoryArg", "");
    }

    @Override
    public Socket createSocket() throws IOException {
        return Sockets.current().open(port);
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
