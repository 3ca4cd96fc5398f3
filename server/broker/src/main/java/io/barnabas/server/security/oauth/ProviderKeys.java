package io.barnabas.server.security.oauth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.config.UrlSecrets;
import java.io.IOException;
import java.security.Key;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;
import org.jose4j.http.Get;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys of an identity provider. They are fetched when they are old or a token names an unknown one. Any client
 * can cause that, and all logins share a few threads. So a fetch has its own thread, and logins wait only during its first
 * seconds. Thread-safe.
 */
final class ProviderKeys implements VerificationKeyResolver {
    /** The longest wait for a fetch. It is counted from the start of the fetch, for all logins together. */
    static final long MAX_WAIT_MS = 5_000;
    /** The shortest time between two fetches. */
    static final long MIN_FETCH_INTERVAL_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(ProviderKeys.class);
    private static final VerificationKeyResolver NO_KEYS = new JwksVerificationKeyResolver(List.of());

    private final String url;
    private final SSLSocketFactory sockets;
    private final long refreshMs;
    private final Time time;
    private volatile VerificationKeyResolver known = NO_KEYS;
    private volatile long endedNs;
    private volatile boolean failed;
    /** The latest fetch; null before the first login. */
    @GuardedBy("this")
    private Fetch last;

    private record Fetch(Thread thread, long startedNs) {}

    /**
     * @param sockets null for the JDK's trusted certificates
     * @param refreshMs the age at which the keys are fetched again
     */
    ProviderKeys(String url, SSLSocketFactory sockets, long refreshMs, Time time) {
        this.url = url;
        this.sockets = sockets;
        this.refreshMs = refreshMs;
        this.time = time;
        this.endedNs = time.nanoseconds();
    }

    @Override
    public Key resolveKey(JsonWebSignature signature, List<JsonWebStructure> nesting) throws UnresolvableKeyException {
        if (elapsedMs(endedNs) >= refreshMs) {
            await(maybeFetch());
        } else if (failed) {
            // The keys may be old. Logins do not wait, because the provider may still hang.
            maybeFetch();
        }
        try {
            return known.resolveKey(signature, nesting);
        } catch (UnresolvableKeyException unknown) {
            await(maybeFetch());
            if (known.equals(NO_KEYS)) {
                throw new MissingKeysException();
            }
            return known.resolveKey(signature, nesting);
        }
    }

    private synchronized Fetch maybeFetch() {
        if (last == null || (!last.thread().isAlive() && elapsedMs(endedNs) >= MIN_FETCH_INTERVAL_MS)) {
            last = new Fetch(new Thread(this::fetch, "jwks-fetch"), time.nanoseconds());
            last.thread().setDaemon(true);
            last.thread().start();
        }
        return last;
    }

    private void await(Fetch fetch) {
        try {
            TimeUnit.MILLISECONDS.timedJoin(fetch.thread(), MAX_WAIT_MS - elapsedMs(fetch.startedNs()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void fetch() {
        try {
            Get request = new Get();
            request.setSslSocketFactory(sockets);
            String json = request.get(url).getBody();
            known = new JwksVerificationKeyResolver(new JsonWebKeySet(json).getJsonWebKeys());
            failed = false;
        } catch (IOException | JoseException | RuntimeException e) {
            failed = true;
            LOG.warn(
                    "Could not fetch the keys of the identity provider. Known keys stay in use: {}",
                    UrlSecrets.hide(e.toString()));
        } finally {
            endedNs = time.nanoseconds();
        }
    }

    private long elapsedMs(long sinceNs) {
        return TimeUnit.NANOSECONDS.toMillis(time.nanoseconds() - sinceNs);
    }
}
