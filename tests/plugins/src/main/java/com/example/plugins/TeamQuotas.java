package com.example.plugins;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaType;

/**
 * Producers with the client id {@code TEAM-NAME} share the quota that is stored for the client id {@code TEAM}. It applies only
 * while a topic has the team's name.
 */
public final class TeamQuotas implements ClientQuotaCallback {
    private final Map<String, Double> limits = new ConcurrentHashMap<>();
    private volatile Cluster cluster = Cluster.empty();

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public Map<String, String> quotaMetricTags(ClientQuotaType type, KafkaPrincipal principal, String clientId) {
        return Map.of("team", clientId.split("-", -1)[0]);
    }

    @Override
    public Double quotaLimit(ClientQuotaType type, Map<String, String> tags) {
        String team = tags.get("team");
        return type == ClientQuotaType.PRODUCE && cluster.topics().contains(team) ? limits.get(team) : null;
    }

    @Override
    public void updateQuota(ClientQuotaType type, ClientQuotaEntity entity, double limit) {
        if (type == ClientQuotaType.PRODUCE) {
            limits.put(entity.configEntities().get(0).name(), limit);
        }
    }

    @Override
    public void removeQuota(ClientQuotaType type, ClientQuotaEntity entity) {
        if (type == ClientQuotaType.PRODUCE) {
            limits.remove(entity.configEntities().get(0).name());
        }
    }

    @Override
    public boolean quotaResetRequired(ClientQuotaType type) {
        return true;
    }

    @Override
    public boolean updateClusterMetadata(Cluster newCluster) {
        cluster = newCluster;
        return true;
    }

    @Override
    public void close() {}
}
