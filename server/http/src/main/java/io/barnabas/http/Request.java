package io.barnabas.http;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLSession;

/**
 * An HTTP request with its whole content.
 *
 * @param uri the path and the query as they were sent
 * @param path the decoded path, without the query
 * @param parameters the decoded parameters of the query, or of the form that a POST sends
 * @param headers returns the first value of a header by its name, or null
 * @param clientAddress the other end of the connection
 * @param clientPort tells the connections of one address apart
 * @param tls the encrypted connection; null if it is not encrypted
 * @param content empty if there is none, or if it is a form
 */
public record Request(
        String method,
        String uri,
        String path,
        Map<String, List<String>> parameters,
        UnaryOperator<String> headers,
        InetAddress clientAddress,
        int clientPort,
        SSLSession tls,
        byte[] content) {
    private static final byte[] NO_CONTENT = {};

    /** Creates a request without content, whose path needs no decoding. */
    public Request(
            String method,
            String path,
            Map<String, List<String>> parameters,
            UnaryOperator<String> headers,
            InetAddress clientAddress,
            SSLSession tls) {
        this(method, path, path, parameters, headers, clientAddress, 0, tls, NO_CONTENT);
    }

    /** The value of a header, or null. */
    public String header(String name) {
        return headers.apply(name);
    }

    /** The first value of a parameter; empty if there is none. */
    public String parameter(String name) {
        List<String> values = parameters.getOrDefault(name, List.of());
        return values.isEmpty() ? "" : values.get(0);
    }

    /** Whether the query has {@code name=true}. */
    public boolean isTrue(String name) {
        return parameters.getOrDefault(name, List.of()).contains("true");
    }
}
