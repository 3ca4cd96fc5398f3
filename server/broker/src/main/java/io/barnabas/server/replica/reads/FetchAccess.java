package io.barnabas.server.replica.reads;

import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;

/** Everything that decides which topics a fetcher may read. When it changes within a session, idle partitions are checked again. */
public sealed interface FetchAccess {
    /** A permission that does not depend on the topic. */
    enum Fixed implements FetchAccess {
        NOTHING,
        EVERYTHING
    }

    /**
     * The authorizer decides for each topic.
     *
     * @param rulesVersion equal as long as the authorizer's rules have not changed
     */
    record ByTopic(KafkaPrincipal principal, InetAddress address, Object rulesVersion) implements FetchAccess {}
}
