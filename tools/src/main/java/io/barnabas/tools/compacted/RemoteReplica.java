package io.barnabas.tools.compacted;

import io.barnabas.clients.partition.ReplicaReader;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.Errors;
import java.io.IOException;
import java.util.Map;

/** A replica on a broker. A fetch is repeated for a short time, for example while the client is above its quota. */
final class RemoteReplica implements Replica {
    private static final int BACKOFF_MS = 100;
    private static final int MAX_FETCHES = 20;

    private final ReplicaReader reader;
    private final TopicPartition partition;
    private long logStartOffset;

    RemoteReplica(ReplicaReader reader, TopicPartition partition) {
        this.reader = reader;
        this.partition = partition;
    }

    @Override
    public int broker() {
        return reader.brokerId();
    }

    @Override
    public PartitionData fetch(long offset, int maxBytes) throws IOException {
        for (int fetches = 1; ; fetches++) {
            PartitionData data = fetchOnce(offset, maxBytes);
            Errors error = Errors.forCode(data.errorCode());
            if (data.preferredReadReplica() >= 0) {
                throw new IOException("the replica selector of broker " + broker() + " redirects the reader");
            } else if (error == Errors.NONE) {
                return data;
            } else if (fetches == MAX_FETCHES) {
                throw new IOException("broker " + broker() + " answers " + error);
            } else if (error != Errors.OFFSET_OUT_OF_RANGE) {
                backOff();
            }
        }
    }

    private PartitionData fetchOnce(long offset, int maxBytes) throws IOException {
        boolean wasConnected = reader.isConnected();
        try {
            PartitionData data = reader.fetch(Map.of(partition, Math.max(offset, logStartOffset)), maxBytes, true)
                    .getOrDefault(partition, new PartitionData().setErrorCode(Errors.THROTTLING_QUOTA_EXCEEDED.code()));
            if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
                logStartOffset = reader.logStartOffset(partition);
            }
            return data;
        } catch (IOException e) {
            if (!wasConnected) {
                throw new IOException("broker " + broker() + " does not answer: " + e.getMessage(), e);
            }
            // The broker closes a connection that is idle while other replicas are read.
            return fetchOnce(offset, maxBytes);
        }
    }

    @Override
    public void backOff() {
        Sleep.unlessInterrupted(BACKOFF_MS);
    }
}
