package io.barnabas.console.topics;

import io.barnabas.console.cluster.EncryptionClient;
import io.barnabas.console.cluster.ReplicaSizes;
import io.barnabas.console.cluster.TierClient;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.cluster.TopicStatistics;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.groups.GroupTable;
import io.barnabas.console.history.History;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.messages.MessageSearch;
import io.barnabas.console.messages.MessagesPage;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.BrokerView;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.util.Map;
import java.util.function.Supplier;

/** Creates the pages about topics. */
public final class TopicPages {
    private TopicPages() {}

    /** The pages by their path. */
    public static Map<String, Page> of(
            BrokerView broker,
            BrokerClient brokers,
            PartitionOffsets offsets,
            ClusterGroups groups,
            History history,
            SchemaDecoder schemas,
            Templates templates) {
        int id = broker.brokerId();
        Supplier<MetadataImage> metadata = broker.broker().metadataCache()::image;
        ReplicaSizes sizes = new ReplicaSizes(brokers, metadata);
        TopicStatistics statistics = new TopicStatistics(
                offsets,
                sizes,
                new EncryptionClient(brokers, metadata),
                new TierClient(brokers, metadata),
                broker.time());
        TopicSettings settings = new TopicSettings(brokers, id);
        MessageSearch search = new MessageSearch(brokers, metadata, offsets, broker.time());
        return Map.of(
                Section.TOPICS.path(),
                new TopicsPage(metadata, statistics, sizes, id, templates),
                TopicPage.PATH,
                new TopicPage(
                        metadata,
                        statistics,
                        settings,
                        new GroupTable(groups, offsets),
                        history,
                        broker.config().listeners(),
                        id,
                        templates),
                MessagesPage.PATH,
                new MessagesPage(
                        search,
                        schemas,
                        offsets,
                        metadata,
                        broker.config().get(BarnabasConfigs.HTTP_ACTIONS),
                        id,
                        templates));
    }
}
