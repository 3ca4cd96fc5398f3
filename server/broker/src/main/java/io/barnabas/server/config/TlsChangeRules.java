package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.server.config.keys.SslConfigs;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks changed certificates and keys of listeners before they are stored (KIP-226) or used. Without this check, a
 * mistake would end all new connections.
 */
public final class TlsChangeRules {
    private TlsChangeRules() {}

    /**
     * Reads the key stores of listeners whose TLS settings change.
     *
     * @throws ConfigException if a listener could not use them; the message contains no secret
     */
    static void throwIfInvalid(KafkaConfig before, KafkaConfig after) {
        for (Listener listener : after.listeners().listeners()) {
            if (listener.securityProtocol() != SecurityProtocol.SSL
                    && listener.securityProtocol() != SecurityProtocol.SASL_SSL) {
                continue;
            }
            ListenerSettings present = new ListenerSettings(before, listener.name());
            ListenerSettings settings = new ListenerSettings(after, listener.name());
            if (before.listeners().listener(listener.name()).isEmpty()) {
                read(listener.name(), settings);
            } else if (!settings.tls().equals(present.tls())) {
                throwIfInvalid(after, listener.name(), readIfPossible(present), read(listener.name(), settings));
            }
        }
    }

    /**
     * Checks the changed TLS settings of one listener against its present ones. A changed setting applies to one broker, so the others
     * still have the present settings. Changed files are not checked like this, because they are often replaced on all brokers at once.
     */
    private static void throwIfInvalid(
            KafkaConfig config, String listener, Optional<TlsContext> present, TlsContext renewed) {
        throwIfNoReplacement(
                config, listener, present.map(TlsContext::ownCertificates).orElse(List.of()), renewed);
        if (present.isPresent() && config.listeners().betweenBrokers().contains(listener)) {
            TrustCheck.throwIfNotCompatible(present.get(), renewed);
        }
    }

    /**
     * Checks that a new certificate can take the place of a listener's present ones.
     *
     * @param config the settings with the new certificate
     * @param present empty if they are not known
     * @throws ConfigException if other brokers would not trust it, or if it has other names and that is not allowed
     */
    public static void throwIfNoReplacement(
            KafkaConfig config, String listener, List<X509Certificate> present, TlsContext renewed) {
        throwIfOtherNames(listener, new ListenerSettings(config, listener), present, renewed.ownCertificates());
        if (config.listeners().betweenBrokers().contains(listener)) {
            TrustCheck.throwIfNotTrusted(listener, renewed);
        }
    }

    private static void throwIfOtherNames(
            String listener,
            ListenerSettings after,
            List<X509Certificate> present,
            List<X509Certificate> certificates) {
        if (present.isEmpty()) {
            return;
        }
        if (!after.get(SslConfigs.SSL_ALLOW_DN_CHANGES)
                && !subjects(certificates).equals(subjects(present))) {
            throw new ConfigException("The listener " + listener + " has a certificate for " + subjects(present)
                    + ", and the new one is for " + subjects(certificates)
                    + ". ssl.allow.dn.changes=true allows this.");
        }
        if (!after.get(SslConfigs.SSL_ALLOW_SAN_CHANGES)
                && !alternativeNames(certificates).containsAll(alternativeNames(present))) {
            throw new ConfigException("The listener " + listener + " has a certificate with the alternative names "
                    + alternativeNames(present) + ", and the new one has only " + alternativeNames(certificates)
                    + ". ssl.allow.san.changes=true allows this.");
        }
    }

    private static TlsContext read(String listener, ListenerSettings settings) {
        try {
            TlsContext tls = TlsContext.forServer(TlsConfig.of(settings.currentTls()));
            tls.throwIfKeysDoNotMatch();
            return tls;
        } catch (ConfigException e) {
            throw new ConfigException("The listener " + listener + " cannot use these TLS settings: " + e.getMessage());
        }
    }

    /** Reads the key stores; empty if the files cannot be read any more. */
    private static Optional<TlsContext> readIfPossible(ListenerSettings settings) {
        try {
            return Optional.of(TlsContext.forServer(TlsConfig.of(settings.currentTls())));
        } catch (ConfigException e) {
            return Optional.empty();
        }
    }

    private static Set<String> subjects(List<X509Certificate> certificates) {
        Set<String> subjects = new TreeSet<>();
        certificates.forEach(each -> subjects.add(each.getSubjectX500Principal().getName()));
        return subjects;
    }

    private static Set<String> alternativeNames(List<X509Certificate> certificates) {
        Set<String> names = new TreeSet<>();
        for (X509Certificate certificate : certificates) {
            try {
                Collection<List<?>> ofCertificate = certificate.getSubjectAlternativeNames();
                for (List<?> typeAndName : ofCertificate == null ? List.<List<?>>of() : ofCertificate) {
                    Object name = typeAndName.get(1);
                    names.add(name instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : name.toString());
                }
            } catch (CertificateParsingException e) {
                throw new ConfigException("The alternative names of a certificate cannot be read: " + e.getMessage());
            }
        }
        return names;
    }
}
