package io.barnabas.console.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.DaemonThreads;
import io.barnabas.common.Time;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks names and passwords from HTTP Basic against the users of a Kafka listener, by PLAIN and SCRAM.
 *
 * <p>The check of a SCRAM password takes milliseconds, and anybody can ask for it. So all checks share one thread, which pauses
 * after a wrong password. Every request is checked, so a removed password ends at once. {@link LoginQueue} decides the order.
 */
public final class PasswordLogins implements AutoCloseable {
    /** The name of the HTTP listener in the audit log. */
    static final String LISTENER_NAME = "HTTP";

    private static final Logger LOG = LoggerFactory.getLogger(PasswordLogins.class);
    private static final String SCHEME = "Basic ";
    private static final String PLAIN = "PLAIN";
    private static final long IDLE_THREAD_S = 30;

    private final ListenerSecurity security;
    private final PeerLogger log;
    private final Auditor auditor;
    private final Time time;
    private final LoginQueue<Login> waiting = new LoginQueue<>();
    /** The thread that checks logins. One task drains the queue, so at most one more task has to wait. */
    private final ThreadPoolExecutor thread = DaemonThreads.pool("http-logins", 1, 1, IDLE_THREAD_S);

    private record Login(
            Client client, Peer peer, String password, Consumer<KafkaPrincipal> accepted, Consumer<Response> refused) {}

    /** @param security the security of a listener with SASL */
    public PasswordLogins(ListenerSecurity security, PeerLogger log, Auditor auditor, Time time) {
        this.security = security;
        this.log = log;
        this.auditor = auditor;
        this.time = time;
        thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Whether the listener has a mechanism with names and passwords. */
    public boolean arePossible() {
        return !mechanisms().isEmpty();
    }

    private List<String> mechanisms() {
        return newLogin().servers().names().stream()
                .filter(name ->
                        name.equals(PLAIN) || ScramMechanism.forName(name).isPresent())
                .toList();
    }

    /**
     * Authenticates a request, and calls one of the two callbacks. That happens later and on another thread, unless the request has no
     * password.
     */
    void check(Request request, Consumer<KafkaPrincipal> accepted, Consumer<Response> refused) {
        String header = request.header("Authorization");
        if (header == null || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            refused.accept(loginRequired("Log in with the name and password of a Kafka user."));
            return;
        }
        String credentials = decode(header.substring(SCHEME.length()).trim());
        int colon = credentials.indexOf(':');
        Client client =
                new Client(request.clientAddress(), request.clientPort(), credentials.substring(0, Math.max(0, colon)));
        Peer peer = new Peer(request.clientAddress(), request.tls());
        Login dropped =
                waiting.add(client, new Login(client, peer, credentials.substring(colon + 1), accepted, refused));
        if (dropped != null) {
            dropped.refused()
                    .accept(Response.text(
                            503,
                            "Too many logins wait for their check. Try again in a second.",
                            Map.of("Retry-After", "1")));
        }
        thread.execute(this::checkWaiting);
    }

    /** Returns an empty text if it is not Base64. */
    private static String decode(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    private void checkWaiting() {
        for (Login login = waiting.poll(); login != null && !thread.isShutdown(); login = waiting.poll()) {
            try {
                checkNow(login);
            } catch (PluginException e) {
                log.failedLogin(login.client().address().toString(), "HTTP", e.getMessage());
                login.refused().accept(undecided());
            } catch (RuntimeException e) {
                LOG.error("The HTTP request of {} failed", login.client().address(), e);
                login.refused().accept(Response.text(500, "The request failed. The broker's log says why."));
            }
        }
    }

    private void checkNow(Login login) {
        Set<String> claimed = new HashSet<>();
        KafkaPrincipal principal = principalOf(login.peer(), login.client().user(), login.password(), claimed);
        if (principal != null) {
            waiting.onLoggedIn(login.client());
            login.accepted().accept(principal);
            return;
        }
        log.failedLogin(
                login.client().address().toString(), "HTTP", "Authentication failed: Invalid username or password");
        auditor.onFailedLogin(
                login.client().address(),
                LISTENER_NAME,
                "Basic",
                claimed.stream().findAny().orElse(null));
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(security.limits().failureDelayMs()));
        login.refused().accept(loginRequired("The name or the password is wrong."));
    }

    private static Response loginRequired(String text) {
        return Response.text(401, text, Map.of("WWW-Authenticate", "Basic realm=\"Kafka\", charset=\"UTF-8\""));
    }

    /** The response if a plugin has failed. */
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
        for (String mechanism : mechanisms()) {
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

    private SaslServerAuthenticator newLogin() {
        return security.newLogin(Runnable::run, time);
    }

    /** Runs a SASL exchange with a local client, because HTTP Basic provides only the name and the password. */
    private KafkaPrincipal login(Peer peer, Set<String> claimed, SaslClient client) {
        SaslServerAuthenticator login = newLogin();
        login.setPeer(peer);
        login.choose(client.getMechanismName());
        try {
            byte[] answer = new byte[0];
            while (!login.isComplete()) {
                CompletableFuture<SaslServerAuthenticator.Step> result = new CompletableFuture<>();
                login.evaluate(client.evaluateChallenge(answer), Runnable::run, result::complete);
                // It waits only for plugins, which have a time limit.
                SaslServerAuthenticator.Step step = result.join();
                if (step.undecided()) {
                    throw new PluginException(step.refusal(), null);
                }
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

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
