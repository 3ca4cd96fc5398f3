package io.barnabas.tools.admin;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.zookeeper.ZnodeAclMigration;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.tools.Options;
import io.barnabas.tools.Tool;
import io.barnabas.tools.ToolException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/** {@code zookeeper-security-migration.sh}: makes the znodes of a cluster writable for its brokers only, or for everybody. */
public final class ZkSecurityMigrator extends Tool {
    private static final String PURPOSE =
            "ZooKeeper Migration Tool Help. This tool updates the ACLs of znodes as part of"
                    + " the process of setting up ZooKeeper authentication.";
    private static final String JAAS_PROPERTY = "java.security.auth.login.config";
    private static final String ACL = "zookeeper.acl";
    private static final String CONNECT = "zookeeper.connect";
    private static final String CONNECTION_TIMEOUT = "zookeeper.connection.timeout";
    private static final String SESSION_TIMEOUT = "zookeeper.session.timeout";
    private static final String TLS_FILE = "zk-tls-config-file";
    private static final String PATH_CHECK = "enable.path.check";
    private static final int TIMEOUT_MS = 30_000;

    private final Options options = model();

    ZkSecurityMigrator(PrintStream out, PrintStream err) {
        super("zookeeper-security-migration", out, err);
    }

    static Options model() {
        return new Options("zookeeper-security-migration")
                .flags(PATH_CHECK, "help", "version")
                .arguments(ACL, CONNECT, CONNECTION_TIMEOUT, SESSION_TIMEOUT, TLS_FILE);
    }

    public static void main(String[] args) {
        exit(new ZkSecurityMigrator(System.out, System.err), args);
    }

    @Override
    public int run(String[] args) {
        try {
            options.parse(args);
            if (args.length == 0 || options.has("help")) {
                return printUsage(PURPOSE);
            }
            if (options.has("version")) {
                return printVersion();
            }
            String file = options.value(TLS_FILE);
            Map<String, String> tls = file == null ? Map.of() : propertiesFrom(file);
            throwIfAnonymous(tls);
            String acl = options.value(ACL);
            if (!"secure".equals(acl) && !"unsecure".equals(acl)) {
                return printUsage(PURPOSE);
            }
            return migrate(new ZooKeeperConfig(
                    options.value(CONNECT, "localhost:2181"),
                    options.intValue(SESSION_TIMEOUT, TIMEOUT_MS),
                    options.intValue(CONNECTION_TIMEOUT, TIMEOUT_MS),
                    acl.equals("secure"),
                    tls));
        } catch (CoordinationException e) {
            err.println(e.getMessage());
            return FAILURE;
        } catch (IOException | RuntimeException e) {
            err.println(kafkaText(e));
            hint(e);
            return FAILURE;
        }
    }

    /** Refuses to run without a ZooKeeper identity, because the new ACLs would lock out everybody, including the brokers. */
    private void throwIfAnonymous(Map<String, String> tls) {
        if (ZnodeAclMigration.isIdentified(new ZooKeeperConfig(CONNECT, TIMEOUT_MS, TIMEOUT_MS, true, tls))) {
            return;
        }
        String jaas = System.getProperty(JAAS_PROPERTY);
        if (jaas == null) {
            err.println("ERROR: No JAAS configuration file has been specified and no TLS client certificate has been"
                    + " specified. Please make sure that you set the system property " + JAAS_PROPERTY
                    + " or provide a ZooKeeper client TLS configuration via --" + TLS_FILE
                    + " <filename> identifying at least zookeeper.ssl.client.enable, zookeeper.clientCnxnSocket, and"
                    + " zookeeper.ssl.keystore.location");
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
                out.println("That might be due to an incorrect chroot is specified when executing the command.");
                if (options.has(PATH_CHECK)) {
                    out.println("Exit the command.");
                    return FAILURE;
                }
            }
            migration.run();
            return SUCCESS;
        }
    }
}
