package io.barnabas.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.storage.tier.BulkStream;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.storage.tier.StoreSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays the responses and stalls that a real store does not show on demand. {@code S3StoreIT} has the real store. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class S3StoreTest {
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> CREDENTIALS = List.of("aws.accessKeyId", "aws.secretAccessKey");

    private final List<HttpExchange> requests = new CopyOnWriteArrayList<>();
    private final List<Integer> clientPorts = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong received = new AtomicLong();
    private HttpServer server;
    private String endpoint;

    @BeforeAll
    static void setCredentials() {
        CREDENTIALS.forEach(name -> System.setProperty(name, "swordfish"));
    }

    @AfterAll
    static void clearCredentials() {
        CREDENTIALS.forEach(System::clearProperty);
    }

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.setExecutor(threads);
        server.start();
        endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
        threads.shutdownNow();
    }

    @Test
    void shouldSendOnlyTheChecksumThatAllStoresKnow() throws IOException {
        try (ObjectStore store = serve(LONG_TIMEOUT, this::accept)) {
            store.put("a/b", 3, () -> new ByteArrayInputStream("abc".getBytes(UTF_8)));
        }

        HttpExchange request = requests.get(0);
        assertEquals("/bucket/prefix/a/b", request.getRequestURI().getPath());
        assertEquals("kAFQmDzST7DWlj99KOF/cg==", request.getRequestHeaders().getFirst("Content-MD5"));
        assertNull(request.getRequestHeaders().getFirst("x-amz-sdk-checksum-algorithm"));
    }

    @ParameterizedTest
    @CsvSource({
        "404, NoSuchBucket, the bucket does not exist. Create it",
        "301, PermanentRedirect, Set barnabas.tier.s3.region to eu-north-1",
        "400, AuthorizationHeaderMalformed, Set barnabas.tier.s3.region to eu-north-1",
        "403, InvalidAccessKeyId, Correct AWS_ACCESS_KEY_ID",
        "403, SignatureDoesNotMatch, Correct AWS_SECRET_ACCESS_KEY",
        "400, ExpiredToken, Renew AWS_SESSION_TOKEN",
        "403, RequestTimeTooSkewed, Synchronize both with NTP",
        "403, AccessDenied, allow them s3:ListBucket",
        "403, InvalidObjectState, in an archive storage class",
        "400, Unheard, responds with Unheard"
    })
    void shouldNameCauseAndCureButNoSecret(int status, String code, String expected) {
        try (ObjectStore store = serve(LONG_TIMEOUT, request -> refuse(request, status, code))) {
            IOException failure = assertThrows(IOException.class, () -> store.list("a/", entry -> {}));

            assertTrue(failure.getMessage().contains(expected), failure.getMessage());
            assertFalse(failure.getMessage().contains("swordfish"));
            assertNull(failure.getCause());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "role, , STS has refused the role (HTTP 403)",
        "none, config, STS has refused the role (HTTP 403)",
        "none, missing, the web identity gives no credentials (java.nio.file.NoSuchFileException",
        "orphan, , the AWS profile gives no credentials",
        "none, , there are no credentials"
    })
    void shouldNameTheSourceOfCredentialsThatFails(
            String profile, String tokenFile, String expected, @TempDir Path folder) throws IOException {
        // Given
        assumeTrue(
                System.getenv().keySet().stream()
                        .noneMatch(name -> name.matches("AWS_(ACCESS|WEB|CONTAINER|ENDPOINT).*")),
                "the environment has settings that the SDK would prefer");
        Path config = Files.writeString(
                folder.resolve("config"),
                """
                [profile keys]
                aws_access_key_id=swordfish
                aws_secret_access_key=swordfish
                [profile role]
                role_arn=arn:aws:iam::123456789012:role/backup
                source_profile=keys
                [profile orphan]
                role_arn=arn:aws:iam::123456789012:role/backup
                source_profile=deleted
                """);
        Properties before = (Properties) System.getProperties().clone();
        clearCredentials();
        System.getProperties()
                .putAll(Map.of(
                        "aws.disableEc2Metadata",
                        "true",
                        "aws.endpointUrl",
                        endpoint,
                        "aws.region",
                        "eu-west-1",
                        "aws.configFile",
                        config.toString(),
                        "aws.sharedCredentialsFile",
                        folder.resolve("missing").toString(),
                        "aws.roleArn",
                        "arn:aws:iam::123456789012:role/backup",
                        "aws.profile",
                        profile));
        if (tokenFile != null) {
            System.setProperty(
                    "aws.webIdentityTokenFile", folder.resolve(tokenFile).toString());
        }
        try (ObjectStore store = serve(LONG_TIMEOUT, request -> refuse(request, 403, "AccessDenied"))) {
            // When
            String message = assertThrows(IOException.class, () -> store.list("a/", entry -> {}))
                    .getMessage();

            // Then
            assertTrue(message.contains(expected) && !message.contains("swordfish"), message);
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void shouldNameAMissingPermissionOnTheKmsKey() {
        String error = "<Error><Code>AccessDenied</Code><Message>User: swordfish is not authorized to perform:"
                + " kms:GenerateDataKey on resource: swordfish</Message></Error>";
        try (ObjectStore store = serve(LONG_TIMEOUT, request -> respond(request, 403, error))) {
            String message = assertThrows(IOException.class, () -> store.put("key", 1, () -> zeros(1)))
                    .getMessage();

            assertTrue(message.endsWith("allow them kms:GenerateDataKey on the bucket's KMS key."), message);
        }
    }

    @ParameterizedTest
    @CsvSource({"STANDARD, false", "GLACIER_IR, false", "GLACIER, true", "DEEP_ARCHIVE, true"})
    void shouldListWhetherAnObjectIsArchived(String storageClass, boolean isArchived) throws IOException {
        String listing = "<ListBucketResult><Contents><Key>prefix/a/b</Key><Size>3</Size>"
                + "<LastModified>1970-01-01T00:00:01Z</LastModified><StorageClass>" + storageClass
                + "</StorageClass></Contents></ListBucketResult>";
        List<ObjectStore.Entry> entries = new ArrayList<>();
        try (ObjectStore store = serve(LONG_TIMEOUT, request -> respond(request, 200, listing))) {
            store.list("a/", entries::add);
        }

        assertEquals(List.of(new ObjectStore.Entry("a/b", 3, 1_000, isArchived)), entries);
    }

    @ParameterizedTest
    @CsvSource({"503, SlowDown, 45", "500, InternalError, 45", "403, AccessDenied, 1"})
    void shouldRetryLongOnlyWhatMayPass(int status, String code, int attempts) {
        try (ObjectStore store = serveWithLongRetries(request -> refuse(request, status, code))) {
            assertThrows(IOException.class, () -> store.put("key", 1, () -> zeros(1)));
        }

        assertEquals(attempts, requests.size());
    }

    @Test
    void shouldContinueADownloadThatBreaks() throws IOException {
        String object = "abcdefgh";
        try (ObjectStore store = serveWithLongRetries(request -> {
                    int first = request.getRequestHeaders().getFirst("Range").charAt("bytes=".length()) - '0';
                    request.sendResponseHeaders(206, object.length() - first);
                    request.getResponseBody()
                            .write(object.substring(first, first + 2).getBytes(UTF_8));
                    request.getResponseBody().flush();
                    request.close();
                });
                InputStream in = store.get("key", 2, 100)) {
            assertEquals("cdefgh", new String(in.readAllBytes(), UTF_8));
        }
    }

    @Test
    void shouldTellAMissingObjectFromAShortOne() throws IOException {
        try (ObjectStore store = serve(LONG_TIMEOUT, request -> {
            boolean isMissing = request.getRequestURI().getPath().endsWith("missing");
            refuse(request, isMissing ? 404 : 416, isMissing ? "NoSuchKey" : "InvalidRange");
        })) {
            assertThrows(NoSuchFileException.class, () -> store.get("missing", 0, 1));
            store.delete("missing");
            assertEquals(-1, store.get("short", 5, 1).read());
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldNoticeADeletionThatOnlyHidesAVersion(boolean isVersioned) throws IOException {
        try (ObjectStore store = serve(LONG_TIMEOUT, request -> {
            if (isVersioned) {
                request.getResponseHeaders().set("x-amz-delete-marker", "true");
            }
            request.sendResponseHeaders(204, -1);
        })) {
            store.delete("key");

            assertEquals(isVersioned, store.hasKeptVersions());
            assertNull(requests.get(0).getRequestURI().getQuery());
        }
    }

    @Test
    void shouldKeepTheConnectionAfterAWholeRange() throws IOException {
        try (ObjectStore store = serve(LONG_TIMEOUT, request -> respond(request, 206, "abc"))) {
            for (int i = 0; i < 2; i++) {
                try (InputStream in = store.get("key", 5, 3)) {
                    assertArrayEquals("abc".getBytes(UTF_8), in.readNBytes(3));
                }
            }
        }

        assertEquals("bytes=5-7", requests.get(0).getRequestHeaders().getFirst("Range"));
        assertEquals(1, clientPorts.stream().distinct().count());
    }

    @Test
    void shouldNotDownloadTheRestOfAStreamThatIsClosed() throws IOException {
        CompletableFuture<Boolean> isComplete = new CompletableFuture<>();
        int size = 1 << 28;
        try (ObjectStore store = serve(LONG_TIMEOUT, request -> {
            request.sendResponseHeaders(206, size);
            try (OutputStream out = request.getResponseBody()) {
                zeros(size).transferTo(out);
                isComplete.complete(true);
            } finally {
                isComplete.complete(false);
            }
        })) {
            store.get("key", 0, size).close();

            assertFalse(isComplete.join());
        }
    }

    /** Aiven-Open/tiered-storage-for-apache-kafka#820. The object is larger than the buffers of the sockets. */
    @Test
    @Tag("thorough")
    void shouldRetryAnUploadThatStalls() throws IOException {
        int size = 1 << 26;
        try (ObjectStore store = serve(Duration.ofSeconds(3), request -> {
            if (requests.size() > 1) {
                accept(request);
            }
        })) {
            store.put("key", size, () -> zeros(size));
        }

        assertTrue(requests.size() > 1 && received.get() >= size);
    }

    @Test
    @Tag("thorough")
    void shouldRetryARequestWithoutResponseAndEndADownloadThatStalls() throws IOException {
        try (ObjectStore store = serve(Duration.ofSeconds(3), request -> {
                    if (requests.size() > 1) {
                        request.sendResponseHeaders(206, 2);
                        request.getResponseBody().write(1);
                        request.getResponseBody().flush();
                    }
                });
                InputStream in = store.get("key", 0, 2)) {
            assertEquals(1, in.read());
            assertThrows(IOException.class, in::read);
        }
    }

    /** aws-sdk-java-v2#5850. */
    @Test
    @Tag("thorough")
    @Timeout(value = 540, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldUploadAGigabyteWithASmallHeap() throws Exception {
        server.createContext("/", this::accept);
        Process upload = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Gigabyte.class.getName(),
                        endpoint)
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(upload.getInputStream().readAllBytes(), UTF_8);
            assertEquals(0, upload.waitFor(), output);
        } finally {
            upload.destroyForcibly();
        }
        assertTrue(received.get() >= 1 << 30);
    }

    static final class Gigabyte {
        private Gigabyte() {}

        public static void main(String[] arguments) throws IOException {
            setCredentials();
            try (ObjectStore store = open(arguments[0], LONG_TIMEOUT)) {
                store.put("key", 1 << 30, () -> zeros(1 << 30));
            }
        }
    }

    private ObjectStore serve(Duration stallLimit, HttpHandler handler) {
        server.createContext("/", request -> {
            requests.add(request);
            clientPorts.add(request.getRemoteAddress().getPort());
            handler.handle(request);
        });
        return open(endpoint, stallLimit);
    }

    private ObjectStore serveWithLongRetries(HttpHandler handler) {
        serve(LONG_TIMEOUT, handler).close();
        return new S3Store(settings(endpoint), LONG_TIMEOUT, new LongRetries("bucket", Duration.ofMillis(1)));
    }

    private static ObjectStore open(String endpoint, Duration stallLimit) {
        return new S3Store(settings(endpoint), stallLimit, null);
    }

    private static StoreSettings settings(String endpoint) {
        return new StoreSettings("s3://bucket/prefix", endpoint, "eu-west-1", true);
    }

    private void accept(HttpExchange request) throws IOException {
        received.set(request.getRequestBody().transferTo(OutputStream.nullOutputStream()));
        request.sendResponseHeaders(200, -1);
        request.close();
    }

    private static void refuse(HttpExchange request, int status, String code) throws IOException {
        request.getResponseHeaders().add("x-amz-bucket-region", "eu-north-1");
        respond(request, status, "<Error><Code>" + code + "</Code><Message>swordfish</Message></Error>");
    }

    private static void respond(HttpExchange request, int status, String body) throws IOException {
        request.sendResponseHeaders(status, body.length());
        request.getResponseBody().write(body.getBytes(UTF_8));
        request.close();
    }

    private static InputStream zeros(int size) {
        return new BulkStream() {
            private int remaining = size;

            @Override
            protected int readSome(byte[] target, int offset, int length) {
                int count = Math.min(length, remaining);
                Arrays.fill(target, offset, offset + count, (byte) 0);
                remaining -= count;
                return count == 0 ? -1 : count;
            }
        };
    }
}
