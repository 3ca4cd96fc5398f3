package io.barnabas.tests.integration.tier;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TieredCluster;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** SeaweedFS as a real S3 server that checks signatures. Clients reach it through a relay, which can kill it in the middle of a transfer. */
public final class S3Server implements AutoCloseable {
    public static final String BUCKET = "history";
    static final String SECRET = "swordfish";
    public static final Map<String, String> CREDENTIALS =
            Map.of("AWS_ACCESS_KEY_ID", "broker", "AWS_SECRET_ACCESS_KEY", SECRET);

    private static final String HOST = "127.0.0.1";
    private static final List<String> SERVICES = List.of("s3", "filer", "volume", "master");
    private static final Pattern REQUEST_LINE = Pattern.compile("[A-Z]+ (\\S+) HTTP/1");

    /** The bytes that the relay passes to the server, and from it, before it kills it. Only requests for {@code .log} objects count. */
    final AtomicLong uploadBudget = new AtomicLong(Long.MAX_VALUE);

    final AtomicLong downloadBudget = new AtomicLong(Long.MAX_VALUE);

    private final Path folder;

    /** Two for each service: HTTP and gRPC. */
    private final int[] ports;

    private final ServerSocket relay;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile RunningProcess process;

    /** Starts the server with one bucket, or skips the test if it is not installed. */
    public S3Server(Path work) throws IOException {
        assumeTrue(
                isOnPath("weed"),
                "SeaweedFS is not installed" + (isOnPath("micromamba") ? "" : ", and neither is micromamba"));
        ports = IntStream.range(0, 2 * SERVICES.size()).map(i -> Ports.free()).toArray();
        folder = Files.createDirectory(work.resolve("s3"));
        Files.writeString(
                folder.resolve("users.json"),
                """
                {"identities": [{"name": "broker", "credentials": [{"accessKey": "broker", "secretKey": "%s"}],
                  "actions": ["Read", "Write", "List"]}]}"""
                        .formatted(SECRET));
        relay = new ServerSocket(Ports.free(), 0, InetAddress.getByName(HOST));
        threads.execute(this::accept);
        start();
        await("the bucket exists", () -> status("POST", ports[2], "/buckets/" + BUCKET + "/") / 100 == 2);
        // Neither must count against a test's time limit: the first use of S3 downloads the SDK, and a new server holds
        // writes back for 15 s, until it creates volumes.
        RunningProcess install = Installation.start(work, "install-component.sh", "s3");
        await("the bucket has volumes", () -> status("GET", ports[6], "/vol/grow?count=7&collection=" + BUCKET) == 200);
        assertEquals(0, install.awaitExit(Duration.ofMinutes(10)), install::transcript);
    }

    private static boolean isOnPath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(bin -> Files.isExecutable(Path.of(bin, program)));
    }

    public String endpoint() {
        return "http://" + HOST + ":" + relay.getLocalPort();
    }

    void start() {
        uploadBudget.set(Long.MAX_VALUE);
        downloadBudget.set(Long.MAX_VALUE);
        List<String> command = new ArrayList<>(
                List.of("weed", "server", "-s3", "-dir=.", "-s3.config=users.json", "-ip=" + HOST, "-ip.bind=" + HOST));
        command.addAll(List.of("-master.telemetry=false", "-master.peers=none", "-s3.port.iceberg=0"));
        command.addAll(List.of("-volume.max=100", "-volume.minFreeSpace=0", "-master.volumeSizeLimitMB=100"));
        for (int i = 0; i < ports.length; i++) {
            command.add("-" + SERVICES.get(i / 2) + (i % 2 == 0 ? ".port=" : ".port.grpc=") + ports[i]);
        }
        process = RunningProcess.start("weed", folder, Map.of(), command);
        await("the server refuses a request without a signature", () -> status("GET", ports[0], "/" + BUCKET) == 403);
    }

    void awaitKilled() {
        await("the server is killed", () -> !process.isAlive());
    }

    private void await(String what, Await.Condition condition) {
        Await.until(what, TieredCluster.LIMIT, condition, process::transcript);
    }

    private static int status(String method, int port, String path) throws IOException {
        var request = (HttpURLConnection)
                URI.create("http://" + HOST + ":" + port + path).toURL().openConnection();
        try {
            request.setRequestMethod(method);
            return request.getResponseCode();
        } finally {
            request.disconnect();
        }
    }

    private void accept() {
        while (!relay.isClosed()) {
            try {
                Socket client = relay.accept();
                threads.execute(() -> connect(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void connect(Socket client) {
        try (client;
                Socket server = new Socket(HOST, ports[0])) {
            AtomicBoolean isForLog = new AtomicBoolean();
            threads.execute(() -> pass(client, server, uploadBudget, isForLog));
            pass(server, client, downloadBudget, isForLog);
        } catch (IOException expected) {
            // The server is down, and the client sees its connection end.
        }
    }

    private void pass(Socket from, Socket to, AtomicLong budget, AtomicBoolean isForLog) {
        byte[] buffer = new byte[4096];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
                Matcher request = REQUEST_LINE.matcher(new String(buffer, 0, read, ISO_8859_1));
                if (request.lookingAt()) {
                    isForLog.set(request.group(1).endsWith(".log"));
                }
                if (isForLog.get() && budget.addAndGet(-read) < 0) {
                    process.killHard();
                    return;
                }
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException expected) {
            // One side has gone, and now the other one learns of it.
        }
    }

    @Override
    public void close() throws IOException {
        relay.close();
        threads.shutdownNow();
        process.killHard();
        // No option moves these files.
        for (int port : ports) {
            try (DirectoryStream<Path> sockets =
                    Files.newDirectoryStream(Path.of("/tmp"), "seaweedfs-*-" + port + ".sock")) {
                for (Path socket : sockets) {
                    Files.deleteIfExists(socket);
                }
            }
        }
    }
}
