package io.barnabas.server.security.sasl;

import io.barnabas.common.Time;
import io.barnabas.common.logging.LogText;
import io.barnabas.common.security.kerberos.KerberosErrors;
import io.barnabas.server.plugin.PluginException;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.mechanism.AbstractSaslServer;
import io.barnabas.server.security.mechanism.LoginRefusedException;
import io.barnabas.server.security.oauth.MissingKeysException;
import io.barnabas.server.security.plugin.Identity;
import io.barnabas.server.security.plugin.Peer;
import io.barnabas.server.security.sasl.SaslServers.Mechanism;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The login of one connection, which it may repeat (KIP-368). Used on the connection's event loop.
 *
 * <pre>
 *   new -- mechanism chosen --> exchanging -- accepted --> complete -- begins again --> new
 *                                   |
 *                                   +-- refused --> failed
 * </pre>
 */
public final class SaslServerAuthenticator {
    private static final Logger LOG = LoggerFactory.getLogger(SaslServerAuthenticator.class);
    /** The minimum interval between re-authentications. A client that is faster is refused. */
    private static final long MIN_REAUTHENTICATION_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Step BUSY = new Step(null, 0, "the broker has too many logins to check at the moment", true);

    /**
     * The result of one step.
     *
     * @param token the server's message; null if the login is refused, or complete without a further message
     * @param sessionLifetimeMs how long the login is valid; 0 for ever, or while it is not complete
     * @param refusal why the login is refused, in words for the client; null if it is not
     * @param undecided whether it is refused because the broker cannot check it now. The reason is only for the log then, and the
     *     client gets no answer: it would take a refusal as final
     */
    public record Step(byte[] token, long sessionLifetimeMs, String refusal, boolean undecided) {
        Step(byte[] token, long sessionLifetimeMs, String refusal) {
            this(token, sessionLifetimeMs, refusal, false);
        }
    }

    /**
     * The result of a step that ran with plugins.
     *
     * @param built null unless a principal builder has named the client
     */
    private record Outcome(Step step, Identity built) {}

    private enum State {
        NEW,
        EXCHANGING,
        COMPLETE,
        FAILED
    }

    private final SaslServers servers;
    private final Executor blocking;
    private final Time time;
    private State state = State.NEW;
    private String mechanismName;
    private Mechanism mechanism;
    private SaslServer server;
    private Peer peer;
    private KafkaPrincipal principal = KafkaPrincipal.ANONYMOUS;
    private boolean byToken;
    private boolean expires;
    private long expiresNs;
    /** Whether the credential was revoked; null if it cannot be revoked before it expires. */
    private BooleanSupplier revoked;

    private boolean isReauthentication;
    private int successes;
    private long lastStartNs;
    private long lastDurationNs;

    /** @param blocking runs steps that can take long */
    public SaslServerAuthenticator(SaslServers servers, Executor blocking, Time time) {
        this.servers = servers;
        this.blocking = blocking;
        this.time = time;
    }

    /** Describes the connection to a principal builder. Call it before the first message. */
    public void setPeer(Peer newPeer) {
        peer = newPeer;
    }

    /** The enabled mechanisms, for a client that wants another one. */
    public SaslServers servers() {
        return servers;
    }

    /** Whether the client is logged in. */
    public boolean isComplete() {
        return state == State.COMPLETE;
    }

    /** Whether a mechanism is chosen and the client's next message is due. */
    public boolean isExchanging() {
        return state == State.EXCHANGING;
    }

    /** Who has logged in; {@link KafkaPrincipal#ANONYMOUS} before that. */
    public KafkaPrincipal principal() {
        return principal;
    }

    /** The chosen mechanism, or {@code SASL} before the client has chosen an enabled one. */
    public String method() {
        return mechanismName == null ? "SASL" : mechanismName;
    }

    /** The user that the client is or has claimed to be; null if that is unknown. See {@link AbstractSaslServer#claimedUser}. */
    public String claimedUser() {
        if (successes > 0) {
            return principal.name();
        }
        return server instanceof AbstractSaslServer own ? own.claimedUser() : null;
    }

    /** Whether the client logged in with a delegation token. */
    public boolean isByToken() {
        return byToken;
    }

    /** Whether the login has expired or was revoked. Then only a new login is accepted. */
    public boolean isExpired() {
        return (expires && time.nanoseconds() - expiresNs > 0) || (revoked != null && revoked.getAsBoolean());
    }

    /** When the credential of a complete login expires, in ms since 1970; {@link Long#MAX_VALUE} if it never does. */
    public long credentialExpiresMs() {
        return server.getNegotiatedProperty(AbstractSaslServer.CREDENTIAL_EXPIRES_MS) instanceof Long ms
                ? ms
                : Long.MAX_VALUE;
    }

    /**
     * Whether a client that is logged in may re-authenticate. It may if its login expires, but not every second.
     */
    public boolean mayReauthenticate() {
        return expires && (!isReauthentication || time.nanoseconds() - lastStartNs >= MIN_REAUTHENTICATION_INTERVAL_NS);
    }

    /** Whether the last login followed another one on the same connection. */
    public boolean isReauthentication() {
        return isReauthentication;
    }

    /** How often the client has logged in. */
    public int successes() {
        return successes;
    }

    /** How long the last login took that was successful, nanoseconds. */
    public long lastDurationNs() {
        return lastDurationNs;
    }

    /** Chooses the mechanism. Returns whether it is enabled, and the same as in an earlier login. */
    public boolean choose(String wanted) {
        Mechanism found = servers.get(wanted);
        boolean changed = mechanismName != null && !mechanismName.equals(wanted);
        if (found == null || changed) {
            state = State.FAILED;
            return false;
        }
        isReauthentication = mechanismName != null;
        lastStartNs = time.nanoseconds();
        mechanismName = wanted;
        mechanism = found;
        server = null;
        state = State.EXCHANGING;
        return true;
    }

    /**
     * Evaluates a message of the client. Only one at a time.
     *
     * @param eventLoop the connection's event loop, on which the result is delivered
     */
    public void evaluate(byte[] message, Executor eventLoop, Consumer<Step> onStep) {
        boolean usesPlugins = servers.plugins().takePartIn(mechanismName);
        if (!mechanism.canBlock() && !usesPlugins) {
            onStep.accept(finish(exchange(message)));
            return;
        }
        if (!servers.waitingBytes().tryAcquire(message.length)) {
            onStep.accept(finish(BUSY));
            return;
        }
        if (usesPlugins) {
            servers.plugins().submit(() -> exchangeAndBuild(message)).whenComplete((outcome, failure) -> {
                servers.waitingBytes().release(message.length);
                eventLoop.execute(() -> onStep.accept(
                        failure == null
                                ? finish(outcome.step(), outcome.built())
                                : finish(new Step(null, 0, String.valueOf(failure.getMessage()), true))));
            });
            return;
        }
        try {
            blocking.execute(() -> {
                servers.waitingBytes().release(message.length);
                Step step = exchange(message);
                eventLoop.execute(() -> onStep.accept(finish(step)));
            });
        } catch (RejectedExecutionException e) {
            servers.waitingBytes().release(message.length);
            onStep.accept(finish(BUSY));
        }
    }

    /**
     * Evaluates a message, and calls the principal builder if the login is complete. One task does both, because a handler may leave data
     * for the builder in its thread.
     */
    private Outcome exchangeAndBuild(byte[] message) {
        Step step = exchange(message);
        boolean builds = step.refusal() == null
                && server.isComplete()
                && servers.plugins().hasBuilder();
        return new Outcome(step, builds ? servers.plugins().build(peer, server, message) : null);
    }

    /** Evaluates one message of the client. It touches nothing but the SASL server, because it may run on another thread. */
    private Step exchange(byte[] message) {
        try {
            if (server == null) {
                server = mechanism.factory().newServer();
            }
            return new Step(server.evaluateResponse(message), 0, null);
        } catch (LoginRefusedException e) {
            return new Step(null, 0, e.getMessage());
        } catch (MissingKeysException e) {
            return new Step(null, 0, e.getMessage(), true);
        } catch (PluginException e) {
            throw e;
        } catch (SaslException | RuntimeException e) {
            LOG.debug("A login by {} failed", mechanismName, e);
            // An error of Kerberos, such as a wrong clock, is no secret: RFC 4120 lets a server send it to the client.
            String cause = mechanismName.equals("GSSAPI")
                    ? KerberosErrors.find(e).map(error -> ": " + error).orElse("")
                    : "";
            // Two logins at once can look like a replay, and a new ticket can be ahead of this clock. As with Apache,
            // the client retries.
            return new Step(
                    null,
                    0,
                    "Authentication failed during authentication due to invalid credentials with SASL mechanism "
                            + mechanismName + cause,
                    cause.contains("is a replay") || cause.contains("not yet valid"));
        } catch (Error e) {
            // On a login thread nothing else would answer the client.
            LOG.error("Refusing a login by {} because it could not be checked", mechanismName, e);
            return new Step(null, 0, "Authentication failed: the broker could not check the login");
        }
    }

    private Step finish(Step step) {
        return finish(step, null);
    }

    private Step finish(Step step, Identity built) {
        if (step.refusal() != null) {
            state = State.FAILED;
            return step;
        }
        if (!server.isComplete()) {
            return step;
        }
        KafkaPrincipal newPrincipal;
        try {
            newPrincipal = built != null ? built.principal() : mechanism.principal(server.getAuthorizationID());
        } catch (RuntimeException | Error e) {
            LOG.warn("Refusing a login because its name has no principal: {}", LogText.escape(e.getMessage()));
            state = State.FAILED;
            return new Step(null, 0, "Authentication failed: no rule gives this name a principal");
        }
        if (isReauthentication && !newPrincipal.equals(principal)) {
            state = State.FAILED;
            return new Step(
                    null,
                    0,
                    "Cannot change principals during re-authentication from " + principal + " to " + newPrincipal);
        }
        principal = newPrincipal;
        byToken = built != null
                ? built.byToken()
                : Boolean.TRUE.equals(server.getNegotiatedProperty(AbstractSaslServer.BY_DELEGATION_TOKEN));
        revoked = (BooleanSupplier) server.getNegotiatedProperty(AbstractSaslServer.CREDENTIAL_REVOKED);
        long lifetimeMs = lifetimeMs((Long) server.getNegotiatedProperty(AbstractSaslServer.CREDENTIAL_EXPIRES_MS));
        state = State.COMPLETE;
        successes++;
        lastDurationNs = time.nanoseconds() - lastStartNs;
        return new Step(step.token(), lifetimeMs, null);
    }

    /**
     * Sets the login's expiry and returns its lifetime, 0 for ever. It ends with its credential, and earlier if clients must
     * re-authenticate.
     */
    private long lifetimeMs(Long credentialExpiresMs) {
        long maxMs = mechanism.maxReauthMs() > 0 ? mechanism.maxReauthMs() : Long.MAX_VALUE;
        expires = credentialExpiresMs != null || maxMs != Long.MAX_VALUE;
        if (!expires) {
            return 0;
        }
        long leftMs = credentialExpiresMs == null
                ? maxMs
                : Math.min(maxMs, Math.max(0, credentialExpiresMs - time.milliseconds()));
        expiresNs = time.nanoseconds() + TimeUnit.MILLISECONDS.toNanos(leftMs);
        return leftMs;
    }
}
