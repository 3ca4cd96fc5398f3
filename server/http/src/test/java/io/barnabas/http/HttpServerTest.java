package io.barnabas.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HttpServerTest {
    private static final String HOST = "127.0.0.1";
    private static final HttpLimits LIMITS = new HttpLimits(20, 1_000, 3_000, 4);
    private static final int TIMEOUT_MS = 20_000;
    /** More than the buffers of the system hold. */
    private static final int LONG_RESPONSE_PARTS = 2_000;

    private static final String PART = "0123456789abcdef".repeat(1024);

    private final List<Socket> clients = new ArrayList<>();
    private final CompletableFuture<Consumer<Response>> lateReply = new CompletableFuture<>();
    private final HttpServer server = new HttpServer(this::respond, null, LIMITS);
    private int port;

    @BeforeEach
    void start() throws IOException {
        port = server.bind(HOST, 0);
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        server.close();
    }

    private void respond(Request request, Consumer<Response> reply) {
        if (request.path().equals("/long")) {
            int[] left = {LONG_RESPONSE_PARTS};
            reply.accept(new Response(200, "text/plain", Map.of(), out -> {
                out.write(PART.getBytes(ISO_8859_1));
                return --left[0] > 0;
            }));
        } else if (request.path().equals("/late")) {
            lateReply.complete(reply);
        } else if (request.path().equals("/echo")) {
            reply.accept(Response.text(200, new String(request.content(), ISO_8859_1)));
        } else {
            reply.accept(Response.text(200, request.method() + " " + request.path() + " " + request.isTrue("x")));
        }
    }

    @Test
    void shouldServeSeveralRequestsOnOneConnection() throws IOException {
        Socket client = connect();
        send(client, "GET /one?x=true HTTP/1.1\r\nHost: a\r\n\r\n");
        assertEquals("GET /one true\n", readBody(client));
        send(client, "GET /two HTTP/1.1\r\nHost: a\r\n\r\n");
        assertEquals("GET /two false\n", readBody(client));
    }

    @Test
    void shouldContinueAResponseWhenItsBodyIsReady() throws Exception {
        // Given
        Socket client = connect();
        send(client, "GET /late HTTP/1.0\r\n\r\n");
        WaitingBody body = new WaitingBody();
        lateReply.get(TIMEOUT_MS, TimeUnit.MILLISECONDS).accept(new Response(200, "text/plain", Map.of(), body));
        // The server has asked in vain when the headers arrive.
        assertEquals('H', client.getInputStream().read());

        // When
        body.ready.complete(null);

        // Then
        assertTrue(new String(client.getInputStream().readAllBytes(), ISO_8859_1).endsWith("\r\n\r\nready"));
        body.closed.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    @Test
    void shouldCloseTheBodyIfTheClientHasLeft() throws Exception {
        Socket client = connect();
        send(client, "GET /late HTTP/1.0\r\n\r\n");
        Consumer<Response> reply = lateReply.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        client.shutdownOutput();
        assertEquals(-1, client.getInputStream().read());
        WaitingBody body = new WaitingBody();

        reply.accept(new Response(200, "text/plain", Map.of(), body));

        body.closed.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    @Test
    void shouldLeaveOutTheLastChunkIfTheBodyFails() throws Exception {
        Socket client = connect();
        send(client, "GET /late HTTP/1.1\r\nHost: a\r\n\r\n");
        int[] left = {5};

        lateReply.get(TIMEOUT_MS, TimeUnit.MILLISECONDS).accept(new Response(200, "text/plain", Map.of(), out -> {
            if (left[0]-- == 0) {
                throw new IOException("The token has expired");
            }
            out.write(PART.getBytes(ISO_8859_1));
            return true;
        }));

        String response = new String(client.getInputStream().readAllBytes(), ISO_8859_1);
        assertTrue(response.startsWith("HTTP/1.1 200 OK") && !response.endsWith("\r\n0\r\n\r\n"));
    }

    private static final class WaitingBody implements Body {
        final CompletableFuture<Void> ready = new CompletableFuture<>();
        final CompletableFuture<Void> closed = new CompletableFuture<>();

        @Override
        public boolean isReady(Runnable onReady) {
            boolean isReady = ready.isDone();
            if (!isReady) {
                ready.thenRun(onReady);
            }
            return isReady;
        }

        @Override
        public boolean writePart(OutputStream out) throws IOException {
            out.write((ready.isDone() ? "ready" : "too early").getBytes(ISO_8859_1));
            return false;
        }

        @Override
        public void close() {
            closed.complete(null);
        }
    }

    @Test
    void shouldReadTheFormOfAPost() throws IOException {
        String request =
                "POST /one?x=false HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 8\r\nContent-Type: ";
        assertTrue(exchange(request + "application/x-www-form-urlencoded;charset=UTF-8\r\n\r\nx=%74rue")
                .endsWith("POST /one true\n"));
        assertTrue(exchange(request + "text/plain\r\n\r\nx=%74rue").endsWith("POST /one false\n"));
    }

    @Test
    void shouldNotRepeatAnInvalidForm() throws IOException {
        String response = exchange("POST /one HTTP/1.0\r\nContent-Length: 10\r\n"
                + "Content-Type: application/x-www-form-urlencoded\r\n\r\npw=hush%zz");
        assertTrue(response.contains(" 400 ") && !response.contains("hush"), response);
    }

    @Test
    void shouldHandOverTheContent() throws IOException {
        String response = exchange("PUT /echo HTTP/1.0\r\nContent-Length: 4\r\n\r\ntext");
        assertTrue(response.endsWith("\r\n\r\ntext\n"), response);
    }

    @Test
    void shouldRefuseLargeContentWithAResponse() throws IOException {
        for (String length : List.of("Content-Length: 1001", "Transfer-Encoding: chunked")) {
            Socket client = connect();
            String content = length.startsWith("T") ? "3e9\r\n" + "x".repeat(1001) : "x".repeat(1001);
            send(client, "PUT /echo HTTP/1.1\r\nHost: a\r\n" + length + "\r\n\r\n" + content);
            assertEquals("The content of a request may have at most 1000 bytes\n", readBody(client));
        }
    }

    @Test
    void shouldGiveUpTheOldestUploadWhenThereAreTooMany() throws IOException {
        // Given
        String part = "PUT /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 1000\r\n\r\n" + "x".repeat(900);
        List<Socket> slow = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            slow.add(connect());
            send(slow.get(i), part);
            // The server reads the sockets of one round in any order. After this response, it has read that upload.
            exchange("GET /one HTTP/1.0\r\n\r\n");
        }

        // When
        int end = slow.get(0).getInputStream().read();

        // Then
        assertEquals(-1, end, "the first upload is given up");
        send(slow.get(3), "y".repeat(100));
        assertEquals("x".repeat(900) + "y".repeat(100) + "\n", readBody(slow.get(3)));
    }

    @Test
    void shouldCompressOnRequest() throws IOException {
        String response = exchange("GET /one HTTP/1.0\r\nAccept-Encoding: deflate, gzip\r\n\r\n");
        byte[] body = response.substring(response.indexOf("\r\n\r\n") + 4).getBytes(ISO_8859_1);
        assertTrue(response.contains("content-encoding: gzip"), response);
        assertEquals(
                "GET /one false\n",
                new String(new GZIPInputStream(new ByteArrayInputStream(body)).readAllBytes(), ISO_8859_1));
    }

    @Test
    void shouldTakeOnlyTheWeightZeroForARefusalOfGzip() throws IOException {
        String request = "GET /one HTTP/1.0\r\nAccept-Encoding: gzip;q=%s, br\r\n\r\n";
        assertTrue(exchange(request.formatted("0.8")).contains("content-encoding: gzip"));
        assertTrue(exchange(request.formatted("0.0")).endsWith("GET /one false\n"));
    }

    @Test
    void shouldSendLongResponsesCompletely() throws IOException {
        String response = exchange("GET /long HTTP/1.0\r\n\r\n");
        assertEquals(LONG_RESPONSE_PARTS * PART.length(), response.length() - response.indexOf("\r\n\r\n") - 4);
    }

    @Test
    void shouldSendOnlyTheHeadersForHead() throws IOException {
        for (String path : List.of("/one", "/long")) {
            String response = exchange("HEAD " + path + " HTTP/1.0\r\n\r\n");
            assertTrue(response.startsWith("HTTP/1.1 200 OK") && response.endsWith("\r\n\r\n"), response);
        }
    }

    @Test
    void shouldRefuseWhatIsNotHttp() throws IOException {
        for (String request : List.of(
                "nonsense\r\n\r\n",
                "GET /%zz HTTP/1.0\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: a\r\nHost: b\r\nConnection: close\r\n\r\n",
                "GET / HTTP/1.1\r\nLarge: " + "x".repeat(20_000) + "\r\n\r\n")) {
            String response = exchange(request);
            assertTrue(response.startsWith("HTTP/1.1 400 "), response);
        }
    }

    @Test
    void shouldStayAvailableWhenSilentClientsTakeAllConnections() throws IOException {
        // Given
        for (int i = 0; i < LIMITS.connections() + 10; i++) {
            send(connect(), "GET /half");
        }

        // When
        String response = exchange("GET /one HTTP/1.0\r\n\r\n");

        // Then
        assertTrue(response.endsWith("GET /one false\n"), response);
        assertEquals(-1, clients.get(0).getInputStream().read(), "the oldest connection is closed");
    }

    @Test
    void shouldKeepAClientThatWaitsForItsResponse() throws Exception {
        // Given
        Socket waiting = connect();
        send(waiting, "GET /late HTTP/1.0\r\n\r\n");
        Consumer<Response> reply = lateReply.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);

        // When
        for (int i = 0; i < LIMITS.connections() + 10; i++) {
            connect();
        }
        assertEquals(-1, clients.get(1).getInputStream().read(), "the oldest idle connection is closed");
        reply.accept(Response.text(200, "late"));

        // Then
        assertTrue(new String(waiting.getInputStream().readAllBytes(), ISO_8859_1).endsWith("late\n"));
    }

    @Test
    void shouldCloseConnectionsOfTheAddressThatHasTheMost() {
        // Given
        Connections connections = new Connections(LIMITS);
        Channel user = channelFrom("10.0.0.1");
        Channel firstOfFlood = channelFrom("10.0.0.2");
        connections.onOpen(user);
        connections.onOpen(firstOfFlood);

        // When
        for (int i = 0; i < 2 * LIMITS.connections(); i++) {
            connections.onOpen(channelFrom("10.0.0.2"));
        }

        // Then
        assertTrue(user.isOpen());
        assertFalse(firstOfFlood.isOpen());
    }

    private static Channel channelFrom(String address) {
        return new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(address, 1);
            }
        };
    }

    @Test
    void shouldServeShortResponsesWhileClientsDoNotReadLongOnes() throws IOException {
        // Given
        for (int i = 0; i < LIMITS.longResponses(); i++) {
            Socket slow = connect();
            send(slow, "GET /long HTTP/1.1\r\nHost: a\r\n\r\n");
            assertEquals('H', slow.getInputStream().read());
        }

        // When
        String longResponse = exchange("GET /long HTTP/1.0\r\n\r\n");
        String shortResponse = exchange("GET /one HTTP/1.0\r\n\r\n");

        // Then
        assertTrue(longResponse.startsWith("HTTP/1.1 503 "), "503 expected");
        assertTrue(shortResponse.endsWith("GET /one false\n"), shortResponse);
    }

    @Test
    void shouldNameTheAddressThatIsTaken() {
        HttpServer other = new HttpServer(this::respond, null, LIMITS);
        try {
            IOException failure = assertThrows(IOException.class, () -> other.bind(HOST, port));
            assertTrue(failure.getMessage().contains("port " + port + " of " + HOST), failure.getMessage());
        } finally {
            other.close();
        }
    }

    private Socket connect() throws IOException {
        Socket client = new Socket(HOST, port);
        client.setSoTimeout(TIMEOUT_MS);
        clients.add(client);
        return client;
    }

    private static void send(Socket client, String text) throws IOException {
        client.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    /** Sends a request on a connection that ends with the response. */
    private String exchange(String request) throws IOException {
        Socket client = connect();
        send(client, request);
        return new String(client.getInputStream().readAllBytes(), ISO_8859_1);
    }

    /** Reads a response with a length. */
    private static String readBody(Socket client) throws IOException {
        StringBuilder headers = new StringBuilder();
        while (headers.indexOf("\r\n\r\n") < 0) {
            int next = client.getInputStream().read();
            assertNotEquals(-1, next, () -> "the server has closed the connection after: " + headers);
            headers.append((char) next);
        }
        String length = headers.substring(headers.indexOf("content-length: ") + "content-length: ".length());
        int bytes = Integer.parseInt(length.substring(0, length.indexOf("\r\n")));
        return new String(client.getInputStream().readNBytes(bytes), ISO_8859_1);
    }
}
