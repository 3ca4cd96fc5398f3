package io.barnabas.simulation;

import java.util.Map;

/**
 * The result of a run.
 *
 * @param traceHash identical for two runs with the same events in the same order
 * @param events the number of events
 * @param simulatedMs how long it took in the simulated world
 * @param acknowledged records acknowledged with acks=all
 * @param read batches read by consumers
 * @param commits offsets committed
 * @param transactions transactions that were committed
 * @param storeRequests reads and writes that all brokers together asked of ZooKeeper
 * @param starts processes of brokers
 * @param droppedTombstones tombstones that compaction has dropped, and with them their keys
 * @param partitions all that have existed
 * @param forgiven partitions that were allowed to lose records, since too many disks lost them at once
 * @param balancer how often each case of the balancer has occurred; empty for a seed without it
 * @param protection the same for encryption and erasure
 * @param accidents the same for accidents
 * @param tier the same for tiered storage
 * @param transactionCases the same for transactions
 */
public record Outcome(
        long traceHash,
        long events,
        long simulatedMs,
        long acknowledged,
        long read,
        long commits,
        long transactions,
        long storeRequests,
        int starts,
        int droppedTombstones,
        int partitions,
        int forgiven,
        Map<String, Integer> balancer,
        Map<String, Integer> protection,
        Map<String, Integer> accidents,
        Map<String, Integer> tier,
        Map<String, Integer> transactionCases) {
    @Override
    public String toString() {
        return String.format(
                "trace %016x: %,d events in %.1f s, %d records acknowledged, %d batches read, %d commits, %d transactions, %d store requests, %d starts, %d tombstones dropped, %d of %d partitions forgiven%s%s%s%s%s",
                traceHash,
                events,
                simulatedMs / 1e3,
                acknowledged,
                read,
                commits,
                transactions,
                storeRequests,
                starts,
                droppedTombstones,
                forgiven,
                partitions,
                balancer.isEmpty() ? "" : ", balancer " + balancer,
                protection.isEmpty() ? "" : ", protection " + protection,
                accidents.isEmpty() ? "" : ", accidents " + accidents,
                tier.isEmpty() ? "" : ", tier " + tier,
                transactionCases.isEmpty() ? "" : ", transactions " + transactionCases);
    }
}
