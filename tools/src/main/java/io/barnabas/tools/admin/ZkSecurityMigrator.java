package io.barnabas.tools.admin;

import io.barnabas.cli.Heading;
import io.barnabas.cli.Syntax;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.zookeeper.ZnodeAclMigration;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code zookeeper-security-migration.sh}: makes the znodes of a cluster writable for its brokers only, or for everybody. */
@Command(
        name = "zookeeper-security-migration.sh",
        description = "Sets the ACLs of a cluster's znodes, so that only its brokers or all clients can change them.",
        footer = {
            "# Protect the znodes, with the brokers' login to ZooKeeper",
            "KAFKA_OPTS=-Djava.security.auth.login.config=broker.jaas zookeeper-security-migration.sh --zookeeper.connect localhost:2181 --zookeeper.acl secure",
            "# Open them again",
            "KAFKA_OPTS=-Djava.security.auth.login.config=broker.jaas zookeeper-security-migration.sh --zookeeper.connect localhost:2181 --zookeeper.acl unsecure"
        })
public final class ZkSecurityMigrator extends Tool {
    private static final String JAAS_PROPERTY = "java.security.auth.login.config";

    /** The names are the words on the command line. */
    enum Acl {
        secure,
        unsecure
    }

    @Heading("Action")
    @Option(
            names = "--zookeeper.acl",
            paramLabel = "MODE",
            required = true,
            description =
                    "secure: only the identity that runs this command can change the znodes. unsecure: every client can. Both need a SASL login or a TLS certificate; use that of the brokers. Required.")
    Acl acl;

    @Option(
            names = "--enable.path.check",
            description =
                    "Fail without a change if one of the usual top-level znodes is missing. Default: warn and go on.")
    boolean pathCheck;

    @Heading("Connection")
    @Option(
            names = "--zookeeper.connect",
            paramLabel = "HOST:PORT",
            description =
                    "The brokers' zookeeper.connect, with its chroot path if it has one. Default: ${DEFAULT-VALUE}.")
    String connect = "localhost:2181";

    @Option(
            names = "--zk-tls-config-file",
            paramLabel = "FILE",
            description = "A properties file with the zookeeper.ssl.* settings for TLS.")
    String tlsFile;

    @Option(
            names = "--zookeeper.connection.timeout",
            paramLabel = "MS",
            description = "How long to wait for a connection. Default: ${DEFAULT-VALUE}.")
    int connectionTimeoutMs = 30_000;

    @Option(
            names = "--zookeeper.session.timeout",
            paramLabel = "MS",
            description = "How long the session survives without a connection. Default: ${DEFAULT-VALUE}.")
    int sessionTimeoutMs = 30_000;

    ZkSecurityMigrator(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    public static void main(String[] args) {
        exit(new ZkSecurityMigrator(System.out, System.err), args);
    }

    @Override
    public Integer call() throws IOException {
        Map<String, String> tls = tlsFile == null ? Map.of() : propertiesFrom(tlsFile);
        ZooKeeperConfig config =
                new ZooKeeperConfig(connect, sessionTimeoutMs, connectionTimeoutMs, acl == Acl.secure, tls);
        throwIfAnonymous(config);
        return migrate(config);
    }

    @Override
    protected int failed(Exception failure) {
        err.println(failure instanceof CoordinationException ? failure.getMessage() : kafkaText(failure));
        hint(failure);
        return FAILURE;
    }

    /** Refuses to run without a ZooKeeper identity, because the new ACLs would lock out everybody, including the brokers. */
    private void throwIfAnonymous(ZooKeeperConfig config) {
        if (ZnodeAclMigration.isIdentified(config)) {
            return;
        }
        String jaas = System.getProperty(JAAS_PROPERTY);
        if (jaas == null) {
            err.println(
                    "ERROR: No JAAS configuration file has been specified and no TLS client certificate has been specified.");
            err.println("Log in as the brokers do: put -D" + JAAS_PROPERTY + "=FILE into KAFKA_OPTS, or copy their"
                    + " zookeeper.ssl.* and zookeeper.clientCnxnSocket settings into a file for --zk-tls-config-file.");
        } else {
            out.println("ERROR: Security isn't enabled, most likely the file isn't set properly: " + jaas);
        }
        throw ToolException.illegal("Incorrect configuration");
    }

    private int migrate(ZooKeeperConfig config) {
        try (ZnodeAclMigration migration = ZnodeAclMigration.connect(config)) {
            List<String> missing = migration.missingRoots();
            if (!missing.isEmpty()) {
                out.println("Warning: The following secure root paths do not exist in ZooKeeper: "
                        + String.join(",", missing));
                out.println(
                        "Check that --zookeeper.connect ends with the same path as the brokers' zookeeper.connect.");
                if (pathCheck) {
                    out.println("Exit the command.");
                    return FAILURE;
                }
            }
            migration.run();
            return SUCCESS;
        }
    }
}
