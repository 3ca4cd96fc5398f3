package io.barnabas.tests.integration.console;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A real nginx with the {@code location} that docs/operate/monitoring.md recommends. */
final class Nginx implements AutoCloseable {
    private final int port = Ports.free();
    private final RunningProcess process;

    /** @param listener the address of the broker's HTTP listener */
    Nginx(Path work, String listener) throws IOException {
        Matcher location = Pattern.compile("(?s)location /kafka/ \\{.*?}")
                .matcher(Files.readString(Installation.HOME.resolve("docs/operate/monitoring.md")));
        if (!location.find()) {
            throw new AssertionError("docs/operate/monitoring.md has no location for nginx");
        }
        Path folder = Files.createDirectories(work.resolve("nginx"));
        Files.writeString(
                folder.resolve("nginx.conf"),
                """
                daemon off; master_process off; pid nginx.pid; error_log stderr notice;
                events {}
                http {
                  access_log off;
                  client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
                  server { listen 127.0.0.1:%d; %s }
                }
                """
                        .formatted(port, location.group().replace("127.0.0.1:8090", listener)));
        process = RunningProcess.start(
                "nginx",
                folder,
                Map.of(),
                List.of(program().orElseThrow().toString(), "-e", "stderr", "-p", folder + "/", "-c", "nginx.conf"));
        // nginx writes this file after it has opened the port.
        Await.until(
                "nginx listens",
                Duration.ofSeconds(60),
                () -> Files.exists(folder.resolve("nginx.pid")),
                process::transcript);
    }

    /** Empty if nginx is not installed. */
    static Optional<Path> program() {
        return Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "nginx"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        process.close();
    }
}
