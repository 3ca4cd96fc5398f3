package io.barnabas.tier;

import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.storage.tier.S3Provider;
import io.barnabas.storage.tier.StoreSettings;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Keeps objects in a bucket of S3 or of a compatible store. The SDK retries failed requests.
 *
 * <p>An object is written with one request. That is enough for 5 GB, and a crash leaves no parts that cost money.
 */
public final class S3Store implements ObjectStore {
    /** The service for {@code s3://} URLs. */
    public static final class Provider implements S3Provider {
        @Override
        public ObjectStore open(StoreSettings settings, boolean retriesLong) {
            return new S3Store(
                    settings,
                    STALL_LIMIT,
                    retriesLong ? new LongRetries(settings.location(), LongRetries.FIRST_PAUSE) : null);
        }
    }

    /** A little less than the broker's default limit for a call. A store may take that long to commit a large object. */
    private static final Duration STALL_LIMIT = Duration.ofSeconds(25);

    private static final int RANGE_NOT_SATISFIABLE = 416;

    /** The storage classes whose objects cannot be read. */
    private static final Set<String> ARCHIVES = Set.of("GLACIER", "DEEP_ARCHIVE");

    private final StoreSettings settings;
    private final String bucket;
    private final String prefix;
    private final StallGuard http;
    private final @Nullable LongRetries retries;
    private final DefaultCredentialsProvider credentials =
            DefaultCredentialsProvider.builder().build();

    /** Created by the first call, because the search for the region may block and fail. */
    private volatile @Nullable S3Client client;

    private volatile boolean hasKeptVersions;

    /** @param retries null for the few attempts of the SDK, which suit a broker because it repeats its work itself */
    S3Store(StoreSettings settings, Duration stallLimit, @Nullable LongRetries retries) {
        String[] parts = settings.url().substring("s3://".length()).split("/", 2);
        this.settings = settings;
        this.bucket = parts[0];
        this.prefix = parts.length == 1 ? "" : parts[1] + "/";
        this.http = new StallGuard(stallLimit);
        this.retries = retries;
    }

    private synchronized S3Client client() {
        if (client == null) {
            S3ClientBuilder builder = S3Client.builder()
                    .httpClient(http)
                    .credentialsProvider(credentials)
                    .forcePathStyle(settings.pathStyle())
                    // Other stores reject the SDK's newer checksums (aws-sdk-java-v2#5987). All know Content-MD5.
                    .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                    .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
            if (!settings.endpoint().isEmpty()) {
                builder.endpointOverride(URI.create(settings.endpoint()))
                        .region(SdkSystemSetting.AWS_REGION
                                .getStringValue()
                                .map(Region::of)
                                .orElse(Region.US_EAST_1));
            }
            if (!settings.region().isEmpty()) {
                builder.region(Region.of(settings.region()));
            }
            if (retries != null) {
                builder.overrideConfiguration(retries::configure);
            }
            client = builder.build();
        }
        return client;
    }

    @Override
    public void put(String key, long sizeBytes, Content content) throws IOException {
        String md5 = md5(content, sizeBytes);
        try (Attempts attempts = new Attempts(content)) {
            client().putObject(
                            request -> request.bucket(bucket).key(prefix + key).contentMD5(md5),
                            RequestBody.fromContentProvider(attempts::open, sizeBytes, "application/octet-stream"));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (SdkException e) {
            throw S3Failures.explain(e, settings, "s3:PutObject");
        }
    }

    private static String md5(Content content, long sizeBytes) throws IOException {
        try (InputStream in = content.open()) {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            byte[] buffer = new byte[64 * 1024];
            long size = 0;
            for (int read; (read = in.read(buffer)) >= 0; size += read) {
                digest.update(buffer, 0, read);
            }
            if (size != sizeBytes) {
                throw new IOException("The source of an object has changed during the copy");
            }
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IOException("Uploads to S3 need MD5, which this JVM lacks", e);
        }
    }

    @Override
    public InputStream get(String key, long position, long length) throws IOException {
        try {
            return new Download(
                    settings.url(), length, skipped -> range(key, position + skipped, position + length - 1), retries);
        } catch (EOFException e) {
            return InputStream.nullInputStream();
        }
    }

    /** @throws EOFException if the object ends before the range */
    private ResponseInputStream<GetObjectResponse> range(String key, long first, long last) throws IOException {
        try {
            return client().getObject(
                            request -> request.bucket(bucket).key(prefix + key).range("bytes=" + first + "-" + last));
        } catch (NoSuchKeyException e) {
            throw new NoSuchFileException(key);
        } catch (SdkException e) {
            if (e instanceof S3Exception refusal && refusal.statusCode() == RANGE_NOT_SATISFIABLE) {
                throw new EOFException(key + " has no byte at position " + first);
            }
            throw S3Failures.explain(e, settings, "s3:GetObject");
        }
    }

    @Override
    public void delete(String key) throws IOException {
        try {
            var response =
                    client().deleteObject(request -> request.bucket(bucket).key(prefix + key));
            if (Boolean.TRUE.equals(response.deleteMarker())) {
                hasKeptVersions = true;
            }
        } catch (NoSuchKeyException expected) {
            // Amazon reports success for a missing object, but Google does not.
        } catch (SdkException e) {
            throw S3Failures.explain(e, settings, "s3:DeleteObject");
        }
    }

    @Override
    public boolean hasKeptVersions() {
        return hasKeptVersions;
    }

    @Override
    public void list(String folder, Consumer<Entry> consumer) throws IOException {
        try {
            client()
                    .listObjectsV2Paginator(request -> request.bucket(bucket).prefix(prefix + folder))
                    .contents()
                    .stream()
                    // Consoles and some stores show a folder as an empty object.
                    .filter(object -> !object.key().endsWith("/"))
                    .forEach(object -> consumer.accept(new Entry(
                            object.key().substring(prefix.length()),
                            object.size(),
                            object.lastModified().toEpochMilli(),
                            ARCHIVES.contains(String.valueOf(object.storageClassAsString())))));
        } catch (SdkException e) {
            throw S3Failures.explain(e, settings, "s3:ListBucket");
        }
    }

    @Override
    public void close() {
        S3Client created = client;
        if (created != null) {
            created.close();
        }
        http.close();
        credentials.close();
    }

    /** The streams of an upload. The SDK opens one for each attempt, and leaves it to us to close them. */
    private static final class Attempts implements AutoCloseable {
        private final Content content;
        private InputStream current = InputStream.nullInputStream();

        Attempts(Content content) {
            this.content = content;
        }

        InputStream open() {
            try {
                current.close();
                current = content.open();
                return current;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            current.close();
        }
    }
}
