package com.example.plugins;

import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import org.apache.kafka.common.security.plain.PlainLoginModule;

/** A JAAS module for PLAIN that reads the user's name from the option {@code account}. */
public final class VaultLoginModule extends PlainLoginModule {
    @Override
    public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> shared, Map<String, ?> options) {
        if (options.get("account") instanceof String user) {
            subject.getPublicCredentials().add(user);
        }
    }
}
