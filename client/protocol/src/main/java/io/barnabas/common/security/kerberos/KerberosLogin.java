package io.barnabas.common.security.kerberos;

import io.barnabas.common.Durations;
import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.sasl.LoginUnavailableException;
import io.barnabas.common.security.sasl.RenewalWindow;
import io.barnabas.common.security.sasl.RenewedCredential;
import io.barnabas.common.security.sasl.RenewedCredential.Issued;
import io.barnabas.common.security.sasl.SaslLogin;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * The login of a client by Kerberos. The JDK's login module gets a ticket-granting ticket from the key tab or the ticket cache. With that,
 * the first login to each broker gets a service ticket from the KDC. Both kinds are renewed in the background, so that a later connection to
 * the same broker needs no KDC, for example when a leader has died while the KDC is away.
 */
public final class KerberosLogin implements SaslLogin {
    private static final String SERVICE_SETTING = "sasl.kerberos.service.name";
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");
    private static final int MAX_HOSTS = 10_000;

    /** How long a login waits while another one gets the service ticket for the same host. */
    private static final long HOST_WAIT_S = 2;

    private final JaasEntry entry;
    private final String service;
    private final RenewalWindow window;
    private final long minPeriodMs;
    /** Null unless the ticket comes from the ticket cache. */
    private final TicketCache cache;

    private final RenewedCredential<Subject> ticket;

    /**
     * The brokers that this client has logged in to. Each has a lock for the step that may ask the DNS and the KDC. Without it, the retries of
     * one broker's connections could take all threads for logins while the KDC is silent.
     */
    private final Map<String, Lock> hosts = new ConcurrentHashMap<>();

    private KerberosLogin(
            JaasEntry entry, String service, RenewalWindow window, long minPeriodMs, TicketCache cache, Time time) {
        this.entry = entry;
        this.service = service;
        this.window = window;
        this.minPeriodMs = minPeriodMs;
        this.cache = cache;
        this.ticket = new RenewedCredential<>("Kerberos ticket", "KDC", new Tickets(), time);
    }

    /**
     * Creates the login from its entry and the parsed settings {@code sasl.kerberos.*}.
     *
     * @throws ConfigException if the name of the brokers' service is missing or ambiguous
     */
    public static KerberosLogin of(JaasEntry entry, Map<String, Object> settings) {
        return of(entry, settings, Time.SYSTEM);
    }

    static KerberosLogin of(JaasEntry entry, Map<String, Object> settings, Time time) {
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
                time);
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
        return newClient(ticket.get(), serverHost);
    }

    @Override
    public void startRenewal() {
        ticket.start();
    }

    @Override
    public void stopRenewal() {
        ticket.close();
    }

    private SaslClient newClient(Subject subject, String host) throws SaslException {
        if (hosts.size() >= MAX_HOSTS) {
            hosts.clear();
        }
        Lock lock = hosts.computeIfAbsent(host, first -> new ReentrantLock());
        try {
            if (!lock.tryLock(HOST_WAIT_S, TimeUnit.SECONDS)) {
                throw new LoginUnavailableException(
                        "No Kerberos ticket for the broker " + host + ": the KDC or the DNS has not answered yet",
                        null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoginUnavailableException("The wait for a Kerberos ticket was interrupted", e);
        }
        try {
            return KerberosClient.start(subject, service, hostOfPrincipal(host));
        } finally {
            lock.unlock();
        }
    }

    /** Returns the host in the broker's principal. As in Apache Kafka, a name stays as it is, and reverse DNS replaces an IP address. */
    private static String hostOfPrincipal(String host) {
        try {
            return IP_ADDRESS.matcher(host).matches()
                    ? InetAddress.getByName(host).getHostName()
                    : host;
        } catch (UnknownHostException e) {
            return host;
        }
    }

    /** Gets each ticket-granting ticket in a new subject. Logins that are under way keep the subject with which they have started. */
    private final class Tickets implements RenewedCredential.Source<Subject> {
        private boolean hasHadTicket;

        @Override
        public Issued<Subject> obtain() throws SaslException {
            if (cache != null && hasHadTicket) {
                cache.renew();
            }
            Subject subject;
            try {
                subject = KerberosSubjects.login(entry);
            } catch (LoginException e) {
                throw KerberosErrors.ofClient("The Kerberos login failed", e);
            }
            hasHadTicket = true;
            for (KerberosTicket granted : subject.getPrivateCredentials(KerberosTicket.class)) {
                if (granted.getServer().getName().startsWith("krbtgt/")) {
                    return new Issued<>(
                            subject, renewalMs(granted), granted.getEndTime().getTime());
                }
            }
            // The system's GSS library has the ticket, and renews it itself.
            return new Issued<>(subject, Long.MAX_VALUE, Long.MAX_VALUE);
        }

        private long renewalMs(KerberosTicket granted) {
            long startMs = (granted.getStartTime() == null ? granted.getAuthTime() : granted.getStartTime()).getTime();
            long expiryMs = granted.getEndTime().getTime();
            long renewalMs = window.renewalMs(
                    startMs, expiryMs, ThreadLocalRandom.current().nextDouble());
            // The shortest time between logins does not apply if the ticket would expire meanwhile.
            long earliestMs = startMs + minPeriodMs;
            return earliestMs < expiryMs ? Math.max(renewalMs, earliestMs) : renewalMs;
        }

        /** Gets the service tickets for the known brokers, which the JDK keeps in the subject. */
        @Override
        public void onRenewed(Subject subject) {
            for (String host : List.copyOf(hosts.keySet())) {
                try {
                    newClient(subject, host).dispose();
                } catch (LoginUnavailableException e) {
                    // Each further host would wait as long. The next login asks again, and reports a failure.
                    return;
                } catch (SaslException e) {
                    // That broker may be gone for good. Otherwise its next login reports the failure.
                    hosts.remove(host);
                }
            }
        }
    }
}
