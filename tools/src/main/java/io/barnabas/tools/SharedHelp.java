package io.barnabas.tools;

/** Descriptions of options that many commands have. */
public final class SharedHelp {
    public static final String BOOTSTRAP_SERVER =
            "Brokers to contact first, separated by commas. One that answers is enough. Required, unless the environment names them.";
    public static final String CLIENT_SETTINGS =
            "A properties file with client settings, such as those of TLS and SASL.";
    public static final String ACCEPT_NEVER_SAFE =
            "Accept the outage of partitions that need all their replicas: those with"
                    + " one replica, or with no more than min.insync.replicas.";

    private SharedHelp() {}
}
