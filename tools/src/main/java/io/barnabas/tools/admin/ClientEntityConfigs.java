package io.barnabas.tools.admin;

import static io.barnabas.tools.admin.ConfigCommandOptions.CLIENTS;
import static io.barnabas.tools.admin.ConfigCommandOptions.IPS;
import static io.barnabas.tools.admin.ConfigCommandOptions.USERS;

import io.barnabas.cli.UsageException;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ClientQuotaAlteration;
import io.barnabas.clients.admin.ClientQuotaAlteration.Op;
import io.barnabas.clients.admin.ClientQuotaEntity;
import io.barnabas.clients.admin.UserScramCredentialAlteration;
import io.barnabas.clients.admin.UserScramCredentialAlteration.Deletion;
import io.barnabas.clients.admin.UserScramCredentialAlteration.Upsertion;
import io.barnabas.clients.admin.UserScramCredentials;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.ToolException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** Describes and changes what brokers store for their clients: quotas, and the SCRAM credentials of users. */
final class ClientEntityConfigs {
    private static final Set<String> QUOTAS =
            Set.of("producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate");
    private static final Set<String> IP_QUOTAS = Set.of("connection_creation_rate");

    private final Admin admin;
    private final QuotaDescriber quotas;
    private final List<String> types;
    private final List<String> names;

    /** @param names one entity name for each type, in their order; the empty one for a default */
    ClientEntityConfigs(Admin admin, List<String> types, List<String> names) {
        this.admin = admin;
        this.quotas = new QuotaDescriber(admin);
        this.types = types;
        this.names = names;
    }

    /** Whether this class is for the entity type. */
    static boolean isServed(String type) {
        return type.equals(USERS) || type.equals(CLIENTS) || type.equals(IPS);
    }

    /** Prints the quotas and credentials. Returns false if the credentials of a user could not be read. */
    boolean describe(JsonOption json, PrintStream out, PrintStream err)
            throws ExecutionException, InterruptedException {
        Map<ClientQuotaEntity, Map<String, Double>> found = quotas.quotas(types, names);
        List<UserScramCredentials> users = null;
        try {
            users = credentials();
        } finally {
            // Credentials need another permission than quotas, so a client may get only the quotas.
            json.print(new ClientEntities(found, users), out);
        }
        List<UserScramCredentials> failed =
                users.stream().filter(user -> user.failure() != null).toList();
        if (json.isOn()) {
            failed.forEach(user -> err.println(ClientEntities.failure(user)));
        }
        return failed.isEmpty();
    }

    private List<UserScramCredentials> credentials() throws ExecutionException, InterruptedException {
        // A default entity has no credentials.
        if (!types.equals(List.of(USERS)) || names.contains("")) {
            return List.of();
        }
        return admin.describeUserScramCredentials(names).get().stream()
                .filter(user -> user.failure() == null || user.failure().error() != Errors.RESOURCE_NOT_FOUND)
                .toList();
    }

    void alter(ConfigChanges changes) throws ExecutionException, InterruptedException {
        if (types.equals(List.of(IPS))) {
            List<String> unknown = new ArrayList<>(changes.added().keySet());
            unknown.addAll(changes.deleted());
            unknown.removeIf(IP_QUOTAS::contains);
            if (!unknown.isEmpty()) {
                throw unexpected("connection quota", "added", IPS, unknown);
            }
            alterQuotas(changes);
            return;
        }
        boolean usersOnly = types.equals(List.of(USERS));
        throwIfUnexpected(usersOnly, "added", changes.added().keySet());
        throwIfUnexpected(usersOnly, "deleted", changes.deleted());
        boolean hasCredentials = changes.added().keySet().stream().anyMatch(ClientEntityConfigs::isMechanism)
                || changes.deleted().stream().anyMatch(ClientEntityConfigs::isMechanism);
        boolean hasQuotas = changes.added().keySet().stream().anyMatch(QUOTAS::contains)
                || changes.deleted().stream().anyMatch(QUOTAS::contains);
        if (hasCredentials && names.contains("")) {
            throw new UsageException("The use of --entity-default or --user-defaults is not allowed with User"
                    + " SCRAM Credentials using --bootstrap-server.");
        }
        if (hasCredentials && hasQuotas) {
            throw new UsageException("Cannot alter both quota and SCRAM credential configs simultaneously for"
                    + " 'users' using --bootstrap-server.");
        }
        if (hasCredentials) {
            alterCredentials(names.get(0), changes);
        } else {
            alterQuotas(changes);
        }
    }

    static boolean isMechanism(String name) {
        return ScramMechanism.forName(name).isPresent();
    }

    private static void throwIfUnexpected(boolean usersOnly, String verb, Collection<String> configs) {
        List<String> unknown = new ArrayList<>(configs);
        unknown.removeIf(name -> QUOTAS.contains(name) || usersOnly && isMechanism(name));
        if (!unknown.isEmpty()) {
            throw unexpected(
                    usersOnly ? "quota and SCRAM credential" : "quota", verb, usersOnly ? USERS : CLIENTS, unknown);
        }
    }

    private static UsageException unexpected(String allowed, String verb, String type, List<String> names) {
        return HiddenArguments.mistake("Only " + allowed + " configs can be " + verb + " for '" + type
                + "' using --bootstrap-server. Leave out " + String.join(", ", names));
    }

    private void alterQuotas(ConfigChanges changes) throws ExecutionException, InterruptedException {
        Map<String, String> entries = new HashMap<>();
        for (int i = 0; i < types.size(); i++) {
            entries.put(QuotaDescriber.entityType(types.get(i)), names.get(i).isEmpty() ? null : names.get(i));
        }
        ClientQuotaEntity entity = new ClientQuotaEntity(entries);
        Map<String, Double> present = quotas.quotas(types, names).getOrDefault(entity, Map.of());
        List<String> missing = new ArrayList<>(changes.deleted());
        missing.removeIf(present::containsKey);
        if (!missing.isEmpty()) {
            throw ToolException.invalidConfiguration("Invalid config(s): " + String.join(",", missing));
        }
        List<Op> ops = new ArrayList<>();
        changes.added().forEach((name, value) -> ops.add(new Op(name, number(name, value))));
        changes.deleted().forEach(name -> ops.add(new Op(name, null)));
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, ops)), false)
                .get(entity)
                .get();
    }

    private static Double number(String name, String value) {
        try {
            return Double.valueOf(value);
        } catch (NumberFormatException e) {
            throw HiddenArguments.mistake("Cannot parse quota configuration value for " + name + ": " + value);
        }
    }

    private void alterCredentials(String user, ConfigChanges changes) throws ExecutionException, InterruptedException {
        List<UserScramCredentialAlteration> alterations = new ArrayList<>();
        for (String name : changes.deleted()) {
            alterations.add(new Deletion(user, ScramMechanism.forName(name).orElseThrow()));
        }
        changes.added().forEach((name, value) -> {
            ScramMechanism mechanism = ScramMechanism.forName(name).orElseThrow();
            ScramCredentialText credential = ScramCredentialText.parse(mechanism, name, value);
            alterations.add(new Upsertion(user, mechanism, credential.iterations(), credential.password()));
        });
        admin.alterUserScramCredentials(alterations).get(user).get();
    }
}
