package io.barnabas.common.security.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS by BoringSSL, which takes less CPU time than the JDK's. It needs the jars {@code netty-tcnative-classes} and
 * {@code netty-tcnative-boringssl-static} in the class path.
 */
final class NativeTls {
    private static final Logger LOG = LoggerFactory.getLogger(NativeTls.class);

    private NativeTls() {}

    /**
     * Makes engines with the versions, cipher suites and client authentication of an engine of the JDK.
     *
     * @param trustManagers null for the certificates that the JDK trusts
     * @return null if the library is absent or cannot be used with these settings
     */
    static Supplier<SSLEngine> serverEngines(SSLEngine model, KeyManager[] keyManagers, TrustManager[] trustManagers) {
        if (!OpenSsl.isAvailable()) {
            if (!(OpenSsl.unavailabilityCause() instanceof ClassNotFoundException)) {
                LOG.warn(
                        "BoringSSL cannot be loaded, so the JDK encrypts. Check that its jar is for this platform: {}",
                        OpenSsl.unavailabilityCause().getMessage());
            }
            return null;
        }
        SslContextBuilder builder = SslContextBuilder.forServer(keyManagers[0])
                .sslProvider(SslProvider.OPENSSL)
                .protocols(model.getEnabledProtocols())
                .ciphers(List.of(model.getEnabledCipherSuites()), SupportedCipherSuiteFilter.INSTANCE)
                .clientAuth(clientAuth(model));
        if (trustManagers != null) {
            builder.trustManager(trustManagers[0]);
        }
        try {
            SslContext context = builder.build();
            return () -> context.newEngine(ByteBufAllocator.DEFAULT);
        } catch (SSLException | IllegalArgumentException e) {
            LOG.warn("BoringSSL cannot be used with these ssl.* settings. The JDK encrypts: {}", e.getMessage());
            return null;
        }
    }

    private static ClientAuth clientAuth(SSLEngine model) {
        if (model.getNeedClientAuth()) {
            return ClientAuth.REQUIRE;
        }
        return model.getWantClientAuth() ? ClientAuth.OPTIONAL : ClientAuth.NONE;
    }
}
