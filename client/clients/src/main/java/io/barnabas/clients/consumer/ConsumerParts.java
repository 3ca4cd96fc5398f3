package io.barnabas.clients.consumer;

import io.barnabas.clients.BootstrapServers;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.common.Time;
import java.util.Map;

/** Creates and holds the parts of a consumer. */
final class ConsumerParts<K, V> {
    private static final int MAX_IN_FLIGHT = 100;

    final ConsumerLock access = new ConsumerLock();
    final Positions positions = new Positions();
    final Metadata metadata;
    final Subscriptions subscriptions;
    final Waiter waiter;
    final PositionUpdates updates;
    final ClusterQueries queries;
    final OffsetQueries offsets;
    final PollLoop<K, V> loop;
    /** Null without a group, as are the commits. */
    final ConsumerCoordinator coordinator;

    final GroupCommits commits;
    private final NetworkClient client;
    private final Fetcher fetcher;

    ConsumerParts(ConsumerConfig config, RecordReader<K, V> reader) {
        ClientLogger log = log("Consumer", config);
        metadata = metadata(config, log);
        client = client(config, metadata, log);
        subscriptions = new Subscriptions(metadata, positions, config.flag(ConsumerConfig.EXCLUDE_INTERNAL_TOPICS));
        waiter = new Waiter(client, metadata, config.retryBackoff().initialMs());
        coordinator = config.groupId() == null
                ? null
                : new ConsumerCoordinator(config, client, metadata, subscriptions, positions, access, log);
        commits = coordinator == null ? null : new GroupCommits(coordinator, waiter);
        waiter.keepAlive(coordinator);
        OffsetLookup lookup = new OffsetLookup(client, metadata, config.readCommitted(), config.requestTimeoutMs());
        updates = new PositionUpdates(
                client,
                positions,
                lookup,
                new OffsetValidation(config, client, metadata, positions, log),
                coordinator,
                config.resetStrategy(),
                config.retryBackoff().initialMs());
        queries = new ClusterQueries(
                client, waiter, config.requestTimeoutMs(), config.flag(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS));
        offsets = new OffsetQueries(
                client, metadata, lookup, waiter, config.retryBackoff().initialMs());
        fetcher = new Fetcher(config, client, metadata, positions, config.requestTimeoutMs(), log);
        loop = new PollLoop<>(
                config, client, metadata, waiter, subscriptions, positions, updates, coordinator, fetcher, reader);
    }

    static Metadata metadata(ConsumerConfig config, ClientLogger log) {
        return new Metadata(
                ClientConfigs.durationMs(config.values(), ClientConfigs.METADATA_MAX_AGE_MS),
                config.retryBackoff(),
                config.flag(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS),
                log);
    }

    static NetworkClient client(ConsumerConfig config, Metadata metadata, ClientLogger log) {
        return new NetworkClient(
                ClientConfigs.settings(config.values(), MAX_IN_FLIGHT),
                BootstrapServers.resolve(
                        ClientConfigs.bootstrapServers(config.values()),
                        ClientConfigs.usesCanonicalNames(config.values()),
                        new ClientLogger("")),
                metadata,
                Time.SYSTEM,
                log);
    }

    /** Creates the consumer's logger, and warns of unknown settings. */
    static ClientLogger log(String kind, ConsumerConfig config) {
        Map<String, Object> values = config.values();
        String clientId = (String) values.get(ClientConfigs.CLIENT_ID);
        if (clientId.isEmpty()) {
            clientId = config.groupId() == null ? "consumer-1" : "consumer-" + config.groupId() + "-1";
            values.put(ClientConfigs.CLIENT_ID, clientId);
        }
        ClientLogger log =
                new ClientLogger("[" + kind + " clientId=" + clientId + ", groupId=" + config.groupId() + "] ");
        config.warnOfUnknown(log);
        return log;
    }

    /** Drops what was fetched and closes the connections. */
    void close() {
        fetcher.close();
        client.close();
    }
}
