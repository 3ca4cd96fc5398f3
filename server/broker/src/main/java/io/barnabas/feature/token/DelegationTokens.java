package io.barnabas.feature.token;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.config.Password;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.coordination.DelegationTokenStore;
import io.barnabas.metadata.DelegationToken;
import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.mechanism.ScramServer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, renews and expires the delegation tokens of the cluster, and finds them for logins. Every broker can do that.
 * Failures are {@link ApiException}s.
 */
public final class DelegationTokens {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.DelegationTokenManagerZk");

    /** The most memory for the tokens of one owner. Every broker keeps all tokens, and users need no permission for their own. */
    static final long MAX_BYTES_PER_OWNER = maxBytesPerOwner(HeapBudget.sharedBytes());

    private static final int TOKEN_BYTES = 512;
    private static final int RENEWER_BYTES = 48;

    /**
     * The settings of delegation tokens. Times are in milliseconds.
     *
     * @param secretKey delegation.token.secret.key
     * @param maxLifetimeMs delegation.token.max.lifetime.ms
     * @param expiryTimeMs delegation.token.expiry.time.ms
     * @param expiryCheckIntervalMs delegation.token.expiry.check.interval.ms
     * @param storeTimeoutMs how long a change may wait for ZooKeeper
     */
    public record Settings(
            Password secretKey,
            long maxLifetimeMs,
            long expiryTimeMs,
            long expiryCheckIntervalMs,
            long storeTimeoutMs) {
        /** Reads the settings. The result is empty if the broker has no key, which disables delegation tokens. */
        public static Optional<Settings> of(KafkaConfig config) {
            return Optional.ofNullable(config.get(SecurityConfigs.DELEGATION_TOKEN_SECRET_KEY))
                    .or(() -> Optional.ofNullable(config.get(SecurityConfigs.DELEGATION_TOKEN_MASTER_KEY)))
                    .filter(key -> !key.value().isEmpty())
                    .map(key -> new Settings(
                            key,
                            config.get(SecurityConfigs.DELEGATION_TOKEN_MAX_LIFETIME_MS),
                            config.get(SecurityConfigs.DELEGATION_TOKEN_EXPIRY_TIME_MS),
                            config.get(SecurityConfigs.DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS),
                            config.zooKeeper().sessionTimeoutMs()));
        }
    }

    private final Settings settings;
    private final DelegationTokenStore store;
    private final Time time;
    private final Supplier<Uuid> uuids;
    private final ScheduledExecutorService timers;
    private final TokenCache cache;
    private final Set<DelegationToken> beingCreated = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private CompletableFuture<Void> deletions = CompletableFuture.completedFuture(null);

    /**
     * Creates the service without loading the tokens.
     *
     * @param timers runs the time-outs and the periodic check; nothing blocks it
     */
    public DelegationTokens(
            Settings settings,
            DelegationTokenStore store,
            Time time,
            Supplier<Uuid> uuids,
            ScheduledExecutorService timers) {
        this.settings = settings;
        this.store = store;
        this.time = time;
        this.uuids = uuids;
        this.timers = timers;
        this.cache = new TokenCache(new TokenKey(settings.secretKey()));
    }

    /**
     * Loads the tokens and follows their changes. Call once.
     *
     * @param isController whether this broker is the controller, which deletes expired tokens
     */
    public void start(BooleanSupplier isController) {
        store.follow(cache).thenRun(() -> {
            LOG.info(
                    "Loading the token cache. Total token count: {}",
                    cache.all().size());
            loaded.complete(null);
        });
        long intervalMs = settings.expiryCheckIntervalMs();
        timers.scheduleWithFixedDelay(() -> deleteExpired(isController), intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }

    /** Completes when all tokens are known. Before that, a valid token would be refused. */
    public CompletableFuture<Void> loaded() {
        return loaded;
    }

    /**
     * Creates a token. The future fails with POLICY_VIOLATION if the owner's tokens would take too much memory, and with REQUEST_TIMED_OUT
     * if ZooKeeper does not respond in time.
     *
     * @param maxLifetimeMs the time after which the token cannot be renewed; 0 or less for the longest time that is
     *     allowed
     */
    public CompletableFuture<SignedToken> create(
            KafkaPrincipal owner, KafkaPrincipal requester, List<KafkaPrincipal> renewers, long maxLifetimeMs) {
        long nowMs = time.milliseconds();
        long lifetimeMs =
                maxLifetimeMs <= 0 ? settings.maxLifetimeMs() : Math.min(maxLifetimeMs, settings.maxLifetimeMs());
        long maxMs = later(nowMs, lifetimeMs);
        DelegationToken token = new DelegationToken(
                uuids.get().toString(),
                owner.toString(),
                requester.toString(),
                renewers.stream().map(KafkaPrincipal::toString).toList(),
                nowMs,
                Math.min(maxMs, later(nowMs, settings.expiryTimeMs())),
                maxMs);
        beingCreated.add(token);
        return store(token).whenComplete((created, failure) -> beingCreated.remove(token));
    }

    private CompletableFuture<SignedToken> store(DelegationToken token) {
        long bytes = Stream.concat(beingCreated.stream(), cache.all().stream().map(SignedToken::token))
                .filter(each -> each.owner().equals(token.owner()))
                .mapToLong(DelegationTokens::bytesOf)
                .sum();
        if (bytes > MAX_BYTES_PER_OWNER) {
            LOG.warn(
                    "Refusing a delegation token for {}, whose tokens would exceed {} bytes",
                    token.owner(),
                    MAX_BYTES_PER_OWNER);
            return CompletableFuture.failedFuture(new ApiException(Errors.POLICY_VIOLATION));
        }
        return alter(token.id(), none -> Optional.of(token)).thenApply(created -> {
            LOG.info("Created a delegation token: {} for owner: {}", token.id(), token.owner());
            return cache.get(token.id());
        });
    }

    static long maxBytesPerOwner(long sharedHeapBytes) {
        return Math.max(4 << 20, sharedHeapBytes / 128);
    }

    /** An estimate of the memory that a token takes. */
    private static long bytesOf(DelegationToken token) {
        return TOKEN_BYTES
                + token.renewers().stream()
                        .mapToLong(name -> RENEWER_BYTES + (long) Character.BYTES * name.length())
                        .sum();
    }

    /**
     * Extends the time until a token expires, up to its longest lifetime. The future fails with DELEGATION_TOKEN_NOT_FOUND,
     * DELEGATION_TOKEN_OWNER_MISMATCH, DELEGATION_TOKEN_EXPIRED or REQUEST_TIMED_OUT.
     *
     * @param principal must be the owner or a renewer
     * @param periodMs the time from now until it expires; negative for delegation.token.expiry.time.ms
     * @return the new expiry time in milliseconds since 1970
     */
    public CompletableFuture<Long> renew(KafkaPrincipal principal, byte[] hmac, long periodMs) {
        return setExpiry(principal, hmac, periodMs < 0 ? settings.expiryTimeMs() : periodMs)
                .thenApply(token -> {
                    LOG.info("Delegation token renewed for token: {} for owner: {}", token.id(), token.owner());
                    return token.expiresMs();
                });
    }

    /**
     * Sets the time until a token expires. The future fails with DELEGATION_TOKEN_NOT_FOUND, DELEGATION_TOKEN_OWNER_MISMATCH,
     * REQUEST_TIMED_OUT or, unless it deletes the token, DELEGATION_TOKEN_EXPIRED.
     *
     * @param principal must be the owner or a renewer
     * @param periodMs the time from now until it expires; negative deletes the token at once
     * @return the new expiry time in milliseconds since 1970
     */
    public CompletableFuture<Long> expire(KafkaPrincipal principal, byte[] hmac, long periodMs) {
        if (periodMs >= 0) {
            return setExpiry(principal, hmac, periodMs).thenApply(token -> {
                LOG.info("Updated expiry time for token: {} for owner: {}", token.id(), token.owner());
                return token.expiresMs();
            });
        }
        SignedToken known = cache.find(hmac);
        return alterOwn(principal, known, token -> Optional.empty()).thenApply(none -> {
            LOG.info(
                    "Token expired for token: {} for owner: {}",
                    known.token().id(),
                    known.token().owner());
            return time.milliseconds();
        });
    }

    private CompletableFuture<DelegationToken> setExpiry(KafkaPrincipal principal, byte[] hmac, long periodMs) {
        return alterOwn(principal, cache.find(hmac), token -> {
                    long nowMs = time.milliseconds();
                    if (token.isExpiredAt(nowMs)) {
                        throw new ApiException(Errors.DELEGATION_TOKEN_EXPIRED);
                    }
                    return Optional.of(token.withExpiresMs(Math.min(token.maxMs(), later(nowMs, periodMs))));
                })
                .thenApply(Optional::orElseThrow);
    }

    /**
     * Changes a token that the principal owns or may renew.
     *
     * @param known the token as this broker knows it; null if it does not
     */
    private CompletableFuture<Optional<DelegationToken>> alterOwn(
            KafkaPrincipal principal, SignedToken known, Function<DelegationToken, Optional<DelegationToken>> change) {
        if (known == null) {
            return CompletableFuture.failedFuture(new ApiException(Errors.DELEGATION_TOKEN_NOT_FOUND));
        }
        return alter(known.token().id(), stored -> {
            DelegationToken token = stored.orElseThrow(() -> new ApiException(Errors.DELEGATION_TOKEN_NOT_FOUND));
            String name = principal.toString();
            if (!token.owner().equals(name) && !token.renewers().contains(name)) {
                throw new ApiException(Errors.DELEGATION_TOKEN_OWNER_MISMATCH);
            }
            return change.apply(token);
        });
    }

    private CompletableFuture<Optional<DelegationToken>> alter(
            String id, UnaryOperator<Optional<DelegationToken>> change) {
        CompletableFuture<Optional<DelegationToken>> altered = store.alter(id, change)
                .thenApply(token -> {
                    // This broker's clients can use the new state before the notification arrives.
                    cache.onChange(id, token);
                    return token;
                });
        Future<?> timeout =
                timers.schedule(() -> endWithoutResponse(altered), settings.storeTimeoutMs(), TimeUnit.MILLISECONDS);
        return altered.whenComplete((token, failure) -> timeout.cancel(false));
    }

    private void endWithoutResponse(CompletableFuture<?> change) {
        change.completeExceptionally(new ApiException(
                Errors.REQUEST_TIMED_OUT, "ZooKeeper did not answer within " + settings.storeTimeoutMs() + " ms"));
    }

    /** Adds a period to a time without overflow. */
    private static long later(long nowMs, long periodMs) {
        return periodMs > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + periodMs;
    }

    /** All tokens of the cluster, including expired ones that are not deleted yet. */
    public Collection<SignedToken> all() {
        return cache.all();
    }

    /**
     * Finds a token for a login with SCRAM. The password is the HMAC in base64. The first login with a token computes the
     * credential, which takes some milliseconds.
     *
     * @return the credential, the name of the owner and the expiry time; null if the token is unknown or expired
     */
    public ScramServer.Account find(String tokenId, ScramMechanism mechanism) {
        SignedToken found = cache.get(tokenId);
        if (found == null || found.token().isExpiredAt(time.milliseconds())) {
            return null;
        }
        return new ScramServer.Account(
                found.credential(mechanism),
                KafkaPrincipal.parse(found.token().owner()).name(),
                found.token().expiresMs());
    }

    /**
     * Deletes the expired tokens if this broker is the controller. It deletes one after the other, so that many of them do not fill the
     * queue of the ZooKeeper client.
     */
    void deleteExpired(BooleanSupplier isController) {
        if (!isController.getAsBoolean() || !deletions.isDone()) {
            return;
        }
        long nowMs = time.expiryTimeMs();
        for (SignedToken each : cache.all()) {
            if (each.token().isExpiredAt(nowMs)) {
                deletions = deletions.thenCompose(nothing -> delete(each.token()));
            }
        }
    }

    private CompletableFuture<Void> delete(DelegationToken token) {
        // Another broker may have renewed it a moment ago.
        return alter(token.id(), stored -> stored.filter(current -> !current.isExpiredAt(time.milliseconds())))
                .handle((left, failure) -> {
                    if (failure != null) {
                        LOG.warn(
                                "Could not delete the expired delegation token {}. The next check tries again",
                                token.id(),
                                failure);
                    } else if (left.isEmpty()) {
                        LOG.info("Delegation token expired for token: {} for owner: {}", token.id(), token.owner());
                    }
                    return null;
                });
    }
}
