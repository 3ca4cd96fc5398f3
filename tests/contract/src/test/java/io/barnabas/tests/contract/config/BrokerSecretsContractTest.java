package io.barnabas.tests.contract.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.KafkaConfig;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.security.PasswordEncoder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Apache's brokers read the secrets that ours store, and the other way round. */
@Tag("slow")
class BrokerSecretsContractTest {
    private static final String KEY = "listener.name.ssl.ssl.key.password";
    private static final String SECRET = "encoder-secret";

    @ParameterizedTest
    @ValueSource(strings = {"AES/CBC/PKCS5Padding", "AES/GCM/NoPadding"})
    void shouldShareSecretsWithApachesBrokers(String cipher) throws GeneralSecurityException {
        // Given
        PasswordEncoder theirs = PasswordEncoder.encrypting(new Password(SECRET), null, cipher, 128, 4096);
        BrokerSecrets ours = new BrokerSecrets(KafkaConfig.of(Map.of(
                "zookeeper.connect",
                "localhost:2181",
                "password.encoder.secret",
                SECRET,
                "password.encoder.cipher.algorithm",
                cipher)));
        List<String> ignored = new ArrayList<>();
        for (String secret : List.of("p", "pässwörd", "a long secret with \"quotes\"; and = and ,")) {
            // When
            String stored =
                    ours.encrypt("0", Map.of(KEY, secret), Map.of(), Map.of()).get(KEY);
            Map<String, String> read = ours.decrypt(Map.of(KEY, theirs.encode(new Password(secret))), ignored::add);
            // Then
            assertEquals(secret, theirs.decode(stored).value());
            assertEquals(Map.of(KEY, secret), read);
        }
        assertEquals(List.of(), ignored);
    }
}
