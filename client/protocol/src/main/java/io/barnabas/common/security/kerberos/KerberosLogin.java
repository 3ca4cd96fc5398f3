package io.barnabas.common.security.kerberos;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Durations;
import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.sasl.RenewalWindow;
import io.barnabas.common.security.sasl.SaslLogin;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The login of a client by Kerberos. The JDK's login module gets a ticket from the key tab or the ticket cache. The first
 * login of a connection after the time of renewal gets a new one, so that no thread is needed.
 */
public final class KerberosLogin implements SaslLogin {
    private static final String SERVICE_SETTING = "sasl.kerberos.service.name";

    private final JaasEntry entry;
    private final String service;
    private final RenewalWindow window;
    private final long minBackoffMs;
    private final TicketCache cache;
    private final Time time;

    @GuardedBy("this")
    private Subject subject;

    @GuardedBy("this")
    private long renewalMs;

    @GuardedBy("this")
    private long expiryMs;

    @GuardedBy("this")
    private long lastLoginMs;

    private KerberosLogin(
            JaasEntry entry, String service, RenewalWindow window, long minBackoffMs, TicketCache cache, Time time) {
        this.entry = entry;
        this.service = service;
        this.window = window;
        this.minBackoffMs = minBackoffMs;
        this.cache = cache;
        this.time = time;
    }

    /**
     * Creates the login from its entry and the parsed settings {@code sasl.kerberos.*}.
     *
     * @throws ConfigException if the name of the brokers' service is missing or ambiguous
     */
    public static KerberosLogin of(JaasEntry entry, Map<String, Object> settings) {
        return new KerberosLogin(
                entry,
                service(entry.option("serviceName"), (String) settings.get(SERVICE_SETTING)),
                new RenewalWindow(
                        (Double) settings.get("sasl.kerberos.ticket.renew.window.factor"),
                        (Double) settings.get("sasl.kerberos.ticket.renew.jitter"),
                        0,
                        0),
                Durations.bounded((Long) settings.get("sasl.kerberos.min.time.before.relogin")),
                Boolean.parseBoolean(entry.option("useTicketCache"))
                        ? new TicketCache((String) settings.get("sasl.kerberos.kinit.cmd"))
                        : null,
                Time.SYSTEM);
    }

    private static String service(String option, String setting) {
        if (option == null && setting == null) {
            throw new ConfigException(
                    SERVICE_SETTING + " is missing: the first part of the brokers' principal, which is"
                            + " 'kafka' in kafka/host@REALM");
        }
        if (option != null && setting != null && !option.equals(setting)) {
            throw new ConfigException(SERVICE_SETTING + "=" + setting + ", but serviceName=" + option
                    + " in the JAAS configuration: remove one of them");
        }
        return option == null ? setting : option;
    }

    @Override
    public boolean canBlock() {
        return true;
    }

    @Override
    public SaslClient newClient(String serverHost) throws SaslException {
        Subject current = validSubject();
        String name = current.getPrincipals(KerberosPrincipal.class).stream()
                .findFirst()
                .map(KerberosPrincipal::getName)
                .orElse(null);
        return KerberosClient.create(
                current,
                () -> Sasl.createSaslClient(
                        new String[] {"GSSAPI"}, name, service, serverHost, Map.of(), callbacks -> {}));
    }

    private synchronized Subject validSubject() throws SaslException {
        long nowMs = time.milliseconds();
        if (subject != null && (nowMs < renewalMs || nowMs - lastLoginMs < minBackoffMs)) {
            return subject;
        }
        if (subject != null && cache != null) {
            cache.renew();
        }
        try {
            // Logins that are under way keep the subject with which they started.
            use(KerberosSubjects.login(entry), nowMs);
        } catch (LoginException e) {
            if (subject == null || nowMs >= expiryMs) {
                throw new SaslException("The Kerberos login failed: " + e.getMessage(), e);
            }
            Logger log = LoggerFactory.getLogger(KerberosLogin.class);
            log.warn("Could not renew the Kerberos ticket. Using the present one, which is still valid", e);
        }
        return subject;
    }

    @GuardedBy("this")
    private void use(Subject newSubject, long nowMs) {
        subject = newSubject;
        lastLoginMs = nowMs;
        renewalMs = Long.MAX_VALUE;
        expiryMs = Long.MAX_VALUE;
        for (KerberosTicket ticket : newSubject.getPrivateCredentials(KerberosTicket.class)) {
            if (ticket.getServer().getName().startsWith("krbtgt/")) {
                expiryMs = ticket.getEndTime().getTime();
                Date start = ticket.getStartTime() == null ? ticket.getAuthTime() : ticket.getStartTime();
                renewalMs = window.renewalMs(
                        start.getTime(), expiryMs, ThreadLocalRandom.current().nextDouble());
            }
        }
    }
}
