package io.barnabas.console.cluster;

import io.barnabas.common.message.DescribeTierRequestData;
import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PrivateApis;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Requests the state of tiered storage from the live brokers. Thread-safe. */
public record TierClient(BrokerClient brokers, Supplier<MetadataImage> metadata) {
    /** The responses by broker. Brokers without the API are left out, and so are those that do not respond. It does not fail. */
    public CompletableFuture<SortedMap<Integer, DescribeTierResponseData>> request(List<String> topics) {
        return PrivateApis.<DescribeTierResponseData>sendToAll(
                        brokers, metadata.get().brokers().keySet(), new DescribeTierRequestData().setTopics(topics))
                .thenApply(BrokerResponses::received);
    }
}
