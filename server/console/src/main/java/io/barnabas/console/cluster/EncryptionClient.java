package io.barnabas.console.cluster;

import io.barnabas.common.AppInfo;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.DescribeEncryptionRequestData;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Asks the brokers how their replicas are stored. They answer from memory, also without ZooKeeper. Thread-safe. */
public final class EncryptionClient {
    private static final int API_VERSIONS_WITH_CLIENT_NAME = 3;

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
    public record Answers(SortedMap<Integer, DescribeEncryptionResponseData> ours, SortedSet<Integer> apache) {}

    /** Blocks for some seconds if a broker does not answer. Without topics, the answers tell only of the master keys. */
    public Answers read(List<String> topics) {
        Map<Integer, CompletableFuture<Optional<DescribeEncryptionResponseData>>> asked = new TreeMap<>();
        metadata.get().brokers().keySet().forEach(id -> asked.put(id, ask(id, topics)));
        Answers answers = new Answers(new TreeMap<>(), new TreeSet<>());
        asked.forEach((id, future) -> {
            Optional<DescribeEncryptionResponseData> answer = BrokerClient.await(future);
            if (answer != null && answer.isEmpty()) {
                answers.apache().add(id);
            } else if (answer != null && answer.get().errorCode() == Errors.NONE.code()) {
                answers.ours().put(id, answer.get());
            }
        });
        return answers;
    }

    /** Apache's broker would close the connection that all pages share. Ours list private APIs only to clients with our name. */
    private CompletableFuture<Optional<DescribeEncryptionResponseData>> ask(int id, List<String> topics) {
        ApiVersionsRequestData named = new ApiVersionsRequestData()
                .setClientSoftwareName(ApiKeys.OWN_CLIENT_SOFTWARE)
                .setClientSoftwareVersion(AppInfo.barnabasVersion());
        return brokers.send(id, named, API_VERSIONS_WITH_CLIENT_NAME, EncryptionClient::hasApi)
                .thenCompose(hasApi -> hasApi
                        ? brokers.send(
                                id,
                                new DescribeEncryptionRequestData().setTopics(topics),
                                0,
                                (DescribeEncryptionResponseData read) -> Optional.of(read))
                        : CompletableFuture.completedFuture(Optional.empty()));
    }

    private static boolean hasApi(ApiVersionsResponseData response) {
        return response.apiKeys().stream().anyMatch(api -> api.apiKey() == ApiKeys.DESCRIBE_ENCRYPTION.id);
    }
}
