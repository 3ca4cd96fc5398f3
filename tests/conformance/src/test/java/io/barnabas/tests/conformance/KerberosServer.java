package io.barnabas.tests.conformance;

import io.barnabas.tests.integration.Ports;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.KdcConfigKey;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;

/** A Kerberos server in this process. Its clients find it by the file {@code krb5.conf} that is beside the key tabs. */
final class KerberosServer implements AutoCloseable {
    private static final String REALM = "EXAMPLE.COM";

    private final SimpleKdcServer server;
    private final Path folder;

    KerberosServer(Path folder) throws KrbException {
        this(folder, Duration.ofDays(1));
    }

    KerberosServer(Path folder, Duration ticketLife) throws KrbException {
        this.folder = folder;
        server = new SimpleKdcServer();
        server.setWorkDir(folder.toFile());
        server.setKdcRealm(REALM);
        server.setKdcHost("localhost");
        server.setAllowUdp(false);
        server.setKdcTcpPort(Ports.free());
        // MIT's library and this server have no pre-authentication method in common.
        server.getKdcConfig().setBoolean(KdcConfigKey.PREAUTH_REQUIRED, false);
        server.getKdcConfig().setLong(KdcConfigKey.MAXIMUM_TICKET_LIFETIME, ticketLife.toSeconds());
        server.init();
        server.start();
    }

    /** Creates the principal, and a file with its key. */
    Path keyTab(String name) throws KrbException {
        Path file = folder.resolve(name.replace('/', '-') + ".keytab");
        server.createPrincipal(name);
        server.exportPrincipal(name, file.toFile());
        return file;
    }

    Path configuration() {
        return folder.resolve("krb5.conf");
    }

    static String principal(String name) {
        return name + "@" + REALM;
    }

    @Override
    public void close() {
        try {
            server.stop();
        } catch (KrbException e) {
            throw new IllegalStateException("The Kerberos server did not stop", e);
        }
    }
}
