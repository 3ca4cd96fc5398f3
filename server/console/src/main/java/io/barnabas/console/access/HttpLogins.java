package io.barnabas.console.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.Sleep;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.common.security.sasl.PlainClient;
import io.barnabas.common.security.scram.ScramClient;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.console.access.LoginQueue.Client;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.network.PeerLogger;
import io.barnabas.server.plugin.PluginException;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.server.security.plugin.Peer;
import io.barnabas.server.security.sasl.SaslServerAuthenticator;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the header {@code Authorization} of HTTP requests with the SASL logins of a Kafka listener: a name and password (Basic) by PLAIN
 * and SCRAM, and an OAuth token (Bearer, RFC 6750) by OAUTHBEARER. Every request is checked, so a removed password or an expired token
 * ends at once.
 *
 * <p>The check of a SCRAM password takes milliseconds, and anybody can ask for it. So all passwords share one thread, which pauses
 * after a wrong one. Tokens have a thread of their own, so that these pauses do not delay them. That thread does not pause after a
 * wrong token, because a token cannot be guessed. It can wait a second for the keys of a slow provider. On each
 * thread, a {@link LoginQueue} decides the order.
 */
public final class HttpLogins implements AutoCloseable {
    /** The name of the HTTP listener in the audit log. */
    static final String LISTENER_NAME = "HTTP";
    /**
     * The listener does not close connections that wait for their check. So the two queues together may take only three quarters of
     * its connections, and health checks still get through.
     */
    static final int MAX_WAITING_PASSWORDS = 50;

    private static final int MAX_WAITING_TOKENS = 25;

    private static final Logger LOG = LoggerFactory.getLogger(HttpLogins.class);
    private static final String BASIC = "Basic";
    private static final String BEARER = "Bearer";
    private static final String PLAIN = "PLAIN";
    private static final String OAUTHBEARER = "OAUTHBEARER";
    /** The syntax of RFC 6750. It excludes the separator of OAUTHBEARER, with which a client could add fields to the SASL message. */
    private static final Pattern TOKEN = Pattern.compile("[\\w.~+/-]+=*");

    private static final long IDLE_THREAD_S = 30;

    private final ListenerSecurity security;
    private final PeerLogger log;
    private final Auditor auditor;
    private final Time time;
    private final List<String> passwordMechanisms;
    private final Checker passwords = new Checker("http-logins", MAX_WAITING_PASSWORDS, this::checkPassword);
    private final Checker tokens = new Checker("http-tokens", MAX_WAITING_TOKENS, this::checkToken);

    /** A client that has logged in, with the test whether its token has expired since then. */
    record Login(KafkaPrincipal principal, BooleanSupplier expired, boolean hasPassword) {
        /** Creates a login that does not expire. */
        Login(KafkaPrincipal principal) {
            this(principal, () -> false, false);
        }
    }

    /** @param secret the password or the token */
    private record Attempt(
            Client client, Peer peer, String secret, Consumer<Login> accepted, Consumer<Response> refused) {}

    /** @param security the security of a listener with SASL */
    public HttpLogins(ListenerSecurity security, PeerLogger log, Auditor auditor, Time time) {
        this.security = security;
        this.log = log;
        this.auditor = auditor;
        this.time = time;
        passwordMechanisms = security.newLogin(Runnable::run, time).servers().names().stream()
                .filter(name ->
                        name.equals(PLAIN) || ScramMechanism.forName(name).isPresent())
                .toList();
    }

    /** Whether the listener has a mechanism with passwords or tokens. One with only Kerberos has none. */
    public boolean arePossible() {
        return !passwordMechanisms.isEmpty() || security.offers(OAUTHBEARER);
    }

    /**
     * Authenticates a request, and calls one of the two callbacks. That happens later and on another thread, unless the request has no
     * credentials that the listener can check.
     */
    void check(Request request, Consumer<Login> accepted, Consumer<Response> refused) {
        String token = credentials(request, BEARER);
        String basic = credentials(request, BASIC);
        Peer peer = new Peer(request.clientAddress(), request.tls());
        if (token != null && security.offers(OAUTHBEARER)) {
            // The name in a token is known only after its check. So the token's hash stands for the user, and a token
            // that has logged in before does not wait behind wrong ones from its address.
            Client client = new Client(request.clientAddress(), request.clientPort(), "" + token.hashCode());
            tokens.add(new Attempt(client, peer, token, accepted, refused));
        } else if (hasPassword(request) && !passwordMechanisms.isEmpty()) {
            String text = decode(basic);
            int colon = text.indexOf(':');
            Client client =
                    new Client(request.clientAddress(), request.clientPort(), text.substring(0, Math.max(0, colon)));
            passwords.add(new Attempt(client, peer, text.substring(colon + 1), accepted, refused));
        } else if (!passwordMechanisms.isEmpty()) {
            refused.accept(passwordRequired("Sign in with the name and password of a Kafka user."));
        } else if (security.offers(OAUTHBEARER)) {
            refused.accept(tokenRequired(
                    "Open the console through its proxy for single sign-on, or send an OAuth token in the header"
                            + " Authorization: Bearer.",
                    ""));
        } else {
            refused.accept(Response.text(
                    403,
                    "The console and /metrics do not accept Kerberos. To add a login for them, see"
                            + " docs/secure/single-sign-on.md."));
        }
    }

    /** Whether the request has a password, right or wrong. */
    public static boolean hasPassword(Request request) {
        return credentials(request, BASIC) != null && !isSignedOut(request);
    }

    /** Whether the browser has replaced its password, as {@code sign-out.js} makes it do. That is no failed login. */
    public static boolean isSignedOut(Request request) {
        String basic = credentials(request, BASIC);
        return basic != null && decode(basic).equals("signed-out:signed-out");
    }

    /** The text after the scheme in the header {@code Authorization}; null if the request has no credentials of this scheme. */
    private static String credentials(Request request, String scheme) {
        String header = request.header("Authorization");
        return header != null && header.regionMatches(true, 0, scheme + " ", 0, scheme.length() + 1)
                ? header.substring(scheme.length()).trim()
                : null;
    }

    /** Returns an empty text if it is not Base64. */
    private static String decode(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** A thread that checks the credentials of one scheme, with the attempts that wait for it. */
    private final class Checker {
        private final LoginQueue<Attempt> waiting;
        /** One task drains the queue, so at most one more task has to wait. */
        private final ThreadPoolExecutor thread;

        private final Consumer<Attempt> check;

        Checker(String threadName, int maxWaiting, Consumer<Attempt> check) {
            this.check = check;
            waiting = new LoginQueue<>(maxWaiting);
            thread = DaemonThreads.pool(threadName, 1, 1, IDLE_THREAD_S);
            thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        }

        void add(Attempt attempt) {
            Attempt dropped = waiting.add(attempt.client(), attempt);
            if (dropped != null) {
                dropped.refused()
                        .accept(Response.text(
                                503,
                                "Too many logins wait for their check. Try again in a second.",
                                Map.of("Retry-After", "1")));
            }
            thread.execute(this::checkWaiting);
        }

        private void checkWaiting() {
            for (Attempt next = waiting.poll(); next != null && !thread.isShutdown(); next = waiting.poll()) {
                try {
                    check.accept(next);
                } catch (PluginException e) {
                    log.failedLogin(next.client().address().toString(), LISTENER_NAME, e.getMessage());
                    next.refused().accept(undecided());
                } catch (RuntimeException e) {
                    LOG.error("The HTTP request of {} failed", next.client().address(), e);
                    next.refused().accept(Response.text(500, "The request failed. The broker's log says why."));
                }
            }
        }

        void accept(Attempt attempt, Login login) {
            waiting.onLoggedIn(attempt.client());
            attempt.accepted().accept(login);
        }
    }

    private void checkPassword(Attempt attempt) {
        Set<String> claimed = new HashSet<>();
        KafkaPrincipal principal = principalOf(attempt.peer(), attempt.client().user(), attempt.secret(), claimed);
        if (principal != null) {
            passwords.accept(attempt, new Login(principal, () -> false, true));
            return;
        }
        onFailure(
                attempt,
                BASIC,
                "Invalid username or password",
                claimed.stream().findAny().orElse(null));
        Sleep.unlessInterrupted(security.limits().failureDelayMs());
        attempt.refused().accept(passwordRequired("The name or the password is wrong."));
    }

    private void checkToken(Attempt attempt) {
        SaslServerAuthenticator sasl = newLogin(attempt.peer(), OAUTHBEARER);
        if (TOKEN.matcher(attempt.secret()).matches()) {
            // This one message of RFC 7628 completes the login if the token is valid.
            evaluate(sasl, ("n,,\1auth=Bearer " + attempt.secret() + "\1\1").getBytes(UTF_8));
        }
        if (!sasl.isComplete()) {
            refuseToken(attempt, "Invalid token");
            return;
        }
        // A validator tolerates some clock skew, and so accepts a token that has just expired. A Kafka connection
        // with that token is closed at its first request, so an HTTP request is refused too.
        long expiresMs = sasl.credentialExpiresMs();
        Login login = new Login(sasl.principal(), () -> time.milliseconds() >= expiresMs, false);
        if (login.expired().getAsBoolean()) {
            refuseToken(attempt, "Expired token");
        } else {
            tokens.accept(attempt, login);
        }
    }

    /** Does not offer Basic, because a browser behind a proxy for single sign-on would then ask its user for a password. */
    private void refuseToken(Attempt attempt, String reason) {
        onFailure(attempt, BEARER, reason, null);
        attempt.refused()
                .accept(tokenRequired(
                        "The token has expired, or is not valid for this cluster. Sign in again.",
                        ", error=\"invalid_token\""));
    }

    /** @param user null if it is unknown */
    private void onFailure(Attempt attempt, String scheme, String reason, String user) {
        log.failedLogin(attempt.client().address().toString(), LISTENER_NAME, "Authentication failed: " + reason);
        auditor.onFailedLogin(attempt.client().address(), LISTENER_NAME, scheme, user);
    }

    /** A response that makes a browser forget the password that it has sent, and ask for another. */
    public static Response passwordRequired(String text) {
        return Response.text(401, text, Map.of("WWW-Authenticate", "Basic realm=\"Kafka\", charset=\"UTF-8\""));
    }

    private static Response tokenRequired(String text, String moreParameters) {
        return Response.text(401, text, Map.of("WWW-Authenticate", "Bearer realm=\"Kafka\"" + moreParameters));
    }

    /** The response if a plugin has failed, or if the broker lacks the keys of the identity provider. */
    static Response undecided() {
        return Response.text(503, "The broker could not check who you are. Its log says why.");
    }

    /**
     * Returns null if the name or the password is wrong.
     *
     * @param claimed gets the user if a mechanism knows it, but refuses the password
     * @throws PluginException if a plugin fails
     */
    private KafkaPrincipal principalOf(Peer peer, String user, String password, Set<String> claimed) {
        if (user.isEmpty()) {
            return null;
        }
        for (String mechanism : passwordMechanisms) {
            KafkaPrincipal principal = login(
                    peer,
                    claimed,
                    mechanism.equals(PLAIN)
                            ? new PlainClient(user, password)
                            : new ScramClient(
                                    ScramMechanism.forName(mechanism).orElseThrow(),
                                    user,
                                    password,
                                    false,
                                    SaslLogins::nonce));
            if (principal != null) {
                return principal;
            }
        }
        return null;
    }

    /** Runs a SASL exchange with a local client, because HTTP Basic provides only the name and the password. */
    private KafkaPrincipal login(Peer peer, Set<String> claimed, SaslClient client) {
        SaslServerAuthenticator login = newLogin(peer, client.getMechanismName());
        try {
            byte[] answer = new byte[0];
            while (!login.isComplete()) {
                SaslServerAuthenticator.Step step = evaluate(login, client.evaluateChallenge(answer));
                if (step.refusal() != null) {
                    Optional.ofNullable(login.claimedUser()).ifPresent(claimed::add);
                    return null;
                }
                answer = step.token();
            }
            return login.principal();
        } catch (SaslException e) {
            return null;
        }
    }

    private SaslServerAuthenticator newLogin(Peer peer, String mechanism) {
        SaslServerAuthenticator login = security.newLogin(Runnable::run, time);
        login.setPeer(peer);
        login.choose(mechanism);
        return login;
    }

    /** @throws PluginException if the broker cannot check the message now */
    private static SaslServerAuthenticator.Step evaluate(SaslServerAuthenticator login, byte[] message) {
        CompletableFuture<SaslServerAuthenticator.Step> result = new CompletableFuture<>();
        login.evaluate(message, Runnable::run, result::complete);
        // It waits only for plugins and for the keys of the identity provider. Both have a time limit.
        SaslServerAuthenticator.Step step = result.join();
        if (step.undecided()) {
            throw new PluginException(step.refusal(), null);
        }
        return step;
    }

    @Override
    public void close() {
        passwords.thread.shutdownNow();
        tokens.thread.shutdownNow();
    }
}
