package io.barnabas.connect.mirror;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.mirror.ConfigPropertyFilter;
import org.apache.kafka.connect.mirror.DefaultConfigPropertyFilter;

/**
 * Leaves out the topic settings that Apache Kafka does not know. It would refuse to create a copy with one of them, and then create
 * it for MirrorMaker's producer without any setting, and so with the default retention. {@link EncryptedTopicFilter} encrypts the
 * copies that need it.
 */
public final class PortableSettingsFilter implements ConfigPropertyFilter {
    static final String ENCRYPTION = "barnabas.encryption";

    private static final Set<String> UNKNOWN_TO_APACHE = Set.of(
            ENCRYPTION,
            "confluent.key.schema.validation",
            "confluent.value.schema.validation",
            "errors.deadletterqueue.group.enable");

    private ConfigPropertyFilter users = new DefaultConfigPropertyFilter();

    @Override
    public void configure(Map<String, ?> connector) {
        users = MirrorFilters.usersSettingsFilter(connector);
    }

    boolean allowsClearText() {
        return !users.shouldReplicateConfigProperty(ENCRYPTION);
    }

    @Override
    public boolean shouldReplicateConfigProperty(String name) {
        return !UNKNOWN_TO_APACHE.contains(name) && users.shouldReplicateConfigProperty(name);
    }

    @Override
    public boolean shouldReplicateSourceDefault(String name) {
        return users.shouldReplicateSourceDefault(name);
    }

    @Override
    public void close() {
        users.close();
    }
}
