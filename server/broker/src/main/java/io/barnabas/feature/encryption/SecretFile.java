package io.barnabas.feature.encryption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.barnabas.common.TextFiles;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.ThreadRules;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A small file with keys or a token. Thread-safe.
 *
 * <p>Such a file is often on a network file system, where a read can hang for ever. The broker reads it while it applies the controller's
 * requests and while it checks its keys. Without a timeout, it would follow no further change of a leader, and never report the lost key.
 */
final class SecretFile {
    private static final int MAX_BYTES = 1024 * 1024;
    private static final long TIMEOUT_MS = 5_000;
    private static final ExecutorService READERS =
            Executors.newCachedThreadPool(DaemonThreads.named("secret-file-reader"));

    private final Path file;
    private final Callable<String> reader;
    private final long timeoutMs;
    private final Time time;
    private volatile @Nullable Hang lastHang;

    /**
     * A read that has timed out.
     *
     * @param sinceNs when the file began to hang, perhaps in an earlier read
     * @param retryNs when another read may begin although this one has not returned
     */
    private record Hang(Future<?> read, long sinceNs, long retryNs) {}

    SecretFile(Path file) {
        this(file, () -> read(file), TIMEOUT_MS, Time.SYSTEM);
    }

    SecretFile(Path file, Callable<String> reader, long timeoutMs, Time time) {
        this.file = file;
        this.reader = reader;
        this.timeoutMs = timeoutMs;
        this.time = time;
    }

    /**
     * Reads the file like {@link #read}, but on another thread, and waits for five seconds at most.
     *
     * <p>While a read hangs, further calls fail at once. Now and then one tries again, because the operator may have replaced the mount.
     * The pause between these attempts doubles, because nothing can end the thread that each of them leaves behind.
     *
     * @throws IOException with a sentence that names the file
     */
    String readWithTimeout() throws IOException {
        assert ThreadRules.mayBlock();
        long startNs = time.nanoseconds();
        long sinceNs = startNs;
        Hang hang = lastHang;
        if (hang != null && !hang.read().isDone()) {
            if (startNs - hang.retryNs() < 0) {
                throw timedOut();
            }
            sinceNs = hang.sinceNs();
        }
        Future<String> read = READERS.submit(reader);
        try {
            String content = read.get(timeoutMs, TimeUnit.MILLISECONDS);
            lastHang = null;
            return content;
        } catch (ExecutionException e) {
            lastHang = null;
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException e) {
            long endNs = startNs + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
            lastHang = new Hang(read, sinceNs, endNs + (endNs - sinceNs));
            throw timedOut();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The read of " + file + " was interrupted.");
        }
    }

    private IOException timedOut() {
        return new IOException("The read of " + file + " has timed out after " + timeoutMs
                + " ms. Check whether its file system hangs.");
    }

    /**
     * Reads a file, without byte order marks and with one character for each byte. It has no timeout, so only tools may call it directly.
     *
     * @throws IOException with a sentence that names the file
     */
    static String read(Path file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException e) {
            throw new IOException(file + " does not exist.", e);
        } catch (AccessDeniedException e) {
            throw new IOException("The user " + System.getProperty("user.name") + " may not read " + file + ".", e);
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage() + ".", e);
        }
        if (content.length > MAX_BYTES) {
            throw new IOException(file + " has more than " + MAX_BYTES + " bytes.");
        }
        return new String(TextFiles.cleaned(file.toString(), content), ISO_8859_1);
    }
}
