package io.barnabas.storage.log;

import io.barnabas.storage.log.epoch.EpochEntry;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The state of a log at the end of a remote segment, from which a replica can continue.
 *
 * @param offset the first offset after that segment
 * @param epochs the leader epochs below it, oldest first
 * @param producerSnapshot the content of a {@code .snapshot} file for that offset
 */
public record TierStart(long offset, List<EpochEntry> epochs, ByteBuffer producerSnapshot) {}
