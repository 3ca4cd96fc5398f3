package com.example.plugins;

import javax.security.auth.callback.Callback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;

/** Supplies the password {@code root-directory}. The name comes from the JAAS module. */
public final class VaultClientHandler extends SaslClientCallbackHandler {
    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof PasswordCallback password) {
                password.setPassword("root-directory".toCharArray());
            } else {
                super.handle(new Callback[] {callback});
            }
        }
    }
}
