package io.barnabas.tools.resources;

import io.barnabas.cli.UsageException;
import io.barnabas.common.TextFiles;
import io.barnabas.common.config.Password;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads passwords from the files and variables that the options name. No message repeats such a name, because a user may give the
 * password in its place by mistake.
 */
record Passwords(ResourcesOptions options, Map<String, String> environment) {
    boolean hasSource(Resources.User user) {
        return options.secretFiles.containsKey(user.secret()) || options.secretVariables.containsKey(user.secret());
    }

    boolean isReset(Resources.User user) {
        return options.resets.contains(user.name()) || options.resets.contains(user.principal());
    }

    /** @throws UsageException if {@code --reset-password} names a user who has no password in the files */
    void checkResets(Collection<Resources.User> users) {
        Set<String> unknown = new TreeSet<>(options.resets);
        users.stream().filter(user -> user.secret() != null).forEach(user -> {
            unknown.remove(user.name());
            unknown.remove(user.principal());
        });
        if (!unknown.isEmpty()) {
            throw new UsageException("--reset-password names " + String.join(", ", unknown)
                    + ", but the files have no such user with the authentication " + Resources.SCRAM);
        }
    }

    /** @throws TerseException if the password cannot be read, or is empty */
    Password read(Resources.User user) {
        String file = options.secretFiles.get(user.secret());
        String source = (file == null ? "The variable of --secret-env " : "The file of --secret-file ") + user.secret();
        String text;
        try {
            text = file == null
                    ? environment.get(options.secretVariables.get(user.secret()))
                    : TextFiles.read(Path.of(file), StandardCharsets.UTF_8);
        } catch (IOException | InvalidPathException e) {
            throw new TerseException(source + " does not exist, or cannot be read as text in UTF-8.");
        }
        if (text == null) {
            throw new TerseException(source + " is not set.");
        }
        List<String> lines = text.lines().filter(line -> !line.isEmpty()).toList();
        if (lines.size() != 1 || text.indexOf(0) >= 0) {
            throw new TerseException(source + " must have exactly one line of text: the password.");
        }
        return new Password(lines.get(0));
    }
}
