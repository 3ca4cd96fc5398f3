package io.barnabas.tests.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.handler.security.SaslAuthenticateHandler;
import io.barnabas.server.handler.security.SaslHandshakeHandler;
import io.barnabas.server.security.Authorizer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tries to log in without credentials, over a socket. An input has one message per line. The first character of a line selects
 * SaslHandshake 1 (H), SaslHandshake 0 (h), SaslAuthenticate (A), or a frame without a header. Text in angle brackets is sent in
 * Base64, and a dollar sign stands for the server's SCRAM nonce.
 */
@Tag("slow")
class SaslFuzzTest {
    private static final String LINE_END = "\r\n";
    private static final Pattern TO_ENCODE = Pattern.compile("<([^>]*)>");
    private static final Pattern NONCE = Pattern.compile("r=([^,]*),s=");
    private static final byte[] METADATA = FrameClient.request(new MetadataRequestData(), 1, 1);

    private static FrameClient client;

    /** Stands for all APIs that need a login. The server logs its error, which is a finding. */
    private static final class Protected implements RequestHandler<MetadataRequestData> {
        @Override
        public ApiKeys apiKey() {
            return ApiKeys.METADATA;
        }

        @Override
        public short maxVersion() {
            return apiKey().latestVersion();
        }

        @Override
        public void handle(RequestContext context, MetadataRequestData request) {
            throw new IllegalStateException(context.principal() + " is served without credentials");
        }

        @Override
        public ApiMessage errorResponse(MetadataRequestData request, short version, Errors error, String message) {
            return null;
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        List<RequestHandler<?>> handlers =
                List.of(new SaslHandshakeHandler(), new SaslAuthenticateHandler(), new Protected());
        client = new FrameClient(
                SaslListener.create(folder), new RequestHandlers(handlers, Authorizer.ALLOW_ALL, RequestObserver.NONE));
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
    }

    @Timeout(Findings.HANG_S)
    @MethodSource("seeds")
    @FuzzTest
    void shouldRefuseEveryLogin(byte[] input) throws Throwable {
        Findings.expectNone(8, () -> logIn(new String(input, ISO_8859_1).split(LINE_END)));
    }

    /** Sends messages without waiting for responses, unless one needs the nonce. */
    private static void logIn(String[] lines) throws IOException {
        List<byte[]> unsent = new ArrayList<>();
        String nonce = "";
        for (String line : lines) {
            if (line.contains("$")) {
                client.send(unsent);
                for (; !unsent.isEmpty(); unsent.remove(0)) {
                    ByteBuffer response = client.receive();
                    if (response == null) {
                        return;
                    }
                    Matcher found = NONCE.matcher(ISO_8859_1.decode(response));
                    nonce = found.find() ? found.group(1) : nonce;
                }
            }
            // The nonce contains the client's text, so each message could multiply it.
            unsent.add(frame(line.replaceFirst("[$]", Matcher.quoteReplacement(nonce))));
        }
        // An unfinished exchange can take the first two for tokens.
        unsent.addAll(List.of(METADATA, METADATA, METADATA));
        client.send(unsent);
        while (client.receive() != null) {
            // Only the end of the connection matters.
        }
    }

    private static byte[] frame(String line) {
        String text = TO_ENCODE
                .matcher(line.isEmpty() ? "" : line.substring(1))
                .replaceAll(part -> Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(part.group(1).getBytes(ISO_8859_1)));
        byte[] bytes = text.getBytes(ISO_8859_1);
        return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
            case 'H' -> FrameClient.request(new SaslHandshakeRequestData().setMechanism(text), 1, 1);
            case 'h' -> FrameClient.request(new SaslHandshakeRequestData().setMechanism(text), 0, 1);
            case 'A' -> FrameClient.request(new SaslAuthenticateRequestData().setAuthBytes(bytes), 2, 1);
            default -> bytes;
        };
    }

    /** Logins in which only the secret is wrong, each in the new and the old form of the protocol. */
    static List<byte[]> seeds() {
        List<List<String>> logins = new ArrayList<>();
        logins.add(List.of("PLAIN", "alice\0alice\0secret"));
        logins.add(List.of("SCRAM-SHA-256", "n,,n=alice,r=abc", "c=biws,r=$,p=<" + "p".repeat(32) + ">"));
        logins.add(List.of(
                "SCRAM-SHA-512",
                "n,a=alice,n=alice,r=abc,tokenauth=true",
                "c=<n,a=alice,>,r=$,p=<" + "p".repeat(64) + ">"));
        logins.add(List.of("GSSAPI", kerberosToken()));
        for (String algorithm : List.of("none", "HS256", "RS256", "ES256")) {
            String signature = "s".repeat(algorithm.equals("none") ? 0 : algorithm.equals("RS256") ? 256 : 64);
            String token = "<{\"alg\":\"" + algorithm + "\"}>.<{\"sub\":\"alice\",\"iat\":1,\"exp\":9999999999}>.<"
                    + signature + ">";
            logins.add(List.of("OAUTHBEARER", "n,,\1auth=Bearer " + token + "\1key=value\1\1", "\1"));
        }
        String versions = new String(FrameClient.request(new ApiVersionsRequestData(), 0, 1), ISO_8859_1);
        List<String> seeds = new ArrayList<>(List.of("-" + kerberosToken()));
        for (List<String> login : logins) {
            seeds.add("-" + versions + LINE_END + "H" + String.join(LINE_END + "A", login));
            seeds.add("h" + String.join(LINE_END + "-", login));
        }
        return seeds.stream().map(seed -> seed.getBytes(ISO_8859_1)).toList();
    }

    /** An AP-REQ (RFC 4120) in a GSSAPI token (RFC 4121). Its ticket is not encrypted with the broker's key. */
    private static String kerberosToken() {
        String encrypted = sequence(der(2, "\21"), "", der(4, "x".repeat(30)));
        String service = sequence(der(2, "\1"), der(0x30, der(0x1b, "kafka") + der(0x1b, "host")));
        String ticket = der(0x61, sequence(der(2, "\5"), der(0x1b, "R"), service, encrypted));
        String request = sequence(der(2, "\5"), der(2, "\16"), der(3, "\0\0\0\0\0"), ticket, encrypted);
        return der(0x60, der(6, "*\206H\206\367\22\1\2\2") + "\1\0" + der(0x6e, request));
    }

    /** The fields are tagged with their position. Empty ones are left out. */
    private static String sequence(String... fields) {
        StringBuilder content = new StringBuilder();
        for (int i = 0; i < fields.length; i++) {
            content.append(fields[i].isEmpty() ? "" : der(0xa0 + i, fields[i]));
        }
        return der(0x30, content.toString());
    }

    private static String der(int tag, String content) {
        return (char) tag + (content.length() < 128 ? "" : "\201") + (char) content.length() + content;
    }
}
