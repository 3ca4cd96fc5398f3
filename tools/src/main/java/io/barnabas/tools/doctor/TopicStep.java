package io.barnabas.tools.doctor;

import io.barnabas.cli.Spelling;
import io.barnabas.clients.DirectConnection;
import io.barnabas.common.ShellWord;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.SchemaException;
import java.io.IOException;
import java.util.List;

/** Checks whether a topic exists, and whether the client may see it. */
final class TopicStep implements Step {
    private final String topic;

    TopicStep(String topic) {
        this.topic = topic;
    }

    @Override
    public String name() {
        return "topic";
    }

    @Override
    public Finding examine(Examination examination) {
        Server server = examination.speaking();
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestTopic().setName(topic)))
                .setAllowAutoTopicCreation(false);
        try (DirectConnection connection =
                examination.connect(server, examination.addresses().get(server))) {
            MetadataResponseData response =
                    connection.sendRequest(ApiKeys.METADATA, request, new MetadataResponseData());
            return judge(Errors.forCode(response.topics().get(0).errorCode()), server, examination);
        } catch (IOException | SchemaException | ApiException e) {
            return Finding.fail(
                    server + " did not answer a question about the topic: " + e.getMessage(),
                    "Look into the broker's log (logs/server.log).");
        }
    }

    private Finding judge(Errors error, Server server, Examination examination) {
        return switch (error) {
            case TOPIC_AUTHORIZATION_FAILED ->
                Finding.fail(
                        "the client may not see the topic " + topic,
                        "An administrator can allow it: kafka-acls.sh --bootstrap-server " + ShellWord.quote(server)
                                + " --add --allow-principal User:NAME --operation Describe --topic "
                                + ShellWord.quote(topic)
                                + ". Reading and writing need the operations Read and Write.");
            case UNKNOWN_TOPIC_OR_PARTITION -> {
                String meant = Spelling.nearest(
                        topic,
                        examination.metadata().topics().stream()
                                .map(MetadataResponseTopic::name)
                                .toList());
                yield Finding.fail(
                        "there is no topic " + topic,
                        meant == null ? "Check its spelling: kafka-topics.sh --list." : "Did you mean " + meant + "?");
            }
            case NONE -> Finding.ok("the client can see the topic " + topic);
            default -> Finding.warn("the topic " + topic + " has a problem: " + error.message(), "Try it again.");
        };
    }
}
