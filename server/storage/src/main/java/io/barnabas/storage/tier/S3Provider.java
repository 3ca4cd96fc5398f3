package io.barnabas.storage.tier;

/** The service that opens {@code s3://} URLs. The module {@code server/s3} provides it, so that only S3 needs the AWS SDK. */
public interface S3Provider {
    /** Opens the bucket without a request to it. */
    ObjectStore open(StoreSettings settings);
}
