package io.barnabas.server.replica.append;

import io.barnabas.storage.validation.RecordSchemas;
import io.barnabas.storage.validation.ValidatedRecords;
import org.jspecify.annotations.Nullable;

/**
 * All that later steps need from compressed records, so that they do not decompress them again.
 *
 * @param schemas null if the topic needs none
 * @param valid null if there is a failure
 */
record Decompressed(
        @Nullable RecordSchemas schemas, @Nullable ValidatedRecords valid, @Nullable RuntimeException failure) {}
