package io.barnabas.common.security.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Sets the parameters of each new socket. {@code HttpsURLConnection} has no other way to choose TLS versions and cipher suites. */
final class RestrictedSockets extends SSLSocketFactory {
    private final Supplier<SSLSocketFactory> sockets;
    private final UnaryOperator<SSLParameters> restriction;

    RestrictedSockets(Supplier<SSLSocketFactory> sockets, UnaryOperator<SSLParameters> restriction) {
        this.sockets = sockets;
        this.restriction = restriction;
    }

    private Socket restricted(Socket socket) {
        SSLSocket secure = (SSLSocket) socket;
        secure.setSSLParameters(restriction.apply(secure.getSSLParameters()));
        return secure;
    }

    @Override
    public Socket createSocket() throws IOException {
        return restricted(sockets.get().createSocket());
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose) throws IOException {
        return restricted(sockets.get().createSocket(connected, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return restricted(sockets.get().createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return restricted(sockets.get().createSocket(host, port, localHost, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return restricted(sockets.get().createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return restricted(sockets.get().createSocket(host, port, localHost, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return sockets.get().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets.get().getSupportedCipherSuites();
    }
}
