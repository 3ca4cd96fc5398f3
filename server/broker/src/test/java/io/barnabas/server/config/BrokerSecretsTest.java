package io.barnabas.server.config;

import static io.barnabas.server.config.Configs.config;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BrokerSecretsTest {
    private static final String KEY = "listener.name.ssl.ssl.keystore.password";
    /** Written by Apache Kafka 3.9.2 with password.encoder.secret=another-secret. */
    private static final String OF_APACHE =
            "initializationVector:Hcc0wVKDp9Kj+S29cQ3+lQ==,keyLength:128,salt:PRPo4JBuAKMyuy3pGOXaZ625CZRXnD"
                    + "P6vV1cTZP1bfVKulYZrZCLxb9sfjJ+5kAR47/FhcWqVZ7cZbqpvFmfOdi/JKkLyXL0iY+rHpYcMiH4YR2iIu5MsTLJ/fswc"
                    + "XtM1CKWeP3PNsD58voO1PCgnVBPs5KdQCzI8mmQf66YMY5X41VOhaA8Qba5of5M/m1SLtnhsrGsxwIQYb4AZopRMElB7ktL"
                    + "JWbJummR5/Rz53WHCVYl3KLlSRKmgU8sTpLQ1XOmgQwmmli57CEhXt6xQ/M2TPJezMm0uLaD10bDlYJQxHF/oH5Qh4XZBCc"
                    + "CPAuX2XUTE1vSUU1jbTIPrPt5QA==,keyFactoryAlgorithm:PBKDF2WithHmacSHA512,cipherAlgorithm:AES/CBC/"
                    + "PKCS5Padding,iterations:4096,passwordLength:7,encryptedPassword:ZsOW9BMWqp6knXj8NWus1A==";

    private final List<String> ignored = new ArrayList<>();

    private static BrokerSecrets secrets(String settings) {
        return new BrokerSecrets(config(settings));
    }

    private static String encrypt(BrokerSecrets secrets, String value) {
        return secrets.encrypt("0", Map.of(KEY, value), Map.of(), Map.of()).get(KEY);
    }

    @Test
    void shouldReadWhatApachesBrokerHasStored() {
        BrokerSecrets secrets = secrets("password.encoder.secret=another-secret");

        Map<String, String> clear = secrets.decrypt(Map.of(KEY, OF_APACHE, "log.cleaner.threads", "2"), ignored::add);

        assertEquals(Map.of(KEY, "secret1", "log.cleaner.threads", "2"), clear);
        assertEquals(List.of(), ignored);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password.encoder.secret=a",
                "password.encoder.secret=a;password.encoder.cipher.algorithm=AES/GCM/NoPadding",
                "password.encoder.secret=a;password.encoder.key.length=256;password.encoder.iterations=1024",
                "password.encoder.secret=a;password.encoder.keyfactory.algorithm=PBKDF2WithHmacSHA256",
            })
    void shouldReadWhatItHasWritten(String settings) {
        for (String secret :
                List.of("", "s", "fifteen letters", "sixteen letters!", "p\u00e4ssw\u00f6rd \ud83d\udd11")) {
            // When
            String stored = encrypt(secrets(settings), secret);
            // Then: a short secret can occur in the encrypted text by chance.
            assertTrue(secret.length() < 10 || !stored.contains(secret), stored);
            // A later change of the algorithms does not matter.
            assertEquals(
                    Map.of(KEY, secret),
                    secrets("password.encoder.secret=a").decrypt(Map.of(KEY, stored), ignored::add));
        }
    }

    @Test
    void shouldKeepTheStaticValueAndHideTheStoredOneIfItCannotBeDecrypted() {
        String stored = encrypt(secrets("password.encoder.secret=right"), "hidden-secret");

        assertEquals(Map.of(), secrets("password.encoder.secret=wrong").decrypt(Map.of(KEY, stored), ignored::add));
        assertEquals(Map.of(), secrets("").decrypt(Map.of(KEY, stored), ignored::add));
        assertEquals(
                Map.of(), secrets("password.encoder.secret=right").decrypt(Map.of(KEY, "hidden-secret"), ignored::add));

        String undecodable = "Stored configuration " + KEY + " is ignored: it cannot be decrypted with"
                + " password.encoder.secret. Was it stored with another secret?";
        assertEquals(
                List.of(
                        undecodable,
                        "Stored configuration " + KEY + " is ignored: Password encoder secret not configured",
                        undecodable),
                ignored);
    }

    @Test
    void shouldNotTakeGarbageForASecret() {
        // Given a text that decrypts with a wrong key to a valid padding and the right number of characters
        String stored = "initializationVector:qvBUz4YUZWN8ZdKDcMfOrg==,keyLength:128,salt:AA==,"
                + "keyFactoryAlgorithm:PBKDF2WithHmacSHA512,cipherAlgorithm:AES/CBC/PKCS5Padding,iterations:1,"
                + "passwordLength:15,encryptedPassword:BnYg3fj3Xk7c3HjxGPtzeA==";

        // When / Then
        assertEquals(
                Map.of(KEY, "fifteen letters"),
                secrets("password.encoder.secret=right").decrypt(Map.of(KEY, stored), ignored::add));
        assertEquals(Map.of(), secrets("password.encoder.secret=wrong").decrypt(Map.of(KEY, stored), ignored::add));
    }

    @Test
    void shouldLeaveUnchangedSecretsAsTheyAreStored() {
        // Given
        BrokerSecrets secrets = secrets("password.encoder.secret=another-secret");
        Map<String, String> stored = Map.of(KEY, OF_APACHE);
        Map<String, String> clear = secrets.decrypt(stored, ignored::add);

        // When
        Map<String, String> same =
                secrets.encrypt("0", Map.of(KEY, "secret1", "log.cleaner.threads", "2"), stored, clear);
        Map<String, String> other = secrets.encrypt("0", Map.of(KEY, "secret2"), stored, clear);

        // Then
        assertEquals(Map.of(KEY, OF_APACHE, "log.cleaner.threads", "2"), same);
        assertNotEquals(OF_APACHE, other.get(KEY));
        assertEquals(Map.of(KEY, "secret2"), secrets.decrypt(other, ignored::add));
    }

    @Test
    void shouldRefuseSecretsThatCannotBeStored() {
        ApiException withoutEncoder = assertThrows(ApiException.class, () -> encrypt(secrets(""), "s"));
        ApiException ofAll = assertThrows(ApiException.class, () -> secrets("password.encoder.secret=a")
                .encrypt("", Map.of("plugin.sasl.jaas.config", "s"), Map.of(), Map.of()));
        ApiException withoutCipher = assertThrows(
                ApiException.class,
                () -> encrypt(
                        secrets("password.encoder.secret=a;password.encoder.cipher.algorithm=ROT13"), "hidden-secret"));

        assertEquals(Errors.INVALID_CONFIG, withoutEncoder.error());
        assertEquals(
                "Invalid config value for resource ConfigResource(type=BROKER, name='0'): Password encoder secret not"
                        + " configured",
                withoutEncoder.getMessage());
        assertEquals(
                "Invalid config value for resource ConfigResource(type=BROKER, name=''): Password config can be defined"
                        + " only at broker level",
                ofAll.getMessage());
        assertTrue(withoutCipher.getMessage().contains("password.encoder.*"), withoutCipher.getMessage());
        assertFalse(withoutCipher.getMessage().contains("hidden-secret"));
    }

    @Test
    void shouldEncryptAgainWhatTheOldSecretHasEncrypted() {
        // Given
        String other = encrypt(secrets("password.encoder.secret=lost"), "s");
        Map<String, String> stored = Map.of(KEY, OF_APACHE, "listener.name.x.ssl.key.password", other, "no.such", "1");
        BrokerSecrets rotating = secrets("password.encoder.secret=new;password.encoder.old.secret=another-secret");

        // When
        Map<String, String> rotated = rotating.rotate(stored).orElseThrow();

        // Then
        assertEquals(
                "secret1",
                secrets("password.encoder.secret=new")
                        .decrypt(rotated, ignored::add)
                        .get(KEY));
        assertEquals(other, rotated.get("listener.name.x.ssl.key.password"));
        assertEquals("1", rotated.get("no.such"));
        assertEquals(Optional.empty(), rotating.rotate(rotated));
        assertEquals(Optional.empty(), secrets("password.encoder.secret=new").rotate(stored));
    }
}
