package io.barnabas.console.messages;

import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import java.util.List;

/**
 * What a leader has answered to a fetch for one partition.
 *
 * @param aborted the aborted transactions among the records. Only a fetch with {@code read_committed} has them
 */
record Fetched(Errors error, MemoryRecords records, long lastStableOffset, List<AbortedTransaction> aborted) {}
