package io.barnabas.common.security.jaas;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TextFiles;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.URIParameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/** Finds login entries in settings and in the file of the JVM's login configuration. */
public final class JaasConfig {
    /** The system property with the file's name. Operators set it in {@code KAFKA_OPTS}. */
    public static final String FILE_PROPERTY = "java.security.auth.login.config";

    private static final String FILE_SCHEME = "file:";
    private static final Pattern LINE = Pattern.compile("Line (\\d+)");

    private static String checkedProperty;

    private JaasConfig() {}

    /**
     * Reads the value of a {@code sasl.jaas.config}.
     *
     * @param key the setting, for messages
     * @throws ConfigException if it has another format, or not exactly one entry
     */
    public static JaasEntry parse(String key, Password value) {
        return only(new JaasParser(value.value(), key).entries(), key);
    }

    /**
     * A section of the JVM's login configuration file. The JDK reads it, because other code of the process reads it in
     * the same way: ZooKeeper's client, for example.
     *
     * @throws ConfigException if the file cannot be read or has another format
     */
    public static Optional<JaasEntry> section(String name) {
        List<JaasEntry> entries = entries(name);
        return entries.isEmpty() ? Optional.empty() : Optional.of(only(entries, "section " + name));
    }

    /**
     * The entry for one login module in a section that can have several, as a broker's section has.
     *
     * @throws ConfigException if the file cannot be read or has another format, or the section repeats this module
     */
    public static Optional<JaasEntry> section(String name, String loginModule) {
        List<JaasEntry> entries = entries(name).stream()
                .filter(entry -> entry.loginModule().equals(loginModule))
                .toList();
        if (entries.size() > 1) {
            throw new ConfigException("The JAAS section " + name + " has " + loginModule
                    + " more than once. Put all its options into one entry.");
        }
        return entries.stream().findFirst();
    }

    /**
     * The class names of the login modules in a section; empty if the section does not exist.
     *
     * @throws ConfigException if the file cannot be read or has another format
     */
    public static List<String> loginModules(String section) {
        return entries(section).stream().map(JaasEntry::loginModule).toList();
    }

    /**
     * Makes the JVM's login configuration skip the byte order marks of its file, for ZooKeeper's code. The JDK would take a mark for a
     * part of a section's name. A file that cannot be read is left to the JDK, whose failure the caller reports.
     *
     * @throws ConfigException if a file with a mark has another format
     */
    public static synchronized void skipMarksInJvm() {
        String property = System.getProperty(FILE_PROPERTY);
        // Only once, because the caller may wrap the configuration.
        if (property != null && !property.equals(checkedProperty)) {
            if (Files.isRegularFile(path(property)) && Files.isReadable(path(property))) {
                sectionsIfMarked(path(property)).ifPresent(Configuration::setConfiguration);
            }
            checkedProperty = property;
        }
    }

    private static List<JaasEntry> entries(String section) {
        String property = System.getProperty(FILE_PROPERTY);
        if (property == null) {
            return List.of();
        }
        Path path = path(property);
        if (!Files.isReadable(path)) {
            throw new ConfigException("The file in -D" + FILE_PROPERTY + "=" + property + " cannot be read");
        }
        AppConfigurationEntry[] entries =
                sectionsIfMarked(path).orElseGet(() -> sections(path, path)).getAppConfigurationEntry(section);
        return entries == null ? List.of() : copies(entries);
    }

    private static Path path(String property) {
        // A leading '=' replaces the files of the security properties, which are not searched here anyway.
        String file = property.startsWith("=") ? property.substring(1) : property;
        return file.startsWith(FILE_SCHEME)
                ? new File(URLDecoder.decode(
                                file.substring(FILE_SCHEME.length()).replace("+", "%2B"), UTF_8))
                        .toPath()
                : Path.of(file);
    }

    /** The JDK parses only files, so it gets a copy without the marks. Only this user can read the copy, which is deleted at once. */
    private static Optional<Configuration> sectionsIfMarked(Path file) {
        try {
            byte[] content = Files.readAllBytes(file);
            byte[] cleaned = TextFiles.cleaned(file.toString(), content);
            if (Arrays.equals(content, cleaned)) {
                return Optional.empty();
            }
            Path copy = Files.createTempFile("barnabas", ".jaas");
            try {
                return Optional.of(sections(file, Files.write(copy, cleaned)));
            } finally {
                Files.delete(copy);
            }
        } catch (IOException e) {
            throw new ConfigException("The file in -D" + FILE_PROPERTY + "=" + file + " cannot be read: " + e);
        }
    }

    private static Configuration sections(Path file, Path content) {
        try {
            return Configuration.getInstance("JavaLoginConfig", new URIParameter(content.toUri()));
        } catch (GeneralSecurityException | SecurityException e) {
            // The JDK's text can contain a part of a password. Only its line number is repeated.
            Matcher line = LINE.matcher(String.valueOf(e.getCause()));
            throw new ConfigException("The file " + file + " in -D" + FILE_PROPERTY + " has an error"
                    + (line.find() ? " in line " + line.group(1) : "")
                    + ". The format is: SECTION { CLASS required OPTION=\"value\" ... ; };");
        }
    }

    private static List<JaasEntry> copies(AppConfigurationEntry[] entries) {
        List<JaasEntry> copies = new ArrayList<>(entries.length);
        for (AppConfigurationEntry entry : entries) {
            @SuppressWarnings("unchecked")
            Map<String, String> options = (Map<String, String>) entry.getOptions();
            // "LoginModuleControlFlag: required"
            String flag = entry.getControlFlag().toString();
            copies.add(new JaasEntry(entry.getLoginModuleName(), flag.substring(flag.lastIndexOf(' ') + 1), options));
        }
        return copies;
    }

    private static JaasEntry only(List<JaasEntry> entries, String source) {
        if (entries.size() != 1) {
            throw new ConfigException("JAAS configuration in " + source + " needs exactly one login module. It has "
                    + entries.size() + ".");
        }
        return entries.get(0);
    }
}
