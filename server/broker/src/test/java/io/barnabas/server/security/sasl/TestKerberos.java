package io.barnabas.server.security.sasl;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;

/** A real Kerberos server, which this JVM uses until it is closed. */
public final class TestKerberos implements AutoCloseable {
    private static final String CONFIG_PROPERTY = "java.security.krb5.conf";

    private final Path folder;
    private final SimpleKdcServer server;

    public TestKerberos(Path folder) throws IOException, KrbException {
        this.folder = folder;
        this.server = new SimpleKdcServer();
        server.setWorkDir(folder.toFile());
        server.setKdcRealm("EXAMPLE.COM");
        server.setKdcHost("localhost");
        server.setAllowUdp(false);
        try (ServerSocket free = new ServerSocket(0)) {
            server.setKdcTcpPort(free.getLocalPort());
        }
        server.init();
        server.start();
        System.setProperty(CONFIG_PROPERTY, folder.resolve("krb5.conf").toString());
    }

    /** Creates a principal, and returns its {@code sasl.jaas.config}. */
    public String jaasOf(String principal) throws KrbException {
        Path file = folder.resolve(principal.replace('/', '-') + ".keytab");
        server.createPrincipal(principal, "secret");
        server.exportPrincipal(principal, file.toFile());
        // The JVM may remember the server of an earlier test.
        return "com.sun.security.auth.module.Krb5LoginModule required refreshKrb5Config=true useKeyTab=true"
                + " storeKey=true keyTab=\"" + file.toString().replace('\\', '/') + "\" principal=\"" + principal
                + "@EXAMPLE.COM\";";
    }

    @Override
    public void close() throws KrbException {
        System.clearProperty(CONFIG_PROPERTY);
        server.stop();
    }
}
