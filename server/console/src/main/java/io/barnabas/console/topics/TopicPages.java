package io.barnabas.console.topics;

import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.cluster.EncryptionClient;
import io.barnabas.console.cluster.ReplicaSizes;
import io.barnabas.console.cluster.TierClient;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.cluster.TopicStatistics;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.groups.GroupTable;
import io.barnabas.console.history.History;
import io.barnabas.console.integration.IntegrationPages;
import io.barnabas.console.integration.JsonSource;
import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.integration.TopicSubjects;
import io.barnabas.console.messages.MessageSearch;
import io.barnabas.console.messages.MessagesPage;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.console.page.TopicTab;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.BrokerView;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.util.HashMap;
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
            PooledAuthorizer authorizer,
            Templates templates) {
        int id = broker.brokerId();
        Supplier<MetadataImage> metadata = broker.broker().metadataCache()::image;
        TopicStatistics statistics = new TopicStatistics(
                offsets,
                new ReplicaSizes(brokers, metadata),
                new EncryptionClient(brokers, metadata),
                new TierClient(brokers, metadata),
                broker.time());
        TopicSettings settings = new TopicSettings(brokers, id);
        MessageSearch search = new MessageSearch(brokers, metadata, offsets, broker.time());
        JsonSource registry = IntegrationPages.registry(broker.config());
        Map<TopicTab, TopicPage.Reader> tabs = Map.of(
                TopicTab.PARTITIONS,
                new PartitionsTab(
                        metadata, statistics, settings, history, broker.config().listeners(), id),
                TopicTab.CONSUMERS,
                new ConsumersTab(new GroupTable(groups, offsets), history),
                TopicTab.SETTINGS,
                new SettingsTab(settings, () -> broker.broker()
                        .dynamicConfig()
                        .current()
                        .effective()
                        .topicConfigDefaults()),
                TopicTab.SCHEMA,
                (topic, request, user) -> TopicSubjects.read(registry, topic.name(), user),
                TopicTab.PERMISSIONS,
                new PermissionsTab(authorizer::acls));
        Map<String, Page> pages = new HashMap<>();
        tabs.forEach((tab, reader) -> pages.put(tab.path(), new TopicPage(tab, reader, metadata, id, templates)));
        pages.put(Section.TOPICS.path(), new TopicsPage(metadata, statistics, id, templates));
        pages.put(MessagesPage.PATH, new MessagesPage(search, schemas, offsets, metadata, id, templates));
        return pages;
    }
}
