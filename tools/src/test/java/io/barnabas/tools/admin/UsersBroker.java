package io.barnabas.tools.admin;

import io.barnabas.common.message.AlterClientQuotasRequestData;
import io.barnabas.common.message.AlterClientQuotasResponseData;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.DescribeClientQuotasRequestData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RequestHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A broker that knows only quotas and SCRAM credentials. One client at a time. */
final class UsersBroker implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Map<Map<String, String>, Map<String, Double>> quotas = new LinkedHashMap<>();
    /** Iterations by user and mechanism. */
    private final Map<String, Map<Byte, Integer>> credentials = new TreeMap<>();

    UsersBroker() throws IOException {
        Thread thread = new Thread(this::serve, "users-broker");
        thread.setDaemon(true);
        thread.start();
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                DataInputStream in = new DataInputStream(socket.getInputStream());
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                for (int size = in.readInt(); ; size = in.readInt()) {
                    respond(in.readNBytes(size), out);
                }
            } catch (IOException e) {
                // The client or the test has finished.
            }
        }
    }

    private void respond(byte[] frame, DataOutputStream out) throws IOException {
        MessageReader reader = new MessageReader(Unpooled.wrappedBuffer(frame));
        RequestHeader header = RequestHeader.read(reader);
        ApiMessage request = ApiMessages.newRequest(header.api());
        request.read(reader, header.apiVersion());
        ByteBuf buffer = Unpooled.buffer();
        MessageWriter writer = new MessageWriter(buffer);
        header.toResponseHeader().write(writer);
        respond(header.api(), request).write(writer, header.apiVersion());
        out.writeInt(buffer.readableBytes());
        out.write(buffer.array(), buffer.arrayOffset(), buffer.readableBytes());
        out.flush();
    }

    private ApiMessage respond(ApiKeys api, ApiMessage request) {
        return switch (api) {
            case API_VERSIONS -> versions();
            case METADATA ->
                new MetadataResponseData()
                        .setControllerId(0)
                        .setBrokers(List.of(new MetadataResponseBroker()
                                .setHost("127.0.0.1")
                                .setPort(server.getLocalPort())));
            case DESCRIBE_CLIENT_QUOTAS -> describe((DescribeClientQuotasRequestData) request);
            case ALTER_CLIENT_QUOTAS -> alter((AlterClientQuotasRequestData) request);
            case DESCRIBE_USER_SCRAM_CREDENTIALS -> describe((DescribeUserScramCredentialsRequestData) request);
            case ALTER_USER_SCRAM_CREDENTIALS -> alter((AlterUserScramCredentialsRequestData) request);
            default -> throw new IllegalStateException("Unexpected request " + api);
        };
    }

    private static ApiVersionsResponseData versions() {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        for (ApiKeys api : ApiKeys.values()) {
            response.apiKeys()
                    .add(new ApiVersionsResponseData.ApiVersion()
                            .setApiKey(api.id)
                            .setMinVersion(api.oldestVersion())
                            .setMaxVersion(api.latestVersion()));
        }
        return response;
    }

    private ApiMessage describe(DescribeClientQuotasRequestData request) {
        List<DescribeClientQuotasResponseData.EntryData> entries = new ArrayList<>();
        quotas.forEach((entity, values) -> {
            boolean matches = entity.size() == request.components().size()
                    && request.components().stream().allMatch(component -> matches(entity, component));
            if (matches && !values.isEmpty()) {
                var entry = new DescribeClientQuotasResponseData.EntryData();
                entity.forEach((type, name) -> entry.entity()
                        .add(new DescribeClientQuotasResponseData.EntityData()
                                .setEntityType(type)
                                .setEntityName(name)));
                values.forEach((key, value) -> entry.values()
                        .add(new DescribeClientQuotasResponseData.ValueData()
                                .setKey(key)
                                .setValue(value)));
                entries.add(entry);
            }
        });
        // The default user came first in the recorded answers.
        entries.sort(Comparator.comparing(entry -> entry.entity().stream()
                .noneMatch(part -> part.entityType().equals("user") && part.entityName() == null)));
        return new DescribeClientQuotasResponseData().setEntries(entries);
    }

    private static boolean matches(
            Map<String, String> entity, DescribeClientQuotasRequestData.ComponentData component) {
        String name = entity.get(component.entityType());
        return entity.containsKey(component.entityType())
                && switch (component.matchType()) {
                    case 0 -> component.match().equals(name);
                    case 1 -> name == null;
                    default -> true;
                };
    }

    private ApiMessage alter(AlterClientQuotasRequestData request) {
        AlterClientQuotasResponseData response = new AlterClientQuotasResponseData();
        for (AlterClientQuotasRequestData.EntryData change : request.entries()) {
            Map<String, String> entity = new HashMap<>();
            var result = new AlterClientQuotasResponseData.EntryData();
            change.entity().forEach(part -> {
                entity.put(part.entityType(), part.entityName());
                result.entity()
                        .add(new AlterClientQuotasResponseData.EntityData()
                                .setEntityType(part.entityType())
                                .setEntityName(part.entityName()));
            });
            Map<String, Double> values = quotas.computeIfAbsent(entity, absent -> new LinkedHashMap<>());
            change.ops().forEach(op -> {
                if (op.remove()) {
                    values.remove(op.key());
                } else {
                    values.put(op.key(), op.value());
                }
            });
            response.entries().add(result);
        }
        return response;
    }

    private ApiMessage describe(DescribeUserScramCredentialsRequestData request) {
        List<String> users = request.users() == null
                ? List.copyOf(credentials.keySet())
                : request.users().stream().map(user -> user.name()).toList();
        DescribeUserScramCredentialsResponseData response = new DescribeUserScramCredentialsResponseData();
        for (String user : users) {
            Map<Byte, Integer> iterations = credentials.getOrDefault(user, Map.of());
            DescribeUserScramCredentialsResult result = new DescribeUserScramCredentialsResult().setUser(user);
            result.setErrorCode((iterations.isEmpty() ? Errors.RESOURCE_NOT_FOUND : Errors.NONE).code());
            iterations.forEach((mechanism, count) -> result.credentialInfos()
                    .add(new CredentialInfo().setMechanism(mechanism).setIterations(count)));
            response.results().add(result);
        }
        return response;
    }

    private ApiMessage alter(AlterUserScramCredentialsRequestData request) {
        AlterUserScramCredentialsResponseData response = new AlterUserScramCredentialsResponseData();
        request.deletions().forEach(deletion -> {
            credentials.getOrDefault(deletion.name(), new TreeMap<>()).remove(deletion.mechanism());
            response.results().add(new AlterUserScramCredentialsResult().setUser(deletion.name()));
        });
        request.upsertions().forEach(upsertion -> {
            credentials
                    .computeIfAbsent(upsertion.name(), absent -> new TreeMap<>())
                    .put(upsertion.mechanism(), upsertion.iterations());
            response.results().add(new AlterUserScramCredentialsResult().setUser(upsertion.name()));
        });
        return response;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
