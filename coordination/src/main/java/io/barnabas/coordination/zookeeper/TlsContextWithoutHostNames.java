package io.barnabas.coordination.zookeeper;

import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception.SSLContextException;
import org.jspecify.annotations.Nullable;

/**
 * Creates the TLS context of clients that do not verify host names. Netty 4.2 verifies them in each context that it
 * creates itself, unless its caller forbids it. ZooKeeper's client does not forbid it. So the client gets a finished
 * context from this class.
 *
 * <p>ZooKeeper creates this object by the name of its class. Therefore the settings are static, and the last ones apply.
 */
public final class TlsContextWithoutHostNames implements Supplier<SSLContext> {
    private static volatile @Nullable ZKClientConfig settings;

    static void use(ZKClientConfig client) {
        settings = client;
    }

    @Override
    public SSLContext get() {
        try (ClientX509Util tls = new ClientX509Util()) {
            // Reads the files again for each connection, so that a renewed certificate is used.
            return tls.createSSLContextAndOptionsFromConfig(settings).getSSLContext();
        } catch (SSLContextException e) {
            throw new IllegalStateException("The TLS settings towards ZooKeeper cannot be used", e);
        }
    }
}
