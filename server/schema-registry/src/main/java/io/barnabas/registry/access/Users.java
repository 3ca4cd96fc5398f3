package io.barnabas.registry.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TextFiles;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.common.security.jaas.JaasEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** The users of the REST API, from a file with lines {@code name: password, role, ...}. */
public final class Users {
    private static final String FILE_MODULE = "PropertyFileLoginModule";
    private static final String SCHEME = "Basic ";
    private static final String ANY_ROLE = "*";

    private final Map<String, StoredPassword> passwords = new HashMap<>();

    /**
     * Reads the file that the JVM's login configuration names.
     *
     * @param realm the section of the login configuration
     * @param roles the roles of which a user needs one
     * @throws ConfigException if there is no such section or file
     */
    public static Users ofRealm(String realm, List<String> roles) {
        JaasEntry entry = JaasConfig.section(realm)
                .orElseThrow(() -> new ConfigException("authentication.method=BASIC needs a file of users. Start with"
                        + " SCHEMA_REGISTRY_OPTS=-D" + JaasConfig.FILE_PROPERTY
                        + "=FILE, and name a section of that file in authentication.realm."));
        if (!entry.loginModule().endsWith(FILE_MODULE)) {
            throw new ConfigException("The section " + realm + " of the login configuration must have the module"
                    + " org.eclipse.jetty.jaas.spi." + FILE_MODULE + ". Others are not supported.");
        }
        // With these options, Jetty notices that a user is removed.
        for (String option : List.of("hotReload", "refreshInterval")) {
            if (!entry.options().getOrDefault(option, "0").matches("0|false")) {
                throw new ConfigException("The JAAS option " + option + " is not supported. Remove it, and restart the"
                        + " registry after each change of its users.");
            }
        }
        return new Users(Path.of(entry.required("file")), roles);
    }

    Users(Path file, List<String> roles) {
        Properties lines;
        try {
            lines = TextFiles.properties(file, UTF_8);
        } catch (IOException e) {
            throw new ConfigException("The file of users " + file + " cannot be read: " + e.getMessage());
        }
        for (String name : lines.stringPropertyNames()) {
            List<String> parts = Arrays.stream(lines.getProperty(name).split(","))
                    .map(String::trim)
                    .toList();
            boolean isAllowed = roles.contains(ANY_ROLE)
                    || parts.subList(1, parts.size()).stream().anyMatch(roles::contains);
            if (isAllowed) {
                passwords.put(name, new StoredPassword(name, parts.get(0)));
            }
        }
    }

    /** Whether a header {@code Authorization} has the name and the password of a user. */
    public boolean accept(String authorization) {
        if (authorization == null || !authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return false;
        }
        String text;
        try {
            text = new String(
                    Base64.getDecoder()
                            .decode(authorization.substring(SCHEME.length()).trim()),
                    UTF_8);
        } catch (IllegalArgumentException e) {
            return false;
        }
        int colon = text.indexOf(':');
        StoredPassword password = colon < 0 ? null : passwords.get(text.substring(0, colon));
        return password != null && password.matches(text.substring(colon + 1));
    }
}
