package io.barnabas.registry.election;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.clients.consumer.group.Generation;
import io.barnabas.clients.consumer.group.GroupProtocol;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The group protocol of Confluent's registry. Each member sends its {@link Identity}. The first member chooses the eligible one
 * with the smallest URL, and sends the result to all.
 */
final class ElectionProtocol implements GroupProtocol {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionProtocol.class);
    private static final String TYPE = "sr";
    private static final String SUBPROTOCOL = "v0";
    private static final int FORMAT_VERSION = 1;
    private static final int NO_ERROR = 0;
    private static final int DUPLICATE_URLS = 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Identity self;
    private final Consumer<Leader> onResult;

    /**
     * Creates the protocol for one member.
     *
     * @param onResult gets the leader after each election, and null when one begins or there is no leader
     */
    ElectionProtocol(Identity self, Consumer<Leader> onResult) {
        this.self = self;
        this.onResult = onResult;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<Offer> offers() {
        return List.of(new Offer(SUBPROTOCOL, bytes(self.toJson())));
    }

    @Override
    public boolean onJoinPrepare(Generation generation) {
        onResult.accept(null);
        return true;
    }

    @Override
    public Map<String, byte[]> performAssignment(Generation generation, List<Member> members, boolean skipAssignment) {
        byte[] result = bytes(result(members));
        Map<String, byte[]> shares = new HashMap<>();
        members.forEach(member -> shares.put(member.memberId(), result));
        return shares;
    }

    private static ObjectNode result(List<Member> members) {
        Map<String, Member> byUrl = new TreeMap<>();
        Map<String, Identity> eligible = new TreeMap<>();
        for (Member member : members) {
            Identity identity = Identity.parse(parse(member.metadata()));
            if (byUrl.put(identity.url(), member) != null) {
                LOG.error(
                        "Several registries have the address {}, so there is no leader. Set host.name and listeners so"
                                + " that each has its own.",
                        identity.url());
                return result(DUPLICATE_URLS, null, null);
            }
            if (identity.isEligible()) {
                eligible.put(identity.url(), identity);
            }
        }
        if (eligible.isEmpty()) {
            return result(NO_ERROR, null, null);
        }
        Identity chosen = eligible.values().iterator().next();
        return result(NO_ERROR, byUrl.get(chosen.url()).memberId(), chosen);
    }

    private static ObjectNode result(int error, String memberId, Identity leader) {
        ObjectNode result = JsonNodeFactory.instance
                .objectNode()
                .put("version", FORMAT_VERSION)
                .put("error", error)
                .put("master", memberId);
        result.set("master_identity", leader == null ? null : leader.toJson());
        return result;
    }

    @Override
    public void onJoinComplete(Generation generation, byte[] assignment) {
        JsonNode result = parse(assignment);
        if (result.path("error").asInt() != NO_ERROR || !result.hasNonNull("master_identity")) {
            LOG.warn("There is no leader. Schemas can be read but not registered. The result is {}", result);
            onResult.accept(null);
            return;
        }
        Identity leader = Identity.parse(result.get("master_identity"));
        boolean isSelf = result.path("master").asText().equals(generation.memberId());
        LOG.info("The leader is {}{}", leader.url(), isSelf ? ", this registry" : "");
        onResult.accept(new Leader(leader, isSelf));
    }

    private static byte[] bytes(ObjectNode json) {
        try {
            return JSON.writeValueAsBytes(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Could not serialize JSON", e);
        }
    }

    private static JsonNode parse(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new IllegalArgumentException("Another member of the group is not a schema registry", e);
        }
    }
}
