package io.barnabas.tools.container;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The variables and volumes of wurstmeister/kafka and wurstmeister/zookeeper. In doubt, the container stops with the line to add. */
record Wurstmeister(Container container, Variables variables) {
    private static final String ADVERTISED = "advertised.listeners";
    private static final String HOST = "advertised.host.name";
    private static final String PORT = "advertised.port";

    /** Translates the settings for an address that Kafka 3.0 has removed. Returns whether the broker depends on them. */
    boolean addListener(Map<String, String> settings) {
        Stream.of(HOST, PORT, "port", "listeners").forEach(name -> settings.remove(name, ""));
        String advertised = settings.getOrDefault(ADVERTISED, "");
        if (variables.has("(HOSTNAME|PORT)_COMMAND") && (advertised.isEmpty() || advertised.contains("_{"))) {
            throw new TerseException("HOSTNAME_COMMAND and PORT_COMMAND are not run. Write the address into"
                    + " KAFKA_ADVERTISED_LISTENERS, as in PLAINTEXT://HOST:9092.");
        }
        if (!advertised.isEmpty() || !(settings.containsKey(HOST) || settings.containsKey(PORT))) {
            return false;
        }
        if (!settings.containsKey(PORT)
                && !settings.containsKey("listeners")
                && container.has("/var/run/docker.sock")) {
            throw new TerseException("This image does not ask Docker for the published port. Publish a fixed port, such"
                    + " as 9092:9092, and add KAFKA_ADVERTISED_PORT=9092.");
        }
        String host = settings.getOrDefault("host.name", "");
        String port = settings.getOrDefault("port", "9092");
        settings.putIfAbsent("listeners", "PLAINTEXT://" + host + ":" + port);
        if (!settings.get("listeners").matches("PLAINTEXT://[^,]*")) {
            throw new TerseException("KAFKA_ADVERTISED_HOST_NAME and KAFKA_ADVERTISED_PORT describe only one listener,"
                    + " PLAINTEXT. Replace them with KAFKA_ADVERTISED_LISTENERS.");
        }
        port = settings.getOrDefault(PORT, settings.get("listeners").replaceAll(".*:", ""));
        settings.put(ADVERTISED, "PLAINTEXT://" + settings.getOrDefault(HOST, host) + ":" + port);
        settings.keySet().removeAll(List.of(HOST, PORT, "host.name", "port"));
        return true;
    }

    /**
     * Refuses to ignore a volume at /kafka. The old image named its folder there after the container, and brokers may share the volume,
     * so only the user knows the right folder.
     *
     * @param usual the folder that the broker would use
     */
    void throwIfVolumeIsUnused(Path usual) throws IOException {
        Path volume = container.path("/kafka");
        List<Path> folders = new ArrayList<>(list(volume, "kafka-logs.*"));
        boolean hasData = Files.exists(usual.resolve("meta.properties"));
        if (!folders.stream().allMatch(usual::equals)) {
            if (hasData && !folders.contains(usual)) {
                folders.add(usual);
            }
            throw new TerseException("The volume at /kafka has data. Name the folder that this broker used last: add "
                    + folders.stream().map(folder -> "KAFKA_LOG_DIRS=" + folder).collect(Collectors.joining(" or ")));
        }
        // With other files, such as certificates, the folder is not meant for data.
        if (!hasData
                && !usual.startsWith(volume)
                && Files.isDirectory(volume)
                && list(volume, "(?!\\.|lost\\+found).*").isEmpty()) {
            throw new TerseException("The volume at /kafka would stay empty. Add KAFKA_LOG_DIRS=/kafka/kafka-logs");
        }
    }

    /** Refuses to guess. Files for Confluent's image have these variables too, and one replica would put their offsets at risk. */
    void throwIfReplicationIsUnclear(Map<String, String> settings) throws IOException {
        String folders = settings.get("log.dirs");
        if (settings.containsKey("offsets.topic.replication.factor")
                || !(variables.has("KAFKA_(CREATE_TOPICS|ADVERTISED_HOST_NAME)")
                        || folders.startsWith("/kafka/kafka-logs"))) {
            return;
        }
        for (String folder : folders.split(",", -1)) {
            if (!list(Path.of(folder.strip()), "__consumer_offsets-.*").isEmpty()) {
                return;
            }
        }
        throw new TerseException("The offsets of groups had one replica in Wurstmeister's image, and have three here."
                + " Add KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1, or 3 if you have three brokers or more.");
    }

    /** The mounted files or folders with this name in ZooKeeper's installation, whose path has its version. */
    List<String> ofZooKeeper(String name) throws IOException {
        return list(container.path("/opt"), "zookeeper-3.*").stream()
                .map(home -> "/opt/" + home.getFileName() + "/" + name)
                .filter(container::has)
                .toList();
    }

    void throwIfZooKeepersVolumeIsUnused() throws IOException {
        Optional<String> data = ofZooKeeper("data").stream().findFirst();
        if (data.isPresent() && variables.get("ZOO_DATA_DIR", "").isEmpty()) {
            // ZooKeeper 3.4 writes no snapshot at first. None is needed if the log begins with the first transaction.
            boolean complete = container.has(data.get() + "/version-2/log.1");
            throw new TerseException(
                    "ZooKeeper would not use its volume. Add ZOO_DATA_DIR=" + data.get() + " and ZOO_DATA_LOG_DIR="
                            + data.get() + (complete ? " and ZOO_CFG_EXTRA=snapshot.trust.empty=true" : ""));
        }
    }

    private static List<Path> list(Path folder, String pattern) throws IOException {
        if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches(pattern))
                    .sorted()
                    .toList();
        }
    }
}
