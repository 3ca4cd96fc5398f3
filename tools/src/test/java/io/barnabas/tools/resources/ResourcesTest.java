package io.barnabas.tools.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResourcesTest {
    @TempDir
    Path folder;

    private Resources read(String text) throws IOException {
        Files.writeString(folder.resolve("a.yaml"), text);
        return Resources.read(folder);
    }

    private String mistake(String text) {
        return assertThrows(TerseException.class, () -> read(text))
                .getMessage()
                .replace(folder + folder.getFileSystem().getSeparator(), "");
    }

    private static String settings(Resources.Topic topic) {
        return topic.config().entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue().value())
                .collect(Collectors.joining(" "));
    }

    @Test
    void shouldReadNestedFoldersAndListsAndIgnoreOtherFiles() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve(".github")).resolve("ci.yml"), "[");
        Files.writeString(folder.resolve("README.md"), "[");
        Files.writeString(folder.resolve("kustomization.yaml"), "resources: [a.yaml]");
        Files.writeString(
                Files.createDirectory(folder.resolve("b")).resolve("list.YML"),
                "kind: List\nitems: [{apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, status: {ready: x},"
                        + " metadata: {name: c, labels: {a: b}}, spec: {topicName: C_c}}]");

        Resources found = read(Samples.topic("no", "") + "{kind: Kafka, apiVersion: kafka.strimzi.io/v1}\n---\n"
                + Samples.topic("007", ""));

        assertEquals(
                List.of("no", "007", "C_c"),
                found.topics().stream().map(Resources.Topic::name).toList());
        assertEquals(2, found.notes().size(), found.notes()::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadValuesAsBrokersNeedThemFromAFileOfWindows(String charset) throws IOException {
        String text =
                Samples.topic("t", "config: {a: 6.048e+08, b: 9223372036854775807, c: '010', d: [x, y], e: '', f: no}");
        Files.writeString(folder.resolve("a.yaml"), "\uFEFF" + text.replace("\n", "\r\n"), Charset.forName(charset));

        assertEquals(
                "a=604800000 b=9223372036854775807 c=010 d=x,y e= f=no",
                settings(Resources.read(folder).topics().iterator().next()));
    }

    @Test
    void shouldReplaceAliasesInsideAnchorsAndMergeMappings() throws IOException {
        Resources found = read(Samples.topic(
                "t, annotations: {a: &day 86400000, b: &base {x: *day, y: 1}, c: &more {<<: *base, y: 2}}",
                "config: {<<: [*more], z: *day}"));

        assertEquals(
                "x=86400000 y=2 z=86400000", settings(found.topics().iterator().next()));
    }

    @Test
    void shouldNameUsersAndSecretsAsStrimziDoes() throws IOException {
        Resources found = read(Samples.user("a", "authentication: {type: tls}")
                + Samples.user("a", "authentication: {type: scram-sha-512}")
                + Samples.user(
                        "b",
                        "authentication: {type: scram-sha-512, password: {valueFrom: {secretKeyRef: {name: s, key: k}}}}")
                + Samples.user(
                        "c", "authorization: {type: simple, acls: [{resource: {type: cluster}, operation: Alter}]}"));

        assertEquals(
                List.of("User:CN=a null", "User:a a/password", "User:b s/k", "User:c null"),
                found.users().stream()
                        .map(user -> user.principal() + " " + user.secret())
                        .toList());
        assertEquals(
                Samples.acls("c ALLOW Alter Cluster"),
                found.users().stream()
                        .flatMap(user -> user.acls().keySet().stream())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            topic | partition: 3                          | partition is not a supported field of spec
            topic | partitions: 0                         | partitions must be a whole number from 1
            topic | replicas: 65537                       | replicas must be a whole number from 1 to 32767
            topic | partitions: 1, partitions: 2          | partitions is already in line 4
            topic | config: {a: 0123}                     | a begins with 0
            topic | config: {a: }                         | a is missing, or has no value
            topic | config: *hunter2                      | config is an alias without an anchor
            topic | config: &a {b: *a}                    | b is an alias without an anchor
            topic | config: @hunter2                      | This is not valid YAML
            user  | template: {}                          | template is not a supported field of spec
            user  | quotas: {requestPercentage: 1.5}      | requestPercentage must be a whole number
            user  | authorization: {type: simple}         | acls is missing
            user  | authentication: {type: plain}         | type must be one of scram-sha-512, tls, tls-external
            user  | authentication: {type: scram-sha-512, password: hunter2} | password must be a mapping
            """)
    void shouldNameTheLineOfAMistakeButNoPassword(String kind, String spec, String expected) {
        String message = mistake(kind.equals("user") ? Samples.user("x", spec) : Samples.topic("x", spec));

        assertTrue(message.startsWith("a.yaml:4: " + expected), message);
        assertFalse(message.contains("hunter2"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "'  spec:',         spec is under metadata, beside it",
        "'    spec:',       spec is under metadata, beside it",
        "'  config:',       config is under metadata, under spec",
        "'  authorization:', authorization is under metadata, under spec"
    })
    void shouldRefuseASpecThatIsIndentedIntoTheMetadata(String line, String what, String where) {
        String start =
                "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: t\n  labels:\n    config: x\n";

        assertEquals(
                "a.yaml:7: " + what + ", but belongs " + where + ". Check the indentation.",
                mistake(start + line + "\n      a: 1"));
    }

    @Test
    void shouldReportTheMistakesOfAllDocuments() {
        String message = mistake(Samples.topic("a.b", "")
                + Samples.topic("a_b", "")
                + Samples.user("u", "")
                + Samples.user("u", "")
                + Samples.topic("__consumer_offsets", "")
                + "kind: Kafkatopic\napiVersion: kafka.strimzi.io/v1");

        assertEquals(
                List.of(
                        "a.yaml:6: The topic a.b is already in a.yaml:1. For brokers, a_b collides with that name.",
                        "a.yaml:16: The user u is already in a.yaml:11.",
                        "a.yaml:21: The topic __consumer_offsets belongs to the brokers. Remove this resource.",
                        "a.yaml:26: kind must be KafkaTopic or KafkaUser, but is Kafkatopic."),
                message.lines().toList());
    }

    @Test
    void shouldRefuseAnAliasBombDeepNestingAndAFolderWithoutResources() {
        String bomb = IntStream.range(0, 12)
                .mapToObj(i -> "a" + (i + 1) + ": &a" + (i + 1) + " [" + ("*a" + i + ", ").repeat(9) + "]\n")
                .collect(Collectors.joining("", "a0: &a0 x\n", ""));

        assertTrue(mistake(bomb).contains("more than 500000 values"));
        assertTrue(mistake("[".repeat(200)).contains("more than 100 levels"));
        assertTrue(mistake("kind: Secret").startsWith("There is no KafkaTopic or KafkaUser"));
    }
}
