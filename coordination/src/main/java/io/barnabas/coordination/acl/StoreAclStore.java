package io.barnabas.coordination.acl;

import static java.util.Objects.requireNonNull;

import io.barnabas.acl.Acls;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.AclStore;
import io.barnabas.coordination.store.ChangeFollower;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.NotificationFolder;
import io.barnabas.coordination.znode.AclChangeZNode;
import io.barnabas.coordination.znode.AclZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ACLs in {@code /kafka-acl} in the store. Reads and changes of this broker run one after the other, so that none is outdated.
 */
public final class StoreAclStore implements AclStore {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.security.authorizer.AclAuthorizer");
    /** The most change requests that may wait while the store does not respond. */
    private static final int MAX_WAITING = 1_000;

    private final ScheduledExecutorService timer;
    private final AclReader reader;
    private final AclWriter writer;
    private final int changeTimeoutMs;
    private final ChangeFollower follower;
    private final AtomicInteger waiting = new AtomicInteger();

    private volatile Acls acls = Acls.EMPTY;

    /** Creates a store whose metrics are not published. */
    public StoreAclStore(MetadataStore store, Time time, ScheduledExecutorService timer, int changeTimeoutMs) {
        this(store, time, timer, new Metrics(), changeTimeoutMs);
    }

    /**
     * Creates a store that has no ACLs until it is started.
     *
     * @param changeTimeoutMs how long a change may wait for the store
     */
    public StoreAclStore(
            MetadataStore store, Time time, ScheduledExecutorService timer, Metrics metrics, int changeTimeoutMs) {
        this.timer = timer;
        this.reader = new AclReader(store);
        this.writer = new AclWriter(store);
        this.changeTimeoutMs = changeTimeoutMs;
        List<NotificationFolder> folders =
                List.of(folder(store, time, PatternType.LITERAL), folder(store, time, PatternType.PREFIXED));
        this.follower = new ChangeFollower(
                store, time, timer, metrics, new ChangeFollower.State("acls", AclZNode.folders(), folders, this::load));
    }

    private NotificationFolder folder(MetadataStore store, Time time, PatternType patternType) {
        return new NotificationFolder(
                store,
                time,
                AclChangeZNode.folder(patternType),
                AclChangeZNode.NAME_PREFIX,
                (name, data) -> onChange(AclChangeZNode.decode(patternType, data)));
    }

    @Override
    public CompletableFuture<Void> start() {
        return follower.start(this::load);
    }

    private CompletableFuture<Void> load() {
        return reader.readAll().thenAccept(all -> acls = Acls.EMPTY.with(all));
    }

    private CompletableFuture<Void> onChange(ResourcePattern pattern) {
        LOG.info("Processing Acl change notification for {}", pattern);
        return refresh(List.of(pattern));
    }

    private CompletableFuture<Void> refresh(Collection<ResourcePattern> patterns) {
        return reader.read(patterns).thenAccept(changed -> acls = acls.with(changed));
    }

    @Override
    public Acls acls() {
        return acls;
    }

    @Override
    public List<CompletableFuture<Void>> create(List<AclBinding> bindings) {
        Map<ResourcePattern, Set<AccessControlEntry>> added = new LinkedHashMap<>();
        for (AclBinding binding : bindings) {
            if (AclRules.fault(binding) == null) {
                added.computeIfAbsent(binding.pattern(), pattern -> new LinkedHashSet<>())
                        .add(binding.entry());
            }
        }
        Map<ResourcePattern, UnaryOperator<Set<AccessControlEntry>>> changes = new LinkedHashMap<>();
        added.forEach((pattern, entries) -> changes.put(pattern, before -> {
            Set<AccessControlEntry> after = new LinkedHashSet<>(before);
            after.addAll(entries);
            return after;
        }));
        Map<ResourcePattern, CompletableFuture<Void>> outcomes = change(changes);
        List<CompletableFuture<Void>> results = new ArrayList<>();
        for (AclBinding binding : bindings) {
            ApiException fault = AclRules.fault(binding);
            results.add(fault == null ? outcomes.get(binding.pattern()) : CompletableFuture.failedFuture(fault));
        }
        return results;
    }

    @Override
    public CompletableFuture<List<Deletion>> delete(List<AclBindingFilter> filters) {
        Set<ResourcePattern> patterns = new LinkedHashSet<>();
        for (AclBindingFilter filter : filters) {
            acls.matching(filter).forEach(binding -> patterns.add(binding.pattern()));
            // This broker may not know yet what another one has created.
            Optional.ofNullable(filter.pattern().onlyPattern()).ifPresent(patterns::add);
        }
        Map<AclBinding, Integer> deleted = new ConcurrentHashMap<>();
        Map<ResourcePattern, UnaryOperator<Set<AccessControlEntry>>> changes = new LinkedHashMap<>();
        patterns.forEach(pattern -> changes.put(pattern, before -> {
            Set<AccessControlEntry> after = new LinkedHashSet<>(before);
            after.removeIf(entry -> {
                AclBinding binding = new AclBinding(pattern, entry);
                int filter = firstMatch(filters, binding);
                if (filter < filters.size()) {
                    deleted.put(binding, filter);
                }
                return filter < filters.size();
            });
            return after;
        }));
        Map<ResourcePattern, CompletableFuture<Void>> outcomes = change(changes);
        return Futures.all(outcomes.values()).handle((nothing, thrown) -> deletions(deleted, outcomes));
    }

    private static int firstMatch(List<AclBindingFilter> filters, AclBinding binding) {
        int index = 0;
        while (index < filters.size() && !filters.get(index).matches(binding)) {
            index++;
        }
        return index;
    }

    /**
     * Returns the result for each ACL that a filter selected.
     *
     * @throws ApiException if a pattern failed before its ACLs were known
     */
    private static List<Deletion> deletions(
            Map<AclBinding, Integer> deleted, Map<ResourcePattern, CompletableFuture<Void>> outcomes) {
        Map<ResourcePattern, ApiException> failures = new HashMap<>();
        outcomes.forEach((pattern, outcome) -> outcome.exceptionally(thrown -> {
            failures.put(pattern, (ApiException) Futures.cause(thrown));
            return null;
        }));
        List<Deletion> deletions = new ArrayList<>();
        Set<ResourcePattern> known = new HashSet<>();
        deleted.forEach((binding, filter) -> {
            known.add(binding.pattern());
            deletions.add(new Deletion(filter, binding, Optional.ofNullable(failures.get(binding.pattern()))));
        });
        failures.forEach((pattern, failure) -> {
            if (!known.contains(pattern)) {
                throw failure;
            }
        });
        return deletions;
    }

    /** Changes patterns in one task. The outcomes are there when {@link #acls} has the changes. */
    private Map<ResourcePattern, CompletableFuture<Void>> change(
            Map<ResourcePattern, UnaryOperator<Set<AccessControlEntry>>> changes) {
        Map<ResourcePattern, CompletableFuture<Void>> outcomes = new LinkedHashMap<>();
        changes.keySet().forEach(pattern -> outcomes.put(pattern, new CompletableFuture<>()));
        if (waiting.incrementAndGet() > MAX_WAITING) {
            waiting.decrementAndGet();
            refuse(outcomes.values());
            return outcomes;
        }
        Future<?> limit = timer.schedule(() -> refuse(outcomes.values()), changeTimeoutMs, TimeUnit.MILLISECONDS);
        follower.enqueue(() -> {
            waiting.decrementAndGet();
            Map<ResourcePattern, CompletableFuture<Void>> writes = new LinkedHashMap<>();
            changes.forEach((pattern, change) ->
                    writes.put(pattern, writer.update(pattern, change, requireNonNull(outcomes.get(pattern))::isDone)));
            return Futures.all(writes.values())
                    .handle((nothing, thrown) -> refresh(changes.keySet()))
                    .thenCompose(refreshed -> refreshed)
                    .whenComplete((nothing, thrown) -> {
                        limit.cancel(false);
                        writes.forEach((pattern, write) -> write.whenComplete((done, failure) ->
                                settle(requireNonNull(outcomes.get(pattern)), failure == null ? thrown : failure)));
                    });
        });
        return outcomes;
    }

    private static void refuse(Collection<CompletableFuture<Void>> outcomes) {
        ApiException failure = new ApiException(
                Errors.REQUEST_TIMED_OUT, "ZooKeeper does not answer the broker, so ACLs cannot be changed now.");
        outcomes.forEach(outcome -> outcome.completeExceptionally(failure));
    }

    private static void settle(CompletableFuture<Void> outcome, Throwable thrown) {
        if (thrown == null) {
            outcome.complete(null);
            return;
        }
        Throwable cause = Futures.cause(thrown);
        LOG.error("Could not change ACLs", cause);
        outcome.completeExceptionally(
                cause instanceof ApiException
                        ? cause
                        : new ApiException(Errors.UNKNOWN_SERVER_ERROR, cause.getMessage(), cause));
    }
}
