package io.barnabas.clients.admin;

import io.barnabas.clients.admin.AdminCall.RequestSpec;
import io.barnabas.common.message.AlterClientQuotasRequestData;
import io.barnabas.common.message.AlterClientQuotasResponseData;
import io.barnabas.common.message.DescribeClientQuotasRequestData;
import io.barnabas.common.message.DescribeClientQuotasRequestData.ComponentData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Calls about the quotas of users, clients and addresses (KIP-546). */
final class QuotaCalls {
    private final Consumer<AdminCall> submit;

    QuotaCalls(Consumer<AdminCall> submit) {
        this.submit = submit;
    }

    CompletableFuture<Map<ClientQuotaEntity, Map<String, Double>>> describe(ClientQuotaFilter filter) {
        CompletableFuture<Map<ClientQuotaEntity, Map<String, Double>>> future = new CompletableFuture<>();
        List<ComponentData> components = new ArrayList<>();
        for (ClientQuotaFilter.Component component : filter.components()) {
            components.add(new ComponentData()
                    .setEntityType(component.entityType())
                    .setMatchType((byte) component.match().ordinal())
                    .setMatch(component.name()));
        }
        DescribeClientQuotasRequestData request =
                new DescribeClientQuotasRequestData().setComponents(components).setStrict(filter.strict());
        submit.accept(new AdminCall(
                "describeClientQuotas",
                Target.ANY,
                new RequestSpec(
                        ApiKeys.DESCRIBE_CLIENT_QUOTAS, version -> request, DescribeClientQuotasResponseData::new),
                response -> future.complete(described((DescribeClientQuotasResponseData) response)),
                future::completeExceptionally));
        return future;
    }

    private static Map<ClientQuotaEntity, Map<String, Double>> described(DescribeClientQuotasResponseData response) {
        Errors refused = Errors.forCode(response.errorCode());
        if (refused != Errors.NONE) {
            throw refused.exception(response.errorMessage());
        }
        Map<ClientQuotaEntity, Map<String, Double>> quotas = new LinkedHashMap<>();
        for (DescribeClientQuotasResponseData.EntryData entry : response.entries()) {
            Map<String, String> entity = new HashMap<>();
            entry.entity().forEach(part -> entity.put(part.entityType(), part.entityName()));
            Map<String, Double> values = new LinkedHashMap<>();
            entry.values().forEach(value -> values.put(value.key(), value.value()));
            quotas.put(new ClientQuotaEntity(entity), values);
        }
        return quotas;
    }

    Map<ClientQuotaEntity, CompletableFuture<Void>> alter(
            Collection<ClientQuotaAlteration> alterations, boolean validateOnly) {
        Futures<ClientQuotaEntity, Void> futures = new Futures<>(
                alterations.stream().map(ClientQuotaAlteration::entity).toList());
        AlterClientQuotasRequestData request = new AlterClientQuotasRequestData()
                .setEntries(alterations.stream().map(QuotaCalls::entry).toList())
                .setValidateOnly(validateOnly);
        submit.accept(new AdminCall(
                "alterClientQuotas",
                Target.ANY,
                new RequestSpec(ApiKeys.ALTER_CLIENT_QUOTAS, version -> request, AlterClientQuotasResponseData::new),
                response -> {
                    for (AlterClientQuotasResponseData.EntryData entry :
                            ((AlterClientQuotasResponseData) response).entries()) {
                        settle(futures, entry);
                    }
                    futures.failRest(Errors.UNKNOWN_SERVER_ERROR.exception(
                            "The broker response did not contain a result for the quota entity"));
                },
                futures::failRest));
        return futures.asMap();
    }

    private static AlterClientQuotasRequestData.EntryData entry(ClientQuotaAlteration alteration) {
        AlterClientQuotasRequestData.EntryData entry = new AlterClientQuotasRequestData.EntryData();
        alteration.entity().entries().forEach((type, name) -> entry.entity()
                .add(new AlterClientQuotasRequestData.EntityData()
                        .setEntityType(type)
                        .setEntityName(name)));
        for (ClientQuotaAlteration.Op op : alteration.ops()) {
            entry.ops()
                    .add(new AlterClientQuotasRequestData.OpData()
                            .setKey(op.key())
                            .setValue(op.value() == null ? 0 : op.value())
                            .setRemove(op.value() == null));
        }
        return entry;
    }

    private static void settle(
            Futures<ClientQuotaEntity, Void> futures, AlterClientQuotasResponseData.EntryData entry) {
        Map<String, String> names = new HashMap<>();
        entry.entity().forEach(part -> names.put(part.entityType(), part.entityName()));
        ClientQuotaEntity entity = new ClientQuotaEntity(names);
        Errors error = Errors.forCode(entry.errorCode());
        if (error == Errors.NONE) {
            futures.complete(entity, null);
        } else {
            futures.fail(entity, error.exception(entry.errorMessage()));
        }
    }
}
