package io.barnabas.server.handler.config;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.message.AlterClientQuotasRequestData;
import io.barnabas.common.message.AlterClientQuotasRequestData.OpData;
import io.barnabas.common.message.AlterClientQuotasResponseData;
import io.barnabas.common.message.AlterClientQuotasResponseData.EntityData;
import io.barnabas.common.message.AlterClientQuotasResponseData.EntryData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.quota.QuotaEntity;
import io.barnabas.server.quota.QuotaKey;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** AlterClientQuotas 0 to 1 (KIP-546): sets and removes quotas in ZooKeeper, from where all brokers take them. */
public final class AlterClientQuotasHandler implements RequestHandler<AlterClientQuotasRequestData> {
    private final ConfigStore store;
    private final Executor lookups;

    /** @param lookups looks up host names, which takes too long for a network thread */
    public AlterClientQuotasHandler(ConfigStore store, Executor lookups) {
        this.store = store;
        this.lookups = lookups;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.ALTER_CLIENT_QUOTAS;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, AlterClientQuotasRequestData request) {
        if (!context.authorize(AclOperation.ALTER_CONFIGS, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
            throw new ApiException(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        List<EntryData> results = new ArrayList<>(request.entries().size());
        // One after the other: an entity can occur twice.
        CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
        for (AlterClientQuotasRequestData.EntryData entry : request.entries()) {
            last = last.thenCompose(nothing -> alter(entry, request.validateOnly()))
                    .handle((nothing, failure) -> {
                        results.add(resultOf(entry, failure));
                        return null;
                    });
        }
        last.thenRun(() -> context.respond(new AlterClientQuotasResponseData().setEntries(results)));
    }

    @Override
    public ApiMessage errorResponse(AlterClientQuotasRequestData request, short version, Errors error, String message) {
        return new AlterClientQuotasResponseData()
                .setEntries(forEach(request.entries(), entry -> resultOf(entry, new ApiException(error, message))));
    }

    private static EntryData resultOf(AlterClientQuotasRequestData.EntryData entry, Throwable failure) {
        EntryData result = new EntryData()
                .setErrorMessage(null)
                .setEntity(forEach(entry.entity(), part -> new EntityData()
                        .setEntityType(part.entityType())
                        .setEntityName(part.entityName())));
        if (failure != null) {
            Errors error = Errors.forException(failure);
            boolean isKnown = Futures.cause(failure) instanceof ApiException;
            result.setErrorCode(error.code())
                    .setErrorMessage(isKnown ? Futures.cause(failure).getMessage() : error.message());
        }
        return result;
    }

    private CompletableFuture<?> alter(AlterClientQuotasRequestData.EntryData entry, boolean validateOnly) {
        QuotaEntity entity = entityOf(entry);
        String host = entity.parts().get(QuotaEntity.IP);
        CompletableFuture<Void> checked = host == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(() -> throwIfUnknown(host), lookups);
        return checked.thenCompose(nothing -> {
            Map<String, String> changes = changes(entry.ops(), entity.parts().containsKey(QuotaEntity.IP));
            return validateOnly
                    ? CompletableFuture.completedFuture(changes)
                    : store.alter(entity.toConfigEntity(), present -> changed(present, changes));
        });
    }

    private static QuotaEntity entityOf(AlterClientQuotasRequestData.EntryData entry) {
        Map<String, String> parts = new TreeMap<>();
        for (AlterClientQuotasRequestData.EntityData part : entry.entity()) {
            switch (part.entityType()) {
                case QuotaEntity.USER, QuotaEntity.CLIENT_ID, QuotaEntity.IP ->
                    parts.put(part.entityType(), part.entityName());
                default -> throw invalid("Unhandled client quota entity type: " + part.entityType());
            }
            if ("".equals(part.entityName())) {
                throw invalid("Empty " + part.entityType() + " not supported");
            }
            if (!QuotaEntity.isStorable(part.entityName())) {
                throw invalid("The " + part.entityType() + " '" + part.entityName()
                        + "' cannot have quotas, because ZooKeeper does not allow this name");
            }
        }
        if (parts.isEmpty()) {
            throw invalid("Invalid empty client quota entity");
        }
        if (parts.containsKey(QuotaEntity.IP) && parts.size() > 1) {
            throw invalid("Invalid quota entity combination, IP entity should not be used with user/client ID entity.");
        }
        return new QuotaEntity(parts);
    }

    private static void throwIfUnknown(String host) {
        assert ThreadRules.mayBlock();
        try {
            InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new ApiException(Errors.INVALID_REQUEST, host + " is not a valid IP or resolvable host.", e);
        }
    }

    /** The new values as they are stored, null for those to remove. */
    private static Map<String, String> changes(List<OpData> ops, boolean forIp) {
        Map<String, String> changes = new HashMap<>();
        for (OpData op : ops) {
            QuotaKey key = QuotaKey.of(op.key());
            boolean isValid = key != null && key.isForIps() == forIp;
            if (isValid) {
                changes.put(op.key(), op.remove() ? null : key.toStored(op.value()));
            } else if (!op.remove()) {
                throw invalid("Invalid configuration key " + op.key());
            }
        }
        return changes;
    }

    private static Map<String, String> changed(Map<String, String> present, Map<String, String> changes) {
        Map<String, String> changed = new TreeMap<>(present);
        changed.putAll(changes);
        changed.values().removeIf(value -> value == null);
        return changed;
    }

    private static ApiException invalid(String message) {
        return new ApiException(Errors.INVALID_REQUEST, message);
    }
}
