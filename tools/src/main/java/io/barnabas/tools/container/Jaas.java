package io.barnabas.tools.container;

import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** Users from variables, and their options in JAAS configurations. */
final class Jaas {
    /** The file that {@code scripts/container/run} passes to the JVM. Its name must not be that of a mounted file. */
    static final String FILE = "barnabas_jaas.conf";

    /** The logins for commands that are run in the container. The server does not read this file. */
    static final String COMMANDS_FILE = "barnabas_commands_jaas.conf";

    private static final String OPTION = "-D" + JaasConfig.FILE_PROPERTY;
    private static final String BITNAMI_FILE = "/opt/bitnami/kafka/config/kafka_jaas.conf";
    private static final String LIST = "[;,\\s]+";

    private Jaas() {}

    /**
     * Whether an option names a JAAS file that Bitnami's image would generate, as its charts up to 23 do. The start script removes
     * that option for the server.
     */
    static boolean expectsGeneratedFile(Container container, Variables variables) {
        return variables.hasJvmOption(OPTION + "=" + BITNAMI_FILE) && !container.has(BITNAMI_FILE);
    }

    /**
     * Writes the logins for commands, and links Bitnami's path to them. Each start first deletes the link's target, so the link never
     * counts as a file of the user.
     */
    static void writeForCommands(Container container, String sections) {
        container.write(COMMANDS_FILE, sections);
        Path link = container.path(BITNAMI_FILE);
        Path file = container.written(COMMANDS_FILE);
        try {
            if (!Files.exists(link)) {
                Files.createSymbolicLink(link, file);
            }
        } catch (IOException e) {
            container.say(
                    link + " cannot be written. Run commands in this container with KAFKA_OPTS=" + OPTION + "=" + file);
        }
    }

    /** Whether the JVM gets a JAAS file of the user. The JVM reads only one, and the user's option comes last. */
    static boolean hasUsersFile(Container container, Variables variables) {
        return Files.exists(container.written(FILE))
                || (variables.hasJvmOption(OPTION) && !expectsGeneratedFile(container, variables));
    }

    /**
     * The passwords in PREFIX_PASSWORDS by the names in PREFIX_USERS. Unlike Bitnami's images, this one has no default password.
     *
     * @param defaultUser the name if only a password is set
     */
    static Map<String, String> users(Variables variables, String prefix, String defaultUser) {
        String[] names = entries(variables.get(prefix + "_USERS", ""));
        String[] passwords = entries(variables.get(prefix + "_PASSWORDS", ""));
        if (names.length == 0 && passwords.length > 0) {
            names = entries(defaultUser);
        }
        if (names.length != passwords.length) {
            throw new TerseException(
                    prefix + "_USERS and " + prefix + "_PASSWORDS must have the same number of entries.");
        }
        Map<String, String> users = new LinkedHashMap<>();
        for (int i = 0; i < names.length; i++) {
            users.put(names[i], passwords[i]);
        }
        return users;
    }

    private static String[] entries(String list) {
        return Arrays.stream(list.split(LIST)).filter(entry -> !entry.isEmpty()).toArray(String[]::new);
    }

    /** A section for ZooKeeper's login with a password. */
    static String section(String name, String options) {
        return name + " {\n  org.apache.zookeeper.server.auth.DigestLoginModule required" + options + ";\n};\n";
    }

    /** The options with which a client logs in. */
    static String login(String user, String password) {
        return "username=" + quoted(user) + " password=" + quoted(password);
    }

    /** The options with which a server accepts these users. Each follows the separator. */
    static String accounts(Map<String, String> users, String separator) {
        StringBuilder options = new StringBuilder();
        users.forEach((user, password) -> options.append(separator + "user_" + user + "=" + quoted(password)));
        return options.toString();
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
