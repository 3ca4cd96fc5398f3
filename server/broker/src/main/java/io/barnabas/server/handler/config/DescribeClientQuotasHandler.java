package io.barnabas.server.handler.config;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.DescribeClientQuotasRequestData;
import io.barnabas.common.message.DescribeClientQuotasRequestData.ComponentData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.EntityData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.EntryData;
import io.barnabas.common.message.DescribeClientQuotasResponseData.ValueData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.quota.QuotaEntity;
import io.barnabas.server.quota.QuotaKey;
import io.barnabas.server.quota.QuotaReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** DescribeClientQuotas 0 to 1 (KIP-546): the quotas in ZooKeeper that match a filter. */
public final class DescribeClientQuotasHandler implements RequestHandler<DescribeClientQuotasRequestData> {
    private final QuotaReader quotas;

    public DescribeClientQuotasHandler(ConfigStore store) {
        this.quotas = new QuotaReader(store);
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DESCRIBE_CLIENT_QUOTAS;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, DescribeClientQuotasRequestData request) {
        if (!context.authorize(AclOperation.DESCRIBE_CONFIGS, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
            throw new ApiException(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        QuotaFilter filter = new QuotaFilter(request.strict());
        for (ComponentData component : request.components()) {
            filter.add(component.entityType(), component.matchType(), component.match());
        }
        read(filter).thenApply(stored -> entries(filter, stored)).whenComplete((entries, failure) -> {
            if (failure != null) {
                context.fail(Futures.cause(failure));
            } else {
                context.respond(new DescribeClientQuotasResponseData().setEntries(entries));
            }
        });
    }

    @Override
    public ApiMessage errorResponse(
            DescribeClientQuotasRequestData request, short version, Errors error, String message) {
        return new DescribeClientQuotasResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setEntries(null);
    }

    /** Reads the stored quotas that the filter can match, and no more: there may be thousands of users. */
    private CompletableFuture<Map<ConfigEntity, Map<String, String>>> read(QuotaFilter filter) {
        if (filter.has(QuotaEntity.IP)) {
            return quotas.ips();
        }
        if (filter.hasName(QuotaEntity.USER)) {
            return quotas.user(ConfigEntity.user(filter.name(QuotaEntity.USER)));
        }
        if (filter.has(QuotaEntity.USER)) {
            return quotas.users();
        }
        return filter.has(QuotaEntity.CLIENT_ID) && filter.isStrict() ? quotas.clients() : quotas.all();
    }

    private static List<EntryData> entries(QuotaFilter filter, Map<ConfigEntity, Map<String, String>> stored) {
        List<EntryData> entries = new ArrayList<>();
        stored.forEach((path, configs) -> {
            QuotaEntity entity = QuotaEntity.of(path);
            List<ValueData> values = values(path, configs);
            if (entity != null && !values.isEmpty() && filter.matches(entity)) {
                EntryData entry = new EntryData().setValues(values);
                entity.parts().forEach((type, name) -> entry.entity()
                        .add(new EntityData().setEntityType(type).setEntityName(name)));
                entries.add(entry);
            }
        });
        return entries;
    }

    /** Returns the quotas among an entity's settings. Users have their SCRAM credentials in the same place. */
    private static List<ValueData> values(ConfigEntity path, Map<String, String> configs) {
        List<ValueData> values = new ArrayList<>();
        for (QuotaKey key : QuotaKey.values()) {
            Double value = key.valueOf(path, configs);
            if (value != null) {
                values.add(new ValueData().setKey(key.toString()).setValue(value));
            }
        }
        return values;
    }
}
