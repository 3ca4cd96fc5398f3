package io.barnabas.server.quota;

import io.barnabas.server.quota.QuotaCallback.TaggedLimit;
import io.barnabas.server.security.ClientText;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The limits of one quota for users and client ids. The first of these levels that has a limit applies (KIP-55):
 * <ol>
 *   <li>the user with the client id,
 *   <li>the user with the default client id,
 *   <li>the user,
 *   <li>the default user with the client id,
 *   <li>the default user with the default client id,
 *   <li>the default user,
 *   <li>the client id,
 *   <li>the default client id.
 * </ol>
 * As in Apache Kafka, limits of default client ids do not apply to clients without an id. Read by any thread, changed by
 * one at a time.
 */
final class ClientLimits {
    /**
     * The clients whose usage is counted together.
     *
     * @param user empty for all users
     * @param clientId empty for all client ids, null for those that are too many to be told apart
     * @param tags null unless a callback has named the clients. The other two are empty then
     */
    record Client(String user, String clientId, Map<String, String> tags) {
        Client(String user, String clientId) {
            this(user, clientId, null);
        }
    }

    /** The limit that applies to a client, and the clients that share it. */
    record Limit(double perSecond, Client sharedBy) {}

    /** The limits that are set together with one user, with the default user, or without a user. */
    private static final class Group {
        private final Map<String, Double> ofClientIds = new ConcurrentHashMap<>();
        private volatile Double ofDefaultClientId;
        private volatile Double ofUser;

        Limit find(String user, String clientId) {
            Double limit = null;
            if (!clientId.isEmpty()) {
                limit = ofClientIds.get(clientId);
                if (limit != null) {
                    return new Limit(limit, new Client(user, clientId));
                }
                limit = ofDefaultClientId;
            }
            if (limit != null) {
                return new Limit(limit, new Client(user, ClientText.shorten(clientId)));
            }
            limit = ofUser;
            return limit == null ? null : new Limit(limit, new Client(user, ""));
        }

        void set(QuotaEntity entity, Double limit) {
            String clientId = entity.name(QuotaEntity.CLIENT_ID);
            if (!entity.has(QuotaEntity.CLIENT_ID)) {
                ofUser = limit;
            } else if (clientId == null) {
                ofDefaultClientId = limit;
            } else if (limit == null) {
                ofClientIds.remove(clientId);
            } else {
                ofClientIds.put(clientId, limit);
            }
        }

        boolean isEmpty() {
            return ofClientIds.isEmpty() && ofDefaultClientId == null && ofUser == null;
        }
    }

    private final Map<String, Group> ofUsers = new ConcurrentHashMap<>();
    private final Group ofDefaultUser = new Group();
    private final Group withoutUser = new Group();
    private volatile boolean empty = true;

    /** The latest limits that a callback has returned. Only metrics read them. */
    private final Map<Client, Limit> tagged = new ConcurrentHashMap<>();

    /** Whether no client has a limit. */
    boolean isEmpty() {
        return empty;
    }

    /** The limit of a client, or null if it has none. */
    Limit find(String user, String clientId) {
        if (empty) {
            return null;
        }
        Group own = ofUsers.get(user);
        Limit limit = own == null ? null : own.find(user, clientId);
        limit = limit == null ? ofDefaultUser.find(user, clientId) : limit;
        return limit == null ? withoutUser.find("", clientId) : limit;
    }

    /** The limit that a callback has given. Null stays null. */
    Limit of(TaggedLimit answer) {
        if (answer == null) {
            return null;
        }
        Limit limit = new Limit(answer.perSecond(), new Client("", "", answer.tags()));
        if (tagged.size() >= TrackedUsage.MAX_KEYS) {
            // Clients that are still there return with their next request.
            tagged.clear();
        }
        tagged.put(limit.sharedBy(), limit);
        return limit;
    }

    /** The limit that these clients share, or null if there is none. */
    Limit findShared(Client clients) {
        if (clients.tags() != null) {
            return tagged.get(clients);
        }
        if (clients.clientId() == null) {
            return null;
        }
        Limit limit = find(clients.user(), clients.clientId());
        return limit != null && limit.sharedBy().equals(clients) ? limit : null;
    }

    /**
     * Sets the limit of an entity.
     *
     * @param limit the allowed amount per second; null removes the limit
     */
    void set(QuotaEntity entity, Double limit) {
        String user = entity.name(QuotaEntity.USER);
        if (!entity.has(QuotaEntity.USER)) {
            withoutUser.set(entity, limit);
        } else if (user == null) {
            ofDefaultUser.set(entity, limit);
        } else {
            Group own = ofUsers.computeIfAbsent(user, absent -> new Group());
            own.set(entity, limit);
            if (own.isEmpty()) {
                ofUsers.remove(user);
            }
        }
        empty = ofUsers.isEmpty() && ofDefaultUser.isEmpty() && withoutUser.isEmpty();
    }
}
