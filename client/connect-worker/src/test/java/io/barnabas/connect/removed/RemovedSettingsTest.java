package io.barnabas.connect.removed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RemovedSettingsTest {
    private static final String DROP = "transforms.drop.type=org.apache.kafka.connect.transforms.ReplaceField$Value ";

    private static Map<String, String> settings(String words) {
        return Stream.of(words.split(" "))
                .map(word -> word.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                DROP + "transforms=drop transforms.drop.blacklist=iban | transforms.drop.exclude",
                DROP + "transforms=a,drop transforms.drop.whitelist=id | transforms.drop.include",
                DROP + "transforms=${env:ALL} transforms.drop.whitelist=id | transforms.drop.include",
                "transforms=a.b transforms.a.b.type=${env:TYPE} transforms.a.b.blacklist=iban | transforms.a.b.exclude",
                "connector.class=MirrorSourceConnector topics.blacklist=secret | topics.exclude",
                "connector.class=MirrorCheckpointConnector groups.blacklist=secret | groups.exclude"
            })
    void shouldNameTheNewSetting(String connector, String newName) {
        String reason = RemovedSettings.inConnector(settings(connector)).orElseThrow();

        assertTrue(reason.endsWith("Rename it to " + newName + "."), reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DROP + "transforms=drop transforms.drop.exclude=iban transforms.drop.blacklist=iban",
                DROP + "transforms=other transforms.drop.blacklist=iban",
                "transforms=drop transforms.drop.type=org.acme.Drop transforms.drop.blacklist=iban",
                "connector.class=org.acme.Source topics.blacklist=a table.whitelist=b"
            })
    void shouldAcceptTheOldNamesWhereNothingChanges(String connector) {
        assertEquals(Optional.empty(), RemovedSettings.inConnector(settings(connector)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"MirrorSource", "org.apache.kafka.connect.mirror.MirrorSourceConnector"})
    void shouldRefuseAMirrorUntilItHasTheSettingsThatTheMessageNames(String type) {
        Map<String, String> connector = settings("topic.filter.class=org.acme.Topics connector.class=" + type);

        String reason = TaskCheck.refusal(connector).orElseThrow();
        connector.putAll(settings(reason.replaceAll(".*\\{|[,}]", "")));

        assertEquals(Optional.empty(), TaskCheck.refusal(connector));
        assertEquals("org.acme.Topics", connector.get("barnabas.topic.filter.class"));
    }

    @ParameterizedTest
    @CsvSource({"A->B.topics.blacklist, A->B.topics.exclude", "config.properties.blacklist, config.properties.exclude"})
    void shouldFindTheOldNamesInMirrorMakersFile(String oldName, String newName) {
        String reason = RemovedSettings.inMirrorMaker(Map.of(oldName, "a")).orElseThrow();

        assertTrue(reason.endsWith("Rename it to " + newName + "."), reason);
    }
}
