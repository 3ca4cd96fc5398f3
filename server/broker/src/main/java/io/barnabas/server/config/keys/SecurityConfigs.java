package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.className;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.int64;
import static io.barnabas.common.config.ConfigKey.password;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.Password;
import io.barnabas.common.config.Validators;
import java.util.List;

/** The settings of authorization, principals, delegation tokens and the encoding of stored secrets. */
public final class SecurityConfigs {
    public static final ConfigKey<String> AUTHORIZER_CLASS_NAME = string(
                    "authorizer.class.name", "", LOW, "Class that decides who may do what; empty allows everything.")
            .validatedBy(Validators.nonNull());
    public static final ConfigKey<Integer> CONNECTION_FAILED_AUTHENTICATION_DELAY_MS = int32(
                    "connection.failed.authentication.delay.ms",
                    100,
                    LOW,
                    "A connection that failed to authenticate is closed after this pause, milliseconds.")
            .atLeast(0);
    public static final ConfigKey<Long> CONNECTIONS_MAX_REAUTH_MS = int64(
            "connections.max.reauth.ms",
            0L,
            MEDIUM,
            "SASL clients must re-authenticate within this time, milliseconds; 0 never.");
    public static final ConfigKey<Long> DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS = int64(
                    "delegation.token.expiry.check.interval.ms",
                    3_600_000L,
                    LOW,
                    "Pause between searches for expired delegation tokens, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Long> DELEGATION_TOKEN_EXPIRY_TIME_MS = int64(
                    "delegation.token.expiry.time.ms",
                    86_400_000L,
                    MEDIUM,
                    "A delegation token not renewed is valid for this long, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Password> DELEGATION_TOKEN_MASTER_KEY =
            password("delegation.token.master.key", MEDIUM, "Old name of delegation.token.secret.key.");
    public static final ConfigKey<Long> DELEGATION_TOKEN_MAX_LIFETIME_MS = int64(
                    "delegation.token.max.lifetime.ms",
                    604_800_000L,
                    MEDIUM,
                    "A delegation token cannot be renewed beyond this age, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Password> DELEGATION_TOKEN_SECRET_KEY = password(
            "delegation.token.secret.key",
            MEDIUM,
            "Secret by which delegation tokens are signed; the same on all brokers.");
    public static final ConfigKey<String> PASSWORD_ENCODER_CIPHER_ALGORITHM = string(
            "password.encoder.cipher.algorithm",
            "AES/CBC/PKCS5Padding",
            LOW,
            "Cipher for secrets stored as dynamic configuration.");
    public static final ConfigKey<Integer> PASSWORD_ENCODER_ITERATIONS = int32(
                    "password.encoder.iterations", 4096, LOW, "Rounds of the key derivation for stored secrets.")
            .atLeast(1024);
    public static final ConfigKey<Integer> PASSWORD_ENCODER_KEY_LENGTH = int32(
                    "password.encoder.key.length", 128, LOW, "Key length of that cipher, bits.")
            .atLeast(8);
    public static final ConfigKey<String> PASSWORD_ENCODER_KEYFACTORY_ALGORITHM = string(
            "password.encoder.keyfactory.algorithm",
            null,
            LOW,
            "Key derivation of that cipher; unset picks the best the JVM has.");
    public static final ConfigKey<Password> PASSWORD_ENCODER_OLD_SECRET = password(
            "password.encoder.old.secret", MEDIUM, "Former password.encoder.secret, while it is being changed.");
    public static final ConfigKey<Password> PASSWORD_ENCODER_SECRET = password(
            "password.encoder.secret",
            MEDIUM,
            "Secret that encrypts stored secrets; needed to change them dynamically.");

    static final List<ConfigKey<?>> KEYS = List.of(
            AUTHORIZER_CLASS_NAME,
            CONNECTION_FAILED_AUTHENTICATION_DELAY_MS,
            CONNECTIONS_MAX_REAUTH_MS,
            DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS,
            DELEGATION_TOKEN_EXPIRY_TIME_MS,
            DELEGATION_TOKEN_MASTER_KEY,
            DELEGATION_TOKEN_MAX_LIFETIME_MS,
            DELEGATION_TOKEN_SECRET_KEY,
            PASSWORD_ENCODER_CIPHER_ALGORITHM,
            PASSWORD_ENCODER_ITERATIONS,
            PASSWORD_ENCODER_KEY_LENGTH,
            PASSWORD_ENCODER_KEYFACTORY_ALGORITHM,
            PASSWORD_ENCODER_OLD_SECRET,
            PASSWORD_ENCODER_SECRET,
            className(
                            "principal.builder.class",
                            "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder",
                            MEDIUM,
                            "Class that makes a principal out of an authenticated connection.")
                    .perBroker(),
            string("security.providers", null, LOW, "Classes that add security providers to the JVM."));

    private SecurityConfigs() {}
}
