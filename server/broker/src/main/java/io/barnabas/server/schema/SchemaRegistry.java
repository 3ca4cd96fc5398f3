package io.barnabas.server.schema;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.GuardedScheduler;
import io.barnabas.common.record.SchemaId;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.SchemaRegistryConfig;
import io.barnabas.storage.validation.SchemaIds;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the schema ids that exist, and looks the others up in a schema registry. An id that does not exist is not remembered, because it
 * may be registered at any time.
 */
public final class SchemaRegistry implements SchemaIds {
    /** The maximum number of cached ids. Ids and GUIDs are small, and a registry has some thousands. */
    private static final int MAX_KNOWN = 100_000;

    private static final int MAX_LOOKUPS = 1_000;
    private static final int THREADS = 2;
    private static final long THREAD_IDLE_S = 10;

    private static final Logger LOG = LoggerFactory.getLogger(SchemaRegistry.class);

    /**
     * The time limits of lookups, in milliseconds.
     *
     * @param limit the time after which a lookup counts as failed
     * @param secondLook the pause before an unknown id is looked up again. Registries behind a load balancer learn of new schemas one after
     *     the other
     */
    record Times(long limit, long secondLook) {
        static final Times DEFAULT = new Times(5_000, 100);
    }

    private final RegistryServers servers;
    private final Times times;
    private final ScheduledThreadPoolExecutor threads;
    private final Set<SchemaId> known = ConcurrentHashMap.newKeySet();

    @GuardedBy("this")
    private final Map<SchemaId, Lookup> lookups = new HashMap<>();
    /** Whether the last lookup has failed. Then only one request at a time is sent, to check whether the registry is back. */
    @GuardedBy("this")
    private boolean failing;

    /** A lookup on its way to the registry. */
    private static final class Lookup {
        private final CompletableFuture<Result> result;
        /** The result for callers that came after the request was sent. The schema may have been registered since. */
        private CompletableFuture<Result> next;

        Lookup(CompletableFuture<Result> result) {
            this.result = result;
        }
    }

    SchemaRegistry(RegistryServers servers, Times times) {
        this.servers = servers;
        this.times = times;
        this.threads = new GuardedScheduler("schema-registry-lookup", THREADS);
        threads.setKeepAliveTime(THREAD_IDLE_S, TimeUnit.SECONDS);
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * The registry in the settings of the broker.
     *
     * @throws io.barnabas.common.config.ConfigException if a setting is invalid
     */
    public static SchemaIds of(KafkaConfig config) {
        SchemaRegistryConfig registry = SchemaRegistryConfig.of(config);
        return registry.servers().isEmpty()
                ? UNAVAILABLE
                : new SchemaRegistry(new RegistryServers(registry), Times.DEFAULT);
    }

    @Override
    public boolean isKnown(SchemaId id) {
        return known.contains(id);
    }

    @Override
    public synchronized CompletableFuture<Result> query(SchemaId id) {
        Lookup question = lookups.get(id);
        if (question != null) {
            if (question.next == null) {
                question.next = newResult();
            }
            return question.next;
        }
        if (lookups.size() >= (failing ? 1 : MAX_LOOKUPS)) {
            return CompletableFuture.completedFuture(Result.NONE);
        }
        return send(id, newResult());
    }

    private CompletableFuture<Result> newResult() {
        return new CompletableFuture<Result>().completeOnTimeout(Result.NONE, times.limit(), TimeUnit.MILLISECONDS);
    }

    @GuardedBy("this")
    private CompletableFuture<Result> send(SchemaId id, CompletableFuture<Result> result) {
        lookups.put(id, new Lookup(result));
        threads.execute(() -> lookUp(id, true));
        return result;
    }

    private void lookUp(SchemaId id, boolean isFirstLook) {
        if (isTooLate(id)) {
            onResult(id, Result.NONE);
            return;
        }
        Result result;
        try {
            result = exists(id) ? Result.EXISTS : Result.UNKNOWN;
            noteFailing(false, null);
        } catch (IOException | RuntimeException | Error e) {
            result = Result.NONE;
            noteFailing(true, e instanceof IOException failure ? failure : Failures.triage(e));
        }
        if (result == Result.UNKNOWN && isFirstLook) {
            threads.schedule(() -> lookUp(id, false), times.secondLook(), TimeUnit.MILLISECONDS);
        } else {
            onResult(id, result);
        }
    }

    /**
     * Asks without the subject first, so that one answer serves all topics whose schemas are in the default context.
     */
    private boolean exists(SchemaId id) throws IOException {
        for (SchemaId question : new LinkedHashSet<>(List.of(id.in(null), id))) {
            if (servers.exists(question)) {
                remember(question);
                return true;
            }
        }
        return false;
    }

    /** Whether no caller waits for the answer any more, because earlier lookups in the registry took too long. */
    private synchronized boolean isTooLate(SchemaId id) {
        Lookup question = lookups.get(id);
        return question.result.isDone() && (question.next == null || question.next.isDone());
    }

    private void onResult(SchemaId id, Result result) {
        Lookup question;
        synchronized (this) {
            question = lookups.remove(id);
            if (question.next != null && result == Result.UNKNOWN) {
                send(id, question.next);
                question.next = null;
            }
        }
        question.result.complete(result);
        if (question.next != null) {
            question.next.complete(result);
        }
    }

    private void remember(SchemaId id) {
        if (known.size() >= MAX_KNOWN) {
            known.clear();
        }
        known.add(id);
    }

    private synchronized void noteFailing(boolean isFailing, Exception cause) {
        if (isFailing && !failing) {
            LOG.warn(
                    "The schema registry does not answer. Producers retry if their topic demands schema ids that this"
                            + " broker does not know yet: {}",
                    cause.toString());
        } else if (failing && !isFailing) {
            LOG.info("The schema registry answers again");
        }
        failing = isFailing;
    }
}
