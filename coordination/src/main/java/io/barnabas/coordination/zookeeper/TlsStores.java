package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.CoordinationException;
import java.io.FileNotFoundException;
import java.nio.file.NoSuchFileException;
import java.security.UnrecoverableKeyException;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.SSLContextAndOptions;
import org.apache.zookeeper.common.X509Exception.KeyManagerException;
import org.apache.zookeeper.common.X509Exception.SSLContextException;
import org.apache.zookeeper.common.X509Exception.TrustManagerException;
import org.apache.zookeeper.common.ZKConfig;
import org.jspecify.annotations.Nullable;

/**
 * Loads the key store and the trust store in ZooKeeper's settings, and says which setting is wrong.
 *
 * @param keyStore how the user spells the key store's settings, without {@code .location}
 * @param trustStore the same for the trust store
 */
record TlsStores(String keyStore, String trustStore) {
    /**
     * Creates the TLS context from the stores.
     *
     * @throws CoordinationException if a file cannot be used; the message names its setting
     */
    SSLContextAndOptions load(ZKConfig config) {
        try (ClientX509Util tls = new ClientX509Util()) {
            return tls.createSSLContextAndOptionsFromConfig(config);
        } catch (SSLContextException | RuntimeException e) {
            throw new CoordinationException(explain(e, config), e);
        }
    }

    private String explain(Throwable thrown, ZKConfig config) {
        if (find(thrown, KeyManagerException.class) != null) {
            return explain(keyStore, config.getProperty(TlsProperties.KEY_STORE), thrown);
        }
        if (find(thrown, TrustManagerException.class) != null) {
            return explain(trustStore, config.getProperty(TlsProperties.TRUST_STORE), thrown);
        }
        return "TLS cannot be set up: " + deepest(thrown).getMessage();
    }

    private static String explain(String setting, String file, Throwable thrown) {
        String problem = setting + ".location=" + file + " cannot be used: ";
        if (find(thrown, FileNotFoundException.class) != null || find(thrown, NoSuchFileException.class) != null) {
            return problem + "there is no such file, or this user may not read it.";
        }
        if (find(thrown, UnrecoverableKeyException.class) != null) {
            return problem + "correct " + setting + ".password.";
        }
        return problem + deepest(thrown).getMessage() + ". Check the file, " + setting + ".type and " + setting
                + ".password.";
    }

    /** The first of the causes with that type. */
    static <T extends Throwable> @Nullable T find(Throwable thrown, Class<T> type) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
        }
        return null;
    }

    private static Throwable deepest(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
