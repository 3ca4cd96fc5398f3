package io.barnabas.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barnabas.common.Time;
import io.barnabas.console.access.Access;
import io.barnabas.console.access.HttpLogins;
import io.barnabas.console.access.ListenerChoice;
import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.http.HostNames;
import io.barnabas.http.HttpLimits;
import io.barnabas.http.HttpServer;
import io.barnabas.http.Response;
import io.barnabas.http.Site;
import io.barnabas.server.config.HttpListenerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.network.PeerLogger;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.tests.fuzz.Findings;
import io.barnabas.tests.fuzz.SaslListener;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Passes bytes through the pipeline of the HTTP listener, the console's checks of a request, and its login. The first byte of an
 * input is the size of the pieces in which the others arrive.
 */
@Tag("slow")
class HttpFuzzTest {
    /** Small, so that inputs reach them. */
    private static final HttpLimits LIMITS = new HttpLimits(2, 200, 150, 1);

    private static HttpLogins logins;
    private static HttpServer server;
    private static Method onAccepted;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        ListenerSecurity security = SaslListener.create(folder);
        logins = new HttpLogins(security, new PeerLogger(0, Time.SYSTEM), Auditor.NONE, Time.SYSTEM);
        ListenerChoice listener = new ListenerChoice(
                new HttpListenerConfig("localhost", 0, "SASL"),
                KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181")).listeners(),
                () -> Map.of("SASL", security));
        Access access = new Access(listener, new PooledAuthorizer(Authorizer.ALLOW_ALL, null), logins, Auditor.NONE);
        Site withLogin = (request, reply) -> {
            CompletableFuture<Response> refusal = new CompletableFuture<>();
            access.checkDescribe(
                    request,
                    user -> refusal.completeExceptionally(new AssertionError("Served without credentials")),
                    refusal::complete);
            reply.accept(refusal.join());
        };
        Site echo = (request, reply) -> reply.accept(Response.text(200, request.parameter("a")));
        Site large = (request, reply) -> {
            AtomicInteger parts = new AtomicInteger();
            reply.accept(new Response(200, "text/plain", Map.of(), out -> {
                out.write(new byte[33_000]);
                return parts.incrementAndGet() < 2;
            }));
        };
        Site site = new BrokerSite(
                new HostNames(List.of("broker")),
                Map.of("/", echo, "/large", large, "/login", withLogin),
                Map.of("/change", echo));
        server = new HttpServer(site, null, LIMITS);
        // A channel without a socket has a clock that the test can advance.
        onAccepted = HttpServer.class.getDeclaredMethod("onAccepted", Channel.class);
        onAccepted.setAccessible(true);
    }

    @AfterAll
    static void stop() {
        server.close();
        logins.close();
    }

    @Timeout(Findings.HANG_S)
    @MethodSource("seeds")
    @FuzzTest
    void shouldAnswerOrClose(byte[] input) throws Throwable {
        Findings.expectNone(64, () -> {
            EmbeddedChannel channel = new EmbeddedChannel(false, false) {
                @Override
                protected SocketAddress remoteAddress0() {
                    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
                }
            };
            onAccepted.invoke(server, channel);
            channel.register();
            for (int at = 1, size; at < input.length && channel.isOpen(); at += size) {
                size = Math.min(1 + (input[0] & 0xff), input.length - at);
                channel.writeInbound(Unpooled.copiedBuffer(input, at, size));
                channel.releaseOutbound();
            }
            channel.advanceTimeBy(3, TimeUnit.MINUTES);
            channel.runPendingTasks();
            assertFalse(channel.isOpen(), "The connection has no time limit");
            channel.finishAndReleaseAll();
        });
    }

    static Stream<byte[]> seeds() {
        return Stream.of(
                        "GET /?a=%41+b&c HTTP/1.1\nHost: broker:80\nAccept-Encoding: gzip\n\nHEAD / HTTP/1.1\n\n",
                        "GET /large HTTP/1.1\nHost: [::1]:80\nConnection: close\n\n",
                        "GET /large HTTP/1.0\nHost: 127.0.0.1\nConnection: keep-alive\n\n",
                        "GET /login HTTP/1.1\nAuthorization: Basic YWxpY2U6c2VjcmV0\n\n",
                        "GET /login HTTP/1.1\nAuthorization: Bearer eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJhIn0.c2ln\n\n",
                        "POST /change HTTP/1.1\nHost: broker\nOrigin: http://broker\nContent-Length: 5\n"
                                + "Content-Type: application/x-www-form-urlencoded; charset=utf-8\n\na=%42",
                        "POST /change HTTP/1.1\nSec-Fetch-Site: same-origin\nExpect: 100-continue\n"
                                + "Transfer-Encoding: chunked\n\n2;x=y\nab\n0\nTrailer: z\n\n",
                        "PUT / HTTP/1.1\nContent-Length: 201\n\n" + "x".repeat(201))
                .map(request -> ("\177" + request.replace("\n", "\r\n")).getBytes(ISO_8859_1));
    }
}
