package io.barnabas.storage.tier;

/** The service that opens {@code s3://} URLs. The module {@code server/s3} provides it, so that only S3 needs the AWS SDK. */
public interface S3Provider {
    /**
     * Opens the bucket without a request to it.
     *
     * @param retriesLong whether to repeat a failed request for minutes, and to continue a download that breaks
     */
    ObjectStore open(StoreSettings settings, boolean retriesLong);
}
