package io.barnabas.server.security.oauth;

import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.SettingFiles;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.security.oauthbearer.IdentityProvider;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocketFactory;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the signature, times, issuer and audience of a JSON Web Token with the provider's public keys. Only asymmetric
 * signatures are accepted. Otherwise an attacker could sign a token with a public key.
 */
public final class SignedTokenValidator implements TokenValidator {
    private static final Logger LOG = LoggerFactory.getLogger(SignedTokenValidator.class);
    private static final String URL_KEY = "sasl.oauthbearer.jwks.endpoint.url";

    private final LogLimit logLimit = new LogLimit(Time.SYSTEM);
    private final JwtConsumer consumer;
    private final String subjectClaim;
    private final String scopeClaim;

    /**
     * @param settings the {@code sasl.*} settings of the listener and mechanism
     * @param sockets creates the connection to the provider; null for the JDK's trusted certificates
     * @throws ConfigException if the keys cannot be found there
     */
    public SignedTokenValidator(Map<String, Object> settings, SSLSocketFactory sockets) {
        this.subjectClaim = (String) settings.get("sasl.oauthbearer.sub.claim.name");
        this.scopeClaim = (String) settings.get("sasl.oauthbearer.scope.claim.name");
        JwtConsumerBuilder builder = new JwtConsumerBuilder()
                .setVerificationKeyResolver(keys(settings, sockets))
                .setJwsAlgorithmConstraints(new AlgorithmConstraints(
                        ConstraintType.PERMIT,
                        AlgorithmIdentifiers.RSA_USING_SHA256,
                        AlgorithmIdentifiers.RSA_USING_SHA384,
                        AlgorithmIdentifiers.RSA_USING_SHA512,
                        AlgorithmIdentifiers.RSA_PSS_USING_SHA256,
                        AlgorithmIdentifiers.RSA_PSS_USING_SHA384,
                        AlgorithmIdentifiers.RSA_PSS_USING_SHA512,
                        AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256,
                        AlgorithmIdentifiers.ECDSA_USING_P384_CURVE_AND_SHA384,
                        AlgorithmIdentifiers.ECDSA_USING_P521_CURVE_AND_SHA512,
                        AlgorithmIdentifiers.EDDSA))
                .setRequireExpirationTime()
                .setRequireIssuedAt()
                .setAllowedClockSkewInSeconds((Integer) settings.get("sasl.oauthbearer.clock.skew.seconds"));
        String issuer = (String) settings.get("sasl.oauthbearer.expected.issuer");
        if (issuer != null) {
            builder.setExpectedIssuer(issuer);
        }
        Collection<?> audience = (Collection<?>) settings.get("sasl.oauthbearer.expected.audience");
        // Without an expected audience, a token that names any audience is refused (RFC 7519, section 4.1.3).
        if (audience != null && !audience.isEmpty()) {
            builder.setExpectedAudience(audience.toArray(new String[0]));
        }
        this.consumer = builder.build();
    }

    private static VerificationKeyResolver keys(Map<String, Object> settings, SSLSocketFactory sockets) {
        String url = (String) settings.get(URL_KEY);
        IdentityProvider.throwIfNotAllowed(URL_KEY, url);
        URI uri;
        try {
            uri = URI.create(url);
        } catch (IllegalArgumentException e) {
            throw ConfigException.invalidValue(URL_KEY, url, "it is not a URL");
        }
        if ("file".equals(uri.getScheme())) {
            try {
                String json = SettingFiles.text(Path.of(uri));
                return new JwksVerificationKeyResolver(new JsonWebKeySet(json).getJsonWebKeys());
            } catch (IOException e) {
                throw ConfigException.invalidValue(URL_KEY, url, "the file cannot be read: " + e);
            } catch (JoseException e) {
                throw ConfigException.invalidValue(URL_KEY, url, "the file has no JSON Web Key Set");
            }
        }
        return new ProviderKeys(
                url, sockets, (Long) settings.get("sasl.oauthbearer.jwks.endpoint.refresh.ms"), Time.SYSTEM);
    }

    @Override
    public Token validate(String compactToken) throws InvalidTokenException {
        try {
            JwtClaims claims = consumer.processToClaims(compactToken);
            String name = claims.getClaimValue(subjectClaim, String.class);
            if (name == null || name.isBlank()) {
                throw refusal("it lacks the claim " + subjectClaim + ", which sasl.oauthbearer.sub.claim.name names");
            }
            Object scope = claims.getClaimValue(scopeClaim);
            if (scope != null && !(scope instanceof String) && !(scope instanceof Collection)) {
                throw refusal("the claim " + scopeClaim + " is neither a text nor a list");
            }
            return new Token(name, claims.getExpirationTime().getValueInMillis());
        } catch (InvalidJwtException | MalformedClaimException e) {
            if (e.getCause() instanceof MissingKeysException missing) {
                throw missing;
            }
            // The message can contain the token.
            throw refusal(
                    e instanceof InvalidJwtException invalid
                            ? invalid.getErrorDetails().stream()
                                    .map(detail -> reason(detail.getErrorCode()))
                                    .collect(Collectors.joining(", and "))
                            : "a claim has the wrong type");
        }
    }

    /** Explains one of jose4j's codes without any text of the token, which a client controls. */
    private static String reason(int code) {
        return switch (code) {
            case ErrorCodes.EXPIRED -> "it has expired";
            case ErrorCodes.NOT_YET_VALID, ErrorCodes.ISSUED_AT_INVALID_FUTURE ->
                "it is not valid yet, so compare the clocks";
            case ErrorCodes.AUDIENCE_MISSING, ErrorCodes.AUDIENCE_INVALID ->
                "its claim aud does not fit sasl.oauthbearer.expected.audience";
            case ErrorCodes.ISSUER_MISSING, ErrorCodes.ISSUER_INVALID ->
                "its claim iss is not exactly sasl.oauthbearer.expected.issuer";
            case ErrorCodes.EXPIRATION_MISSING, ErrorCodes.ISSUED_AT_MISSING -> "it lacks the claim exp or iat";
            case ErrorCodes.SIGNATURE_INVALID, ErrorCodes.SIGNATURE_MISSING -> "its signature is wrong or missing";
            default ->
                "it is malformed, or is not signed with a key from " + URL_KEY + " (code " + code + " of jose4j)";
        };
    }

    private InvalidTokenException refusal(String reason) {
        String leftOut = logLimit.admit();
        if (leftOut != null) {
            LOG.info("A token was refused: {}{}", reason, leftOut);
        }
        return new InvalidTokenException(reason);
    }
}
