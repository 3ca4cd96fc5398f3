package io.barnabas.registry.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.SchemaReference;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Derives the GUID of a schema: the MD5 of its text, references, metadata and rules. Records contain GUIDs, so this must never
 * change. The order of the parts is the one in which Confluent's client library hashes a schema.
 */
public final class Guids {
    private static final Pattern FORMAT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final List<String> METADATA = List.of("tags", "properties", "sensitive");
    private static final List<String> RULE_LISTS = List.of("migrationRules", "domainRules", "encodingRules");
    private static final List<String> RULE =
            List.of("name", "doc", "kind", "mode", "type", "tags", "params", "expr", "onSuccess", "onFailure");

    private Guids() {}

    /** Parses a GUID. Empty if the text is none. */
    public static Optional<UUID> parse(String text) {
        return FORMAT.matcher(text).matches() ? Optional.of(UUID.fromString(text)) : Optional.empty();
    }

    static UUID derive(Subject subject, Content content) {
        MessageDigest md5 = md5();
        md5.update(content.text().getBytes(UTF_8));
        for (SchemaReference reference : content.references()) {
            // The same reference means another schema in each context.
            String target = subject.isInDefaultContext()
                    ? reference.subject()
                    : subject.resolve(reference.subject()).toString();
            md5.update((reference.name() + target).getBytes(UTF_8));
            md5.update(ByteBuffer.allocate(Integer.BYTES)
                    .putInt(reference.version())
                    .flip());
        }
        Contract contract = content.contract();
        if (contract.metadata() != null) {
            METADATA.forEach(name -> add(md5, contract.metadata().path(name)));
        }
        if (contract.ruleSet() != null) {
            RULE_LISTS.forEach(name -> contract.ruleSet().path(name).forEach(rule -> addRule(md5, rule)));
        }
        ByteBuffer hash = ByteBuffer.wrap(md5.digest());
        return new UUID(hash.getLong(), hash.getLong());
    }

    private static void addRule(MessageDigest md5, JsonNode rule) {
        RULE.forEach(name -> add(md5, rule.path(name)));
        if (rule.path("disabled").asBoolean()) {
            md5.update((byte) 1);
        }
    }

    private static void add(MessageDigest md5, JsonNode node) {
        if (node.isObject()) {
            node.forEachEntry((key, value) -> {
                md5.update(key.getBytes(UTF_8));
                add(md5, value);
            });
        } else {
            md5.update(node.asText().getBytes(UTF_8));
            node.forEach(element -> add(md5, element));
        }
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("The JDK does not support MD5", e);
        }
    }
}
