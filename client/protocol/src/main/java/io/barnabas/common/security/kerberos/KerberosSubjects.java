package io.barnabas.common.security.kerberos;

import io.barnabas.common.security.jaas.JaasEntry;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;

/** Logs in by the JDK's Kerberos module, with a keytab or a ticket cache. */
public final class KerberosSubjects {
    private KerberosSubjects() {}

    /** A new subject with the principal and its keys or tickets. It may wait for the Kerberos server. */
    public static Subject login(JaasEntry entry) throws LoginException {
        AppConfigurationEntry[] entries = {
            new AppConfigurationEntry(entry.loginModule(), LoginModuleControlFlag.REQUIRED, entry.options())
        };
        Configuration configuration = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return entries;
            }
        };
        LoginContext context = new LoginContext("Kafka", new Subject(), callbacks -> {}, configuration);
        context.login();
        return context.getSubject();
    }
}
