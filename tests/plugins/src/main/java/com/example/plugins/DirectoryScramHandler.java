package com.example.plugins;

import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Knows every user. The password is the name followed by the JAAS option {@code suffix}. */
public final class DirectoryScramHandler implements AuthenticateCallbackHandler {
    private ScramMechanism scram;
    private Object suffix;

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        scram = ScramMechanism.forMechanismName(mechanism);
        suffix = entries.get(0).getOptions().get("suffix");
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException {
        String password = ((NameCallback) callbacks[0]).getDefaultName() + suffix;
        try {
            ((ScramCredentialCallback) callbacks[1])
                    .scramCredential(new ScramFormatter(scram).generateCredential(password, scram.minIterations()));
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        // Nothing is held.
    }
}
