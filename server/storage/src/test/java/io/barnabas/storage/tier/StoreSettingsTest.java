package io.barnabas.storage.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.config.ConfigException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreSettingsTest {
    private static final String APACHE = "remote.log.storage.system.enable=true remote.log.storage.manager.class.name="
            + StoreSettings.MANAGER_CLASS + " rsm.config.url=s3://bucket/a/b";

    @Test
    void shouldReadOurSettingsAndThoseForApache() {
        Optional<StoreSettings> expected = Optional.of(new StoreSettings("s3://bucket/a/b", "", "", false));

        assertEquals(expected, of("barnabas.tier.url=s3://bucket/a/b/"));
        assertEquals(expected, of(APACHE));
        assertEquals(expected, of(APACHE + " barnabas.tier.url=s3://bucket/a/b"));
        assertEquals(Optional.empty(), of(APACHE.replace("true", "false")));
        assertEquals(Optional.empty(), of("remote.log.storage.manager.class.name=Other"));
    }

    @Test
    void shouldKnowTheSettingsThatApacheAddsForThePlugin() {
        StoreSettings.throwIfUnknown(Map.of("url", "s3://b", "cluster.id", "c", "broker.id", 1), "");

        assertThrows(ConfigException.class, () -> StoreSettings.throwIfUnknown(Map.of("endpoint", "http://host"), ""));
    }

    @Test
    void shouldFindAnotherStoreByItsLocation() {
        StoreSettings own = new StoreSettings("s3://own", "", "eu", false);

        for (StoreSettings other : List.of(
                new StoreSettings("s3://other/a", "", "eu", false),
                new StoreSettings("s3://other", "http://host:9000", "eu", true),
                new StoreSettings("file:///data at home", "", "eu", false))) {
            assertEquals(other, own.withLocation(other.location()));
        }
    }

    @Test
    void shouldUseThePathStyleWithAnEndpointUnlessItIsSwitchedOff() {
        String settings = "barnabas.tier.url=s3://b barnabas.tier.s3.endpoint=http://[::1]:9000";

        assertEquals(Optional.of(new StoreSettings("s3://b", "http://[::1]:9000", "", true)), of(settings));
        assertFalse(of(settings + " barnabas.tier.s3.path.style=false")
                .orElseThrow()
                .pathStyle());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mnt/a b", "mnt/a%20b/", "mnt/x/../a b"})
    void shouldFindTheFolder(String path) {
        // On Windows the root includes a drive.
        Path root = Path.of("/").toAbsolutePath();
        String url = root.toUri() + path;

        assertEquals(
                Optional.of(root.resolve("mnt/a b")),
                StoreSettings.parse(Map.of("url", url), "").folder());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "barnabas.tier.url=s3://id:SECRET@bucket",
                "barnabas.tier.url=s3://id:a/SECRET@bucket",
                "barnabas.tier.url=s3://bucket?key=SECRET",
                "barnabas.tier.url=s3://bucket/../other",
                "barnabas.tier.url=file://mnt/tier",
                "barnabas.tier.url=file:///mnt/%",
                "barnabas.tier.url=/mnt/tier",
                "barnabas.tier.s3.region=eu-west-1",
                "barnabas.tier.url=file:///mnt barnabas.tier.s3.region=eu-west-1",
                "barnabas.tier.url=s3://b barnabas.tier.s3.endpoint=https://id:SECRET@host",
                "barnabas.tier.url=s3://b barnabas.tier.s3.endpoint=host:9000",
                "barnabas.tier.url=s3://b barnabas.tier.s3.path.style=yes",
                "barnabas.tier.url=s3://b remote.log.storage.manager.class.name=Other",
                "barnabas.tier.url=s3://b " + APACHE,
                APACHE + " rsm.config.s3.secret.key=SECRET",
                "barnabas.tier.url=s3://b rsm.config.region=SECRET"
            })
    void shouldRefuseWithoutShowingASecret(String settings) {
        String message = assertThrows(ConfigException.class, () -> of(settings)).getMessage();

        assertFalse(message.contains("SECRET"), message);
    }

    private static Optional<StoreSettings> of(String settings) {
        Map<String, String> map = new HashMap<>();
        for (String setting : settings.split(" ", -1)) {
            map.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return StoreSettings.ofBroker(map);
    }
}
