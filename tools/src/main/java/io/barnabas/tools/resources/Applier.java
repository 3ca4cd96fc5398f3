package io.barnabas.tools.resources;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.AlterConfigsOptions;
import io.barnabas.clients.admin.ClientQuotaAlteration;
import io.barnabas.clients.admin.ClientQuotaEntity;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.CreatePartitionsOptions;
import io.barnabas.clients.admin.CreateTopicsOptions;
import io.barnabas.clients.admin.NewPartitions;
import io.barnabas.clients.admin.UserScramCredentialAlteration;
import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.config.Password;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.tools.Tool;
import io.barnabas.tools.resources.Change.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends the planned changes to the cluster, and notes in each change what has become of it. */
final class Applier {
    private enum Mode {
        /** Lets the brokers check the changes. A missing permission is no obstacle, so that a user who may only read can compare. */
        PREVIEW,
        /** Lets the brokers check the changes and the permissions. */
        VALIDATE,
        APPLY
    }

    private final Admin admin;
    private final Plan plan;
    private final Mode mode;
    private boolean hasFailed;

    private Applier(Admin admin, Plan plan, Mode mode) {
        this.admin = admin;
        this.plan = plan;
        this.mode = mode;
    }

    /** Changes nothing in the cluster. A change that the brokers would reject becomes REFUSED. */
    static void validate(Admin admin, Plan plan, boolean needsPermissions)
            throws ExecutionException, InterruptedException {
        new Applier(admin, plan, needsPermissions ? Mode.VALIDATE : Mode.PREVIEW).sendTopicsAndQuotas();
        // The requests for ACLs and passwords cannot be validated, but their permission can.
        List<Change<?>> unchecked = Stream.<List<? extends Change<?>>>of(
                        plan.addedAcls, plan.removedAcls, plan.passwords)
                .<Change<?>>flatMap(List::stream)
                .filter(change -> change.state == State.PLANNED)
                .toList();
        if (needsPermissions
                && !unchecked.isEmpty()
                && !admin.describeClusterOperations().get().contains(AclOperation.ALTER)) {
            unchecked.forEach(change -> change.stop(State.REFUSED, missingPermission(change)));
        }
    }

    /**
     * Makes the changes, and stops after the first request in which one has failed. Topics and quotas come before the ACLs, which may take
     * the permissions for them from this command. Passwords come last, so that no new user logs in before its limits apply, and so that a
     * new password of this command's own user does not stop it.
     *
     * @param passwords by principal
     */
    static void apply(Admin admin, Plan plan, Map<String, Password> passwords) throws InterruptedException {
        Applier applier = new Applier(admin, plan, Mode.APPLY);
        applier.sendTopicsAndQuotas();
        applier.sendAcls();
        applier.send(
                plan.passwords,
                change -> change.value.name(),
                changes -> Batches.ENTITY,
                batch -> admin.alterUserScramCredentials(each(
                        batch,
                        (user, changes) -> new UserScramCredentialAlteration.Upsertion(
                                user,
                                ScramMechanism.SCRAM_SHA_512,
                                ScramMechanism.MIN_ITERATIONS,
                                passwords.get(changes.get(0).subject)))));
    }

    private void sendTopicsAndQuotas() throws InterruptedException {
        boolean validateOnly = mode != Mode.APPLY;
        send(
                plan.creations,
                change -> change.subject,
                changes -> Batches.ofPartitions(changes.get(0).value.partitions()),
                batch -> admin.createTopics(
                        each(batch, (topic, changes) -> changes.get(0).value), new CreateTopicsOptions(validateOnly)));
        // The settings of a topic go together, because some are valid only with another one.
        send(
                plan.settings,
                change -> new ConfigResource(ConfigResource.Type.TOPIC, change.subject),
                changes -> Batches.ENTITY,
                batch -> admin.incrementalAlterConfigs(
                        byKey(batch, Applier::values), AlterConfigsOptions.DEFAULT.validateOnly(validateOnly)));
        send(
                plan.partitions,
                change -> change.subject,
                changes -> Batches.ofPartitions(changes.get(0).value),
                batch -> admin.createPartitions(
                        byKey(batch, changes -> NewPartitions.increaseTo(changes.get(0).value)),
                        new CreatePartitionsOptions(validateOnly)));
        send(
                plan.quotas,
                change -> new ClientQuotaEntity(
                        Map.of(ClientQuotaEntity.USER, change.subject.substring(Resources.USER_PREFIX.length()))),
                changes -> Batches.ENTITY,
                batch -> admin.alterClientQuotas(
                        each(batch, (user, changes) -> new ClientQuotaAlteration(user, values(changes))),
                        validateOnly));
    }

    /**
     * All additions come before the first removal, so that a user who has access before and afterwards also has it in between. The ACLs of
     * a resource are added in one request, because its first ACL locks out all whom it does not name. Denials are added first and removed
     * last, so that nobody gets access in between.
     */
    private void sendAcls() throws InterruptedException {
        List<Change<AclBinding>> denialsFirst = new ArrayList<>(plan.addedAcls);
        denialsFirst.sort(Comparator.comparing(change -> !AclRules.isDenial(change.value)));
        Map<ResourcePattern, List<Change<AclBinding>>> additions =
                planned(denialsFirst, change -> change.value.pattern());
        for (List<List<Change<AclBinding>>> batch : Batches.of(additions.values(), List::size)) {
            if (!hasFailed) {
                Map<AclBinding, List<Change<AclBinding>>> byAcl =
                        planned(batch.stream().flatMap(List::stream).toList(), change -> change.value);
                await(byAcl, admin.createAcls(byAcl.keySet()));
            }
        }
        for (boolean denials : List.of(false, true)) {
            send(
                    plan.removedAcls.stream()
                            .filter(change -> AclRules.isDenial(change.value) == denials)
                            .toList(),
                    change -> new AclBindingFilter(
                            ResourcePatternFilter.of(change.value.pattern()),
                            AccessControlEntryFilter.of(change.value.entry())),
                    changes -> Batches.ENTITY,
                    batch -> admin.deleteAcls(batch.keySet()));
        }
    }

    /**
     * Sends changes in as few requests as possible.
     *
     * @param key the key of a change's result in the response
     * @param weight the weight of the changes with one key, for {@link Batches}
     */
    private <K, T> void send(
            List<Change<T>> changes,
            Function<Change<T>, K> key,
            ToIntFunction<List<Change<T>>> weight,
            Function<Map<K, List<Change<T>>>, Map<K, ? extends CompletableFuture<?>>> request)
            throws InterruptedException {
        for (List<List<Change<T>>> batch : Batches.of(planned(changes, key).values(), weight)) {
            if (!hasFailed) {
                Map<K, List<Change<T>>> asked =
                        planned(batch.stream().flatMap(List::stream).toList(), key);
                await(asked, request.apply(asked));
            }
        }
    }

    private <K, T> void await(Map<K, List<Change<T>>> asked, Map<K, ? extends CompletableFuture<?>> results)
            throws InterruptedException {
        for (Map.Entry<K, List<Change<T>>> each : asked.entrySet()) {
            try {
                results.get(each.getKey()).get();
                if (mode == Mode.APPLY) {
                    each.getValue().forEach(change -> change.state = State.APPLIED);
                }
            } catch (ExecutionException e) {
                hasFailed = mode == Mode.APPLY;
                if (mode != Mode.PREVIEW || !ClusterState.isForbidden(e)) {
                    each.getValue()
                            .forEach(
                                    change -> change.stop(hasFailed ? State.FAILED : State.REFUSED, reason(change, e)));
                }
            }
        }
    }

    private static String reason(Change<?> change, ExecutionException failure) {
        if (failure.getCause() instanceof ApiException api && api.error() == Errors.TOPIC_ALREADY_EXISTS) {
            // The controller knows the topic, but the broker that was asked does not.
            return "The topic is just being created or deleted. Run the command again in a moment.";
        }
        return ClusterState.isForbidden(failure)
                ? missingPermission(change)
                : Objects.toString(failure.getCause().getMessage(), Tool.kafkaName(failure.getCause()));
    }

    private static String missingPermission(Change<?> change) {
        return switch (change.action) {
            case CREATE_TOPIC -> "This user needs Create on the topic or on the cluster.";
            case SET_CONFIG -> "This user needs AlterConfigs on the topic.";
            case SET_PARTITIONS, SET_REPLICAS -> "This user needs Alter on the topic.";
            case SET_QUOTA -> "This user needs AlterConfigs on the cluster.";
            case ADD_ACL, REMOVE_ACL, SET_PASSWORD -> "This user needs Alter on the cluster.";
        };
    }

    private static <K, T> Map<K, List<Change<T>>> planned(List<Change<T>> changes, Function<Change<T>, K> key) {
        return changes.stream()
                .filter(change -> change.state == State.PLANNED)
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static <K, V, R> List<R> each(Map<K, V> batch, BiFunction<K, V, R> item) {
        return batch.entrySet().stream()
                .map(entry -> item.apply(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static <K, V, R> Map<K, R> byKey(Map<K, V> batch, Function<V, R> item) {
        return batch.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> item.apply(entry.getValue())));
    }

    private static <T> List<T> values(List<Change<T>> changes) {
        return changes.stream().map(change -> change.value).toList();
    }
}
