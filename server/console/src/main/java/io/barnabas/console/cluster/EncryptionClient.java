package io.barnabas.console.cluster;

import io.barnabas.common.message.DescribeEncryptionRequestData;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PrivateApis;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Supplier;

/** Asks the brokers how their replicas are stored. They answer from memory, also without ZooKeeper. Thread-safe. */
public final class EncryptionClient {
    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;

    public EncryptionClient(BrokerClient brokers, Supplier<MetadataImage> metadata) {
        this.brokers = brokers;
        this.metadata = metadata;
    }

    /**
     * The answers of the live brokers. Those that do not answer, or answer with an error, are in neither part.
     *
     * @param apache the brokers that do not have the API
     */
    public record Responses(SortedMap<Integer, DescribeEncryptionResponseData> ours, SortedSet<Integer> apache) {}

    /** Blocks for some seconds if a broker does not answer. Without topics, the answers tell only of the master keys. */
    public Responses read(List<String> topics) {
        var request = new DescribeEncryptionRequestData().setTopics(topics);
        var responses = PrivateApis.<DescribeEncryptionResponseData>sendToAll(
                        brokers, metadata.get().brokers().keySet(), request)
                .join();
        responses.received().values().removeIf(response -> response.errorCode() != Errors.NONE.code());
        return new Responses(responses.received(), responses.unsupported());
    }
}
