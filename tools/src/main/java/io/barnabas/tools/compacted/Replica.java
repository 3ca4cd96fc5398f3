package io.barnabas.tools.compacted;

import io.barnabas.common.message.FetchResponseData.PartitionData;
import java.io.IOException;

/** One broker's copy of a partition, whether the broker leads it or not. */
interface Replica {
    int broker();

    /** Fetches with {@code read_committed} from this offset, or from the log start offset if that is higher. The result has no error. */
    PartitionData fetch(long offset, int maxBytes) throws IOException;

    /** Waits a moment before a request is repeated. */
    void backOff();
}
