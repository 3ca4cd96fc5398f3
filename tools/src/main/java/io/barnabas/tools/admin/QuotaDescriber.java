package io.barnabas.tools.admin;

import io.barnabas.cli.UsageException;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ClientQuotaEntity;
import io.barnabas.clients.admin.ClientQuotaFilter;
import io.barnabas.clients.admin.ClientQuotaFilter.Component;
import io.barnabas.clients.admin.ClientQuotaFilter.Match;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** Reads the quotas of users, clients and addresses. */
final class QuotaDescriber {
    private final Admin admin;

    QuotaDescriber(Admin admin) {
        this.admin = admin;
    }

    /** The type in the protocol for a type on the command line. */
    static String entityType(String type) {
        return switch (type) {
            case ConfigCommandOptions.USERS -> ClientQuotaEntity.USER;
            case ConfigCommandOptions.CLIENTS -> ClientQuotaEntity.CLIENT_ID;
            default -> ClientQuotaEntity.IP;
        };
    }

    /**
     * The quotas of the selected entities.
     *
     * @param names one entity name for each type, in their order; the empty one for a default. Types without a name
     *     match all
     */
    Map<ClientQuotaEntity, Map<String, Double>> quotas(List<String> types, List<String> names)
            throws ExecutionException, InterruptedException {
        if (names.size() > types.size()) {
            throw new UsageException("More entity names specified than entity types");
        }
        List<Component> components = new ArrayList<>();
        for (int i = 0; i < types.size(); i++) {
            String type = entityType(types.get(i));
            if (i >= names.size()) {
                components.add(new Component(type, Match.ANY, null));
            } else if (names.get(i).isEmpty()) {
                components.add(new Component(type, Match.DEFAULT, null));
            } else {
                components.add(new Component(type, Match.EXACT, names.get(i)));
            }
        }
        return admin.describeClientQuotas(new ClientQuotaFilter(components, true))
                .get();
    }
}
