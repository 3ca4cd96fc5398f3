package io.barnabas.coordination.zookeeper;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.common.security.kerberos.KerberosErrors;
import io.barnabas.coordination.CoordinationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.zookeeper.SaslClientCallbackHandler;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.jspecify.annotations.Nullable;

/**
 * The SASL login of ZooKeeper's client: a section of the JVM's JAAS file. Many of these files have only sections for the
 * broker's listeners. Then the client does not log in.
 */
final class ClientLogin {
    /** The system property with the file's name. */
    static final String FILE_PROPERTY = "java.security.auth.login.config";

    /** Many files name this class for ZooKeeper too. We do not ship it, and ZooKeeper's own module takes the same options. */
    private static final String KAFKAS_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";

    private static final Pattern LINE = Pattern.compile("Line (\\d+)");

    private ClientLogin() {}

    /**
     * Whether SASL is enabled for the client, and the JAAS file has its section.
     *
     * @throws CoordinationException if the file cannot be used
     */
    static boolean isConfigured() {
        return Boolean.parseBoolean(System.getProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "true"))
                && hasSection(section());
    }

    /**
     * Whether the JAAS file has this section. From now on, ZooKeeper can use it even if it names Kafka's module.
     *
     * @throws CoordinationException if the file cannot be used
     */
    static boolean hasSection(String name) {
        try {
            JaasConfig.skipMarksInJvm();
            Configuration file = Configuration.getConfiguration();
            AppConfigurationEntry[] modules = file.getAppConfigurationEntry(name);
            if (modules != null
                    && modules.length == 1
                    && modules[0].getLoginModuleName().equals(KAFKAS_MODULE)) {
                replaceModule(file, name, modules[0]);
            }
            return modules != null;
        } catch (ConfigException e) {
            throw new CoordinationException(e.getMessage(), e);
        } catch (SecurityException e) {
            throw new CoordinationException(
                    "The JAAS file " + file() + " of -D" + FILE_PROPERTY + " cannot be used: " + reason(e), e);
        }
    }

    private static void replaceModule(Configuration file, String name, AppConfigurationEntry module) {
        AppConfigurationEntry digest = new AppConfigurationEntry(
                DigestLoginModule.class.getName(), module.getControlFlag(), module.getOptions());
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String section) {
                return section.equals(name)
                        ? new AppConfigurationEntry[] {digest}
                        : file.getAppConfigurationEntry(section);
            }
        });
    }

    /**
     * Says why a login failed, and what to do.
     *
     * @param refused whether a server has refused it, as against a failure before
     */
    static CoordinationException failure(boolean refused) {
        String section = "section " + section() + " of the JAAS file " + file();
        if (refused && Boolean.getBoolean(X509Util.FIPS_MODE_PROPERTY)) {
            section += " (-Dzookeeper.fips-mode=true allows only Kerberos)";
        }
        return new CoordinationException(
                refused
                        ? "ZooKeeper refused the login of " + section + ". Correct user and password there, or"
                                + " the section Server of ZooKeeper's own JAAS file. With Kerberos, zookeeper.connect must have the"
                                + " host name from ZooKeeper's principal. To connect without a login, set -D"
                                + ZKClientConfig.ENABLE_CLIENT_SASL_KEY + "=false."
                        : "The login with " + section + " failed: " + localFailure() + ". Correct the section.");
    }

    /** Returns the reason why the login fails. It logs in once more, because ZooKeeper's client does not pass the reason on. */
    private static @Nullable String localFailure() {
        try {
            new LoginContext(section(), new SaslClientCallbackHandler(null, "Client")).login();
            return "it provides no user";
        } catch (LoginException e) {
            return KerberosErrors.describe(e);
        }
    }

    private static String section() {
        return System.getProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, ZKClientConfig.LOGIN_CONTEXT_NAME_KEY_DEFAULT);
    }

    private static String file() {
        return System.getProperty(FILE_PROPERTY);
    }

    /** Describes an error in the JAAS file. The JVM's message about a syntax error is replaced, because it may quote a password. */
    private static @Nullable String reason(SecurityException e) {
        String text = e.getCause() == null ? e.getMessage() : e.getCause().getMessage();
        Matcher line = LINE.matcher(String.valueOf(text));
        if (line.find()) {
            return "line " + line.group(1)
                    + " has a syntax error. Each option is written name=\"value\", and a semicolon"
                    + " ends each module and each section.";
        }
        return text;
    }
}
