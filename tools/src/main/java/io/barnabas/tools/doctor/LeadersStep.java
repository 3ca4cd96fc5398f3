package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.diagnosis.LeaderProbe;
import io.barnabas.tools.doctor.Finding.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Asks the leader of each partition for an offset, and fails if a partition has no leader or gets no offset. */
final class LeadersStep implements Step {
    private final String topic;

    /** @param topic null for all topics. The internal ones always count, because groups and transactions need them */
    LeadersStep(String topic) {
        this.topic = topic;
    }

    @Override
    public String name() {
        return "leaders";
    }

    @Override
    public boolean isPrerequisite() {
        return false;
    }

    @Override
    public Finding examine(Examination examination) {
        Finding finding = probe(examination);
        // A leader may have changed since the metadata was read.
        return finding.failed() && refresh(examination) ? probe(examination) : finding;
    }

    /** Returns whether the metadata has changed. */
    private static boolean refresh(Examination examination) {
        Server server = examination.speaking();
        MetadataResponseData before = examination.metadata();
        try (DirectConnection connection =
                examination.connect(server, examination.addresses().get(server))) {
            examination.knows(
                    connection.sendRequest(ApiKeys.METADATA, MetadataViews.allTopics(), new MetadataResponseData()));
            return !before.equals(examination.metadata());
        } catch (IOException | SchemaException | ApiException e) {
            return false;
        }
    }

    private Finding probe(Examination examination) {
        Map<Integer, MetadataResponseBroker> live = new HashMap<>();
        examination.metadata().brokers().forEach(broker -> live.put(broker.nodeId(), broker));
        LeaderProbe probe = new LeaderProbe();
        List<String> leaderless = new ArrayList<>();
        int count = 0;
        for (MetadataResponseTopic each : examination.metadata().topics()) {
            if (topic != null && !topic.equals(each.name()) && !InternalTopics.contains(each.name())) {
                continue;
            }
            for (MetadataResponsePartition partition : each.partitions()) {
                count++;
                if (live.containsKey(partition.leaderId())) {
                    probe.add(each.name(), partition.partitionIndex(), partition.leaderId(), partition.leaderEpoch());
                } else {
                    leaderless.add(each.name() + "-" + partition.partitionIndex());
                }
            }
        }
        int silent = 0;
        for (int leader : probe.requests().keySet()) {
            if (silent < AdvertisedStep.ENOUGH_FAILURES && !probe(examination, live.get(leader), probe)) {
                silent++;
            }
        }
        return count == 0 ? Finding.skipped("no partition to check") : judge(count, leaderless, probe.failures());
    }

    /** Returns whether the leader has answered. */
    private static boolean probe(Examination examination, MetadataResponseBroker leader, LeaderProbe probe) {
        List<ListOffsetsRequestData> requests = probe.requests().get(leader.nodeId());
        int answered = 0;
        try (DirectConnection connection = examination.connect(leader)) {
            for (; answered < requests.size(); answered++) {
                probe.onResponse(
                        leader.nodeId(),
                        connection.sendRequest(
                                ApiKeys.LIST_OFFSETS, requests.get(answered), new ListOffsetsResponseData()));
            }
            return true;
        } catch (IOException | SchemaException | ApiException e) {
            requests.subList(answered, requests.size()).forEach(request -> probe.onSilence(leader.nodeId(), request));
            return false;
        }
    }

    private static Finding judge(int count, List<String> leaderless, List<LeaderProbe.Failure> failures) {
        List<String> advice = new ArrayList<>();
        int unusable = leaderless.size();
        if (unusable > 0) {
            advice.add("No leader for " + MetadataStep.listed(leaderless)
                    + ". The step 'metadata' above says what to do.");
        }
        for (LeaderProbe.Failure failure : failures) {
            unusable += failure.partitions().size();
            advice.add("Broker " + failure.leader() + " does not serve " + MetadataStep.listed(failure.partitions())
                    + ". " + failure.advice());
        }
        String all = MetadataStep.counted(count, "partition");
        return unusable == 0
                ? Finding.ok("checked " + all + ": every leader responds")
                : new Finding(Verdict.FAIL, unusable + " of " + all + " cannot be read or written", advice);
    }
}
