package com.example.plugins;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;

/**
 * Accepts a user's name followed by the JAAS option {@code suffix} as the password. It never answers for the user {@code hangs},
 * and fails for {@code throws}. When it is closed, it creates the file in the option {@code closed}.
 */
public final class DirectoryPlainHandler implements AuthenticateCallbackHandler {
    private Map<String, ?> options;

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        if (!((List<?>) configs.get("sasl.enabled.mechanisms")).contains(mechanism)) {
            throw new IllegalArgumentException("These are not the parsed settings of the listener");
        }
        options = entries.get(0).getOptions();
    }

    @Override
    public void handle(Callback[] callbacks) {
        String user = ((NameCallback) callbacks[0]).getDefaultName();
        if (user.equals("hangs")) {
            new Semaphore(0).acquireUninterruptibly();
        } else if (user.equals("throws")) {
            throw new IllegalStateException("The directory is down");
        }
        PlainAuthenticateCallback check = (PlainAuthenticateCallback) callbacks[1];
        check.authenticated(new String(check.password()).equals(user + options.get("suffix")));
    }

    @Override
    public void close() {
        try {
            if (options.get("closed") instanceof String file) {
                Files.writeString(Path.of(file), "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
