package io.barnabas.common.security.tls;

import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A certificate whose expiry would break connections. The log, the metrics, the doctor and the console all take from here when its
 * renewal is due.
 *
 * @param use who presents it, in words that can follow "the certificate of", such as {@code listener INTERNAL}
 * @param isAuthority whether it belongs to a CA above the presenter's own certificate
 */
public record WatchedCertificate(String use, X509Certificate certificate, boolean isAuthority) {
    private static final long MAX_NOTICE_MS = TimeUnit.DAYS.toMillis(30);
    private static final int NOTICES_PER_LIFETIME = 10;

    /**
     * Returns the certificates of a chain, and that of the trusted CA which has issued the chain. Other CAs of the trust store are left
     * out, because trust stores collect CAs that nothing needs.
     *
     * @param chain the presenter's own certificate first
     * @param trustStore can be null
     */
    public static List<WatchedCertificate> of(String use, List<? extends Certificate> chain, KeyStore trustStore) {
        List<WatchedCertificate> watched = new ArrayList<>();
        List<X509Certificate> presented =
                chain.stream().map(X509Certificate.class::cast).toList();
        for (X509Certificate certificate : Chains.withIssuer(presented, trustStore)) {
            watched.add(new WatchedCertificate(use, certificate, !watched.isEmpty()));
        }
        return watched;
    }

    /** Returns the certificates of all private keys in a key store, as {@link #of} does for one chain. Both stores can be null. */
    public static List<WatchedCertificate> ofStores(String use, KeyStore keyStore, KeyStore trustStore) {
        return Chains.ofKeys(keyStore).stream()
                .flatMap(chain -> of(use, chain, trustStore).stream())
                .toList();
    }

    /** Returns a sentence for each certificate whose renewal is due, with all its uses. The one that expires first comes first. */
    public static List<String> warnings(List<WatchedCertificate> certificates, long nowMs) {
        Map<X509Certificate, List<WatchedCertificate>> due = certificates.stream()
                .filter(each -> each.dueMs() <= nowMs)
                .sorted(Comparator.comparingLong(WatchedCertificate::expiryMs))
                .collect(Collectors.groupingBy(
                        WatchedCertificate::certificate, LinkedHashMap::new, Collectors.toList()));
        return due.values().stream().map(uses -> warning(uses, nowMs)).toList();
    }

    private static String warning(List<WatchedCertificate> uses, long nowMs) {
        WatchedCertificate first = uses.get(0);
        List<String> names =
                uses.stream().map(WatchedCertificate::use).distinct().toList();
        int last = names.size() - 1;
        return (first.isAuthority
                        ? "The CA certificate " + first.subject() + " in the chain of "
                        : "The certificate " + first.subject() + " of ")
                + (last == 0 ? "" : String.join(", ", names.subList(0, last)) + " and ") + names.get(last)
                + (first.hasExpired(nowMs) ? " expired on " : " expires on ")
                + date(first.certificate.getNotAfter()) + ".";
    }

    /** The certificate's distinguished name, or its first alternative name if the distinguished name is empty. */
    public String subject() {
        return subject(certificate);
    }

    static String subject(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        try {
            Collection<List<?>> names = subject.isEmpty() ? certificate.getSubjectAlternativeNames() : null;
            return names != null && names.iterator().next().get(1) instanceof String name ? name : subject;
        } catch (CertificateParsingException e) {
            return subject;
        }
    }

    static String date(Date date) {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd 'at' HH:mm:ss 'UTC'", Locale.ROOT)
                .format(date.toInstant().atOffset(ZoneOffset.UTC));
    }

    public long expiryMs() {
        return certificate.getNotAfter().getTime();
    }

    public boolean hasExpired(long nowMs) {
        return expiryMs() < nowMs;
    }

    /**
     * The time from which the certificate is reported: the last tenth of its lifetime, but at most its last 30 days. A fixed period would
     * report a short-lived certificate all the time, although a tool such as cert-manager renews it after two thirds of its lifetime.
     */
    public long dueMs() {
        long lifetimeMs = expiryMs() - certificate.getNotBefore().getTime();
        return expiryMs() - Math.min(MAX_NOTICE_MS, lifetimeMs / NOTICES_PER_LIFETIME);
    }
}
