package io.barnabas.registry.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.SchemaReference;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The GUIDs of a version. Confluent's registry and format version 1 of Barnabas derive different ones for a schema with
 * metadata, rules or references in a context. A record of the registry's topic does not say which of them wrote it, so
 * messages may contain either GUID, and neither formula may ever change.
 *
 * @param current the GUID in Confluent's registry, which clients get
 * @param former the GUID in format version 1
 */
public record Guids(UUID current, UUID former) {
    private static final Pattern FORMAT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final List<String> METADATA = List.of("tags", "properties", "sensitive");
    private static final List<String> RULE_LISTS = List.of("migrationRules", "domainRules", "encodingRules");
    private static final List<String> RULE =
            List.of("name", "doc", "kind", "mode", "type", "tags", "params", "expr", "onSuccess", "onFailure");
    private static final Map<String, String> RULE_DEFAULTS = Map.of("kind", "TRANSFORM", "mode", "WRITEREAD");

    /** Parses a GUID. Empty if the text is none. */
    public static Optional<UUID> parse(String text) {
        return FORMAT.matcher(text).matches() ? Optional.of(UUID.fromString(text)) : Optional.empty();
    }

    /** The GUID with the first 16 bytes of a hash. */
    public static UUID ofHash(byte[] hash) {
        ByteBuffer bytes = ByteBuffer.wrap(hash);
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    /** The GUIDs of a version whose record states none: the MD5 of its text, references, metadata and rules. */
    public static Guids derive(Subject subject, Content content) {
        return new Guids(hash(subject, content, false), hash(subject, content, true));
    }

    /** One GUID, or two if they differ. */
    public Set<UUID> all() {
        return Set.copyOf(List.of(current, former));
    }

    private static UUID hash(Subject subject, Content content, boolean isFormer) {
        MessageDigest md5 = digest("MD5");
        md5.update(content.text().getBytes(UTF_8));
        for (SchemaReference reference : content.references()) {
            String target = isFormer && !subject.isInDefaultContext()
                    ? subject.resolve(reference.subject()).toString()
                    : reference.subject();
            md5.update((reference.name() + target).getBytes(UTF_8));
            md5.update(ByteBuffer.allocate(Integer.BYTES)
                    .putInt(reference.version())
                    .flip());
        }
        byte[] marker = isFormer ? new byte[0] : new byte[] {1};
        Contract contract = content.contract();
        if (contract.metadata() != null) {
            md5.update(marker);
            METADATA.forEach(name -> add(md5, contract.metadata().path(name)));
        }
        if (contract.ruleSet() != null) {
            md5.update(marker);
            RULE_LISTS.forEach(name -> contract.ruleSet().path(name).forEach(rule -> addRule(md5, rule, isFormer)));
            if (!isFormer) {
                add(md5, contract.ruleSet().path("enableAt"));
            }
        }
        return ofHash(md5.digest());
    }

    private static void addRule(MessageDigest md5, JsonNode rule, boolean isFormer) {
        for (String name : RULE) {
            if (isFormer || rule.has(name)) {
                add(md5, rule.path(name));
            } else {
                md5.update(RULE_DEFAULTS.getOrDefault(name, "").getBytes(UTF_8));
            }
        }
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

    static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("The JDK does not support " + algorithm, e);
        }
    }
}
