package io.barnabas.common.security.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The certificate chains in key stores. A chain begins with the certificate of a server or client, and continues with its CAs. */
final class Chains {
    private Chains() {}

    /** The chain of each private key; none if the store is null. */
    static List<List<X509Certificate>> ofKeys(KeyStore keyStore) {
        List<List<X509Certificate>> chains = new ArrayList<>();
        try {
            for (String alias : aliases(keyStore)) {
                Certificate[] chain = keyStore.getCertificateChain(alias);
                if (chain != null && chain.length > 0 && chain[0] instanceof X509Certificate) {
                    chains.add(Arrays.stream(chain)
                            .map(X509Certificate.class::cast)
                            .toList());
                }
            }
        } catch (KeyStoreException e) {
            throw new IllegalStateException("Could not read the loaded key store", e);
        }
        return chains;
    }

    /**
     * Appends the certificate of the CA that has issued the end of the chain, if the trust store has it. A CA that was renewed with the
     * same key can be there twice, and then the certificate that lasts longer counts.
     */
    static List<X509Certificate> withIssuer(List<X509Certificate> chain, KeyStore trustStore) {
        X509Certificate last = chain.get(chain.size() - 1);
        X509Certificate issuer = null;
        try {
            for (String alias : aliases(trustStore)) {
                if (trustStore.getCertificate(alias) instanceof X509Certificate trusted
                        && hasIssued(trusted, last)
                        && (issuer == null || trusted.getNotAfter().after(issuer.getNotAfter()))) {
                    issuer = trusted;
                }
            }
        } catch (KeyStoreException e) {
            throw new IllegalStateException("Could not read the loaded trust store", e);
        }
        List<X509Certificate> longer = new ArrayList<>(chain);
        if (issuer != null && !chain.contains(issuer)) {
            longer.add(issuer);
        }
        return longer;
    }

    /** The name alone would not do, because the successor of a CA often has the same name and another key. */
    private static boolean hasIssued(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static List<String> aliases(KeyStore store) throws KeyStoreException {
        return store == null ? List.of() : Collections.list(store.aliases());
    }
}
