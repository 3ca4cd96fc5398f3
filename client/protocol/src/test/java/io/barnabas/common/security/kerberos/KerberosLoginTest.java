package io.barnabas.common.security.kerberos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslAuthenticateResponseData;
import io.barnabas.common.message.SaslHandshakeResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.sasl.LoginUnavailableException;
import io.barnabas.common.security.sasl.SaslClientAuthenticator;
import io.barnabas.common.security.sasl.SaslLogin;
import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.PrivilegedExceptionAction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Logs in to the JDK's server of GSSAPI, with tickets from a Kerberos server in this process. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KerberosLoginTest {
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final String SERVICE = "kafka/localhost";
    private static final String CONFIGURATION = "java.security.krb5.conf";

    @TempDir
    private static Path folder;

    private static SimpleKdcServer kerberos;

    @BeforeAll
    static void start() throws Exception {
        kerberos = new SimpleKdcServer();
        kerberos.setWorkDir(folder.toFile());
        kerberos.setKdcRealm("EXAMPLE.COM");
        kerberos.setKdcHost("localhost");
        kerberos.setAllowUdp(false);
        try (ServerSocket free = new ServerSocket(0)) {
            kerberos.setKdcTcpPort(free.getLocalPort());
        }
        kerberos.init();
        kerberos.start();
        for (String principal : List.of("alice", SERVICE)) {
            kerberos.createPrincipal(principal, "secret");
            kerberos.exportPrincipal(principal, keyTab(principal));
        }
        System.setProperty(CONFIGURATION, folder.resolve("krb5.conf").toString());
    }

    @AfterAll
    static void stop() throws Exception {
        System.clearProperty(CONFIGURATION);
        stopKdc();
    }

    private static void stopKdc() throws Exception {
        if (kerberos != null) {
            kerberos.stop();
            kerberos = null;
        }
    }

    private static File keyTab(String principal) {
        return folder.resolve(principal.replace('/', '-') + ".keytab").toFile();
    }

    private static Map<String, String> options(String principal) {
        return Map.of(
                "useKeyTab",
                "true",
                "storeKey",
                "true",
                "keyTab",
                keyTab(principal).toString(),
                "principal",
                principal + "@EXAMPLE.COM");
    }

    private static Map<String, Object> settings(String service) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("sasl.kerberos.service.name", service);
        settings.put("sasl.kerberos.kinit.cmd", "kinit");
        settings.put("sasl.kerberos.min.time.before.relogin", 60_000L);
        settings.put("sasl.kerberos.ticket.renew.window.factor", 0.8);
        settings.put("sasl.kerberos.ticket.renew.jitter", 0.05);
        return settings;
    }

    private static SaslLogin login(Map<String, String> options) {
        return KerberosLogin.of(new JaasEntry(MODULE, "required", options), settings("kafka"));
    }

    private static SaslServer server(Subject subject) throws Exception {
        return Subject.doAs(subject, (PrivilegedExceptionAction<SaslServer>)
                () -> Sasl.createSaslServer("GSSAPI", "kafka", "localhost", Map.of(), callbacks -> {
                    if (callbacks[0] instanceof AuthorizeCallback authorize) {
                        authorize.setAuthorized(true);
                    }
                }));
    }

    private static Subject serviceSubject() throws Exception {
        Configuration configuration = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                Map<String, String> options = new HashMap<>(options(SERVICE));
                options.put("isInitiator", "false");
                return new AppConfigurationEntry[] {
                    new AppConfigurationEntry(MODULE, LoginModuleControlFlag.REQUIRED, options)
                };
            }
        };
        LoginContext context = new LoginContext("KafkaServer", new Subject(), null, configuration);
        context.login();
        return context.getSubject();
    }

    @Test
    void shouldLogInWithAKeyTab() throws Exception {
        assertLogsIn(login(options("alice")));
    }

    private static void assertLogsIn(SaslLogin login) throws Exception {
        // Given
        Subject service = serviceSubject();
        SaslServer server = server(service);
        SaslClientAuthenticator client = new SaslClientAuthenticator(login.newClient("localhost"));

        // When
        ApiMessage request = client.next(new SaslHandshakeResponseData());
        while (request != null) {
            byte[] token = ((SaslAuthenticateRequestData) request).authBytes();
            byte[] answer =
                    Subject.doAs(service, (PrivilegedExceptionAction<byte[]>) () -> server.evaluateResponse(token));
            request =
                    client.next(new SaslAuthenticateResponseData().setAuthBytes(answer == null ? new byte[0] : answer));
        }

        // Then
        assertTrue(server.isComplete());
        assertEquals("alice@EXAMPLE.COM", server.getAuthorizationID());
    }

    @Test
    void shouldExplainWhyThereIsNoTicket() {
        Map<String, String> options = new HashMap<>(options("alice"));
        options.put("principal", "bob@EXAMPLE.COM");

        SaslException failure =
                assertThrows(SaslException.class, () -> login(options).newClient("localhost"));

        assertTrue(
                failure.getMessage().startsWith("The Kerberos login failed: there is neither a key"),
                failure.getMessage());
    }

    @Test
    void shouldTakeTheHostOfTheServiceFromReverseDns() throws Exception {
        // Given
        String host = InetAddress.getByName("127.0.0.1").getHostName();
        kerberos.createPrincipal("reverse/" + host, "secret");
        SaslLogin login = KerberosLogin.of(new JaasEntry(MODULE, "required", options("alice")), settings("reverse"));

        // When, then
        assertNotEquals(0, login.newClient("127.0.0.1").evaluateChallenge(new byte[0]).length);
    }

    @Test
    void shouldNameAnUnknownServicePrincipal() {
        SaslException failure = assertThrowsExactly(
                SaslException.class, () -> login(options("alice")).newClient("other.invalid"));

        assertTrue(
                failure.getMessage().contains("kafka/other.invalid: Server not found in Kerberos database"),
                failure.getMessage());
    }

    /** It stops the KDC, whose address the JDK reads only once, so it is the last test. */
    @Test
    @Order(Integer.MAX_VALUE)
    void shouldNeedNoKdcForAKnownBrokerAfterARenewal() throws Exception {
        // Given a ticket that is due for renewal in a minute, and a clock that is later than that until the renewal
        // begins
        AtomicLong aheadMs = new AtomicLong();
        Thread test = Thread.currentThread();
        AtomicReference<Thread> renewing = new AtomicReference<>();
        Time time = new Time() {
            @Override
            public long milliseconds() {
                boolean isTest = Thread.currentThread() == test;
                renewing.compareAndSet(null, isTest ? null : Thread.currentThread());
                return System.currentTimeMillis() + (isTest ? aheadMs.get() : aheadMs.getAndSet(0));
            }

            @Override
            public long nanoseconds() {
                return System.nanoTime();
            }
        };
        Map<String, Object> settings = settings("kafka");
        settings.put("sasl.kerberos.ticket.renew.window.factor", 0.0);
        settings.put("sasl.kerberos.ticket.renew.jitter", 0.0);
        SaslLogin login = KerberosLogin.of(new JaasEntry(MODULE, "required", options("alice")), settings, time);
        assertLogsIn(login);

        // When
        aheadMs.set(120_000);
        assertThrows(SaslException.class, () -> login.newClient("wakes.the.thread.invalid"));
        Await.until(
                "the ticket is renewed",
                () -> aheadMs.get() == 0
                        && Stream.of(renewing.get().getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals("wait")));
        stopKdc();

        // Then only a new broker or a new client needs the KDC, and they may try again.
        try {
            assertLogsIn(login);
            assertThrows(LoginUnavailableException.class, () -> login.newClient("new.invalid"));
            assertThrows(LoginUnavailableException.class, () -> login(options("alice"))
                    .newClient("localhost"));
        } finally {
            login.stopRenewal();
        }
    }

    @Test
    void shouldNeedOneNameOfTheService() {
        JaasEntry other = new JaasEntry(MODULE, "required", Map.of("serviceName", "broker"));

        assertThrows(ConfigException.class, () -> KerberosLogin.of(other, settings("kafka")));
        assertThrows(
                ConfigException.class,
                () -> KerberosLogin.of(new JaasEntry(MODULE, "required", Map.of()), settings(null)));
        KerberosLogin.of(other, settings(null));
    }
}
