package io.barnabas.console.brokers;

import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.link.BrokerClient;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Finds the consoles of other brokers. Brokers of Apache Kafka have none. */
final class Consoles {
    private static final byte BROKER = 4;

    private final BrokerClient brokers;
    private final int brokerId;

    /** @param brokerId this broker */
    Consoles(BrokerClient brokers, int brokerId) {
        this.brokers = brokers;
        this.brokerId = brokerId;
    }

    /** The addresses that a browser can reach, with host and port, by broker. Blocks for some seconds if a broker is silent. */
    Map<Integer, String> find(MetadataImage metadata) {
        Map<Integer, CompletableFuture<String>> answers = new TreeMap<>();
        metadata.brokers().keySet().stream().filter(id -> id != brokerId).forEach(id -> answers.put(id, request(id)));
        Map<Integer, String> addresses = new HashMap<>();
        answers.forEach((id, answer) -> {
            String listener = BrokerClient.await(answer);
            String address =
                    listener == null ? null : address(listener, hostOf(metadata, id), hostOf(metadata, brokerId));
            if (address != null) {
                addresses.put(id, address);
            }
        });
        return addresses;
    }

    private CompletableFuture<String> request(int id) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(BROKER)
                        .setResourceName(Integer.toString(id))
                        .setConfigurationKeys(List.of(BarnabasConfigs.HTTP_LISTENER.name()))));
        return brokers.send(id, request, 1, (DescribeConfigsResponseData response) -> response.results().stream()
                .flatMap(result -> result.configs().stream())
                .filter(config -> config.name().equals(BarnabasConfigs.HTTP_LISTENER.name()) && config.value() != null)
                .map(DescribeConfigsResponseData.DescribeConfigsResourceResult::value)
                .findFirst()
                .orElse(""));
    }

    private static String hostOf(MetadataImage metadata, int id) {
        BrokerRegistration broker = metadata.brokers().get(id);
        return broker == null
                ? ""
                : broker.endPoints().stream().map(EndPoint::host).findFirst().orElse("");
    }

    /**
     * The address of a console.
     *
     * @param listener the setting of the broker: {@code host:port} or {@code NAME://host:port}
     * @param host where clients reach the broker
     * @param ownHost where clients reach this broker
     * @return null if there is no console, or if only its own machine can reach it
     */
    static String address(String listener, String host, String ownHost) {
        String address = listener.substring(listener.lastIndexOf('/') + 1);
        int colon = address.lastIndexOf(':');
        if (colon < 0 || address.endsWith(":0")) {
            return null;
        }
        String bound = address.substring(0, colon);
        if (bound.isEmpty() || bound.equals("0.0.0.0") || bound.equals("[::]")) {
            return (host.contains(":") ? "[" + host + "]" : host) + address.substring(colon);
        }
        return isLoopback(bound) && !host.equals(ownHost) ? null : address;
    }

    private static boolean isLoopback(String host) {
        try {
            return host.equals("localhost")
                    || host.matches("[\\d.]+|\\[.*]")
                            && InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
