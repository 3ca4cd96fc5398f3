package io.barnabas.common.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlSecretsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http://host/?passwd=x&auth=y|http://host/?passwd=[hidden]&auth=[hidden]",
                "at http://me:p@s/s@host/a, as a@B|at http://[hidden]@host/a, as a@B",
                "http://a:b@one,http://two,https://c:d@three|http://[hidden]@one,http://two,https://[hidden]@three",
                "jdbc:mysql://db/x?user=me&password=pencil&ssl=1|jdbc:mysql://db/x?user=me&password=[hidden]&ssl=1",
                "SSL://host:9093 of kafka@REALM|SSL://host:9093 of kafka@REALM",
            })
    void shouldHideOnlyTheSecretsInAMessage(String message, String expected) {
        assertEquals(expected, UrlSecrets.hide(message));
        assertEquals(expected, new ConfigException(message).getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"me:pencil@host:1", "http://me:a pencil,\"@host", "http:/me:pencil@host", "host?api_key=pencil"})
    void shouldHideTheSecretOfAnInvalidUrlSetting(String value) {
        assertFalse(ConfigException.invalidValue("a.url", value, "no URL")
                .getMessage()
                .contains("pencil"));
    }

    @Test
    void shouldNotOverflowTheStackOnALongText() {
        assertEquals("http://[hidden]@host", UrlSecrets.hide("http://" + "x\uD83D\uDE00".repeat(100_000) + "@host"));
    }
}
