package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.CoordinationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.zookeeper.SaslClientCallbackHandler;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * The SASL login of ZooKeeper's client: a section of the JVM's JAAS file. Many of these files have only sections for the
 * broker's listeners. Then the client does not log in.
 */
final class ClientLogin {
    /** The system property with the file's name. */
    static final String FILE_PROPERTY = "java.security.auth.login.config";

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
     * Whether the JAAS file has this section.
     *
     * @throws CoordinationException if the file cannot be used
     */
    static boolean hasSection(String name) {
        try {
            return Configuration.getConfiguration().getAppConfigurationEntry(name) != null;
        } catch (SecurityException e) {
            throw new CoordinationException(
                    "The JAAS file " + file() + " of -D" + FILE_PROPERTY + " cannot be used: " + reason(e), e);
        }
    }

    /**
     * Says why a login failed, and what to do.
     *
     * @param refused whether a server has refused it, as against a failure before
     */
    static CoordinationException failure(boolean refused) {
        String section = "section " + section() + " of the JAAS file " + file();
        return new CoordinationException(
                refused
                        ? "ZooKeeper refused the login of " + section + ". Correct user and password there, or"
                                + " the section Server of ZooKeeper's own JAAS file. To connect without a login, set -D"
                                + ZKClientConfig.ENABLE_CLIENT_SASL_KEY + "=false."
                        : "The login with " + section + " failed: " + localFailure() + ". Correct the section.");
    }

    /** Returns the reason why the login fails. It logs in once more, because ZooKeeper's client does not pass the reason on. */
    private static @Nullable String localFailure() {
        try {
            new LoginContext(section(), new SaslClientCallbackHandler(null, "Client")).login();
            return "it provides no user";
        } catch (LoginException e) {
            return e.getMessage();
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
