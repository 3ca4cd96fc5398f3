package io.barnabas.connect.mirror;

import java.util.Map;
import org.apache.kafka.connect.mirror.DefaultTopicFilter;
import org.apache.kafka.connect.mirror.TopicFilter;
import org.jspecify.annotations.Nullable;

/** Admits an encrypted topic only when its copy is encrypted too, unless the user excludes that setting from copying. */
public final class EncryptedTopicFilter implements TopicFilter {
    private final PortableSettingsFilter settings = new PortableSettingsFilter();
    private TopicFilter users = new DefaultTopicFilter();
    private @Nullable EncryptedCopies copies;

    @Override
    public void configure(Map<String, ?> connector) {
        users = MirrorFilters.usersTopicFilter(connector);
        settings.configure(connector);
        // The connector for checkpoints gets the same filter, and copies no records.
        boolean copiesRecords =
                !String.valueOf(connector.get("connector.class")).contains("MirrorCheckpoint");
        if (copiesRecords && !settings.allowsClearText()) {
            Flow flow = new Flow(connector);
            copies = new EncryptedCopies(flow, flow.sourceAdmin(), flow.targetAdmin(), users, settings);
        }
    }

    @Override
    public boolean shouldReplicateTopic(String topic) {
        // MirrorMaker also asks for the names in ACLs.
        return users.shouldReplicateTopic(topic) && (copies == null || topic.equals("*") || copies.mayCopy(topic));
    }

    @Override
    public void close() {
        users.close();
        settings.close();
        if (copies != null) {
            copies.close();
        }
    }
}
