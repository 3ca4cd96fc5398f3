package io.barnabas.sql.connector;

import io.barnabas.sql.format.Registry;
import java.time.Duration;
import java.util.Map;

/**
 * The connection settings of queries, and the range of records that they read.
 *
 * @param client settings of Kafka's clients, with the bootstrap servers
 * @param start where queries begin to read
 * @param bounded whether queries end at the records that are the last when they start
 * @param skipsUnfit whether statements go on without unreadable records and unknown fields
 * @param idleTimeout how long a partition without records holds back the time of the others. Interim results need only a short time.
 * @param job null unless the statement is an INSERT of a named job
 */
public record ConnectorSettings(
        Map<String, String> client,
        Registry registry,
        Start start,
        boolean bounded,
        boolean skipsUnfit,
        Duration idleTimeout,
        JobSettings job) {
    public enum Start {
        BEGINNING,
        LATEST
    }

    public ConnectorSettings {
        client = Map.copyOf(client);
    }

    public ConnectorSettings withJob(JobSettings insert) {
        return new ConnectorSettings(client, registry, start, bounded, skipsUnfit, idleTimeout, insert);
    }

    public ConnectorSettings withEmptyFor(Duration time) {
        return new ConnectorSettings(client, registry, start, bounded, skipsUnfit, time, job);
    }

    /** Omits the client settings, which may contain passwords. */
    @Override
    public String toString() {
        return "ConnectorSettings[start=" + start + ", bounded=" + bounded + ']';
    }
}
