package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** A schema and the documents that it refers to. Finds the targets of references among them, and loads nothing. */
final class Documents {
    /** The address of a schema without an id, so that relative references work. */
    private static final String UNNAMED = "schema:/";
    /** The time to resolve an address can grow with the square of its length. */
    private static final int MAX_ADDRESS_CHARS = 2000;

    /** A document, or a schema with an id inside one. References in it are relative to its address. */
    private record Resource(
            String address, JsonNode schema, JsonNode document, Draft draft, Map<String, JsonNode> anchors) {}

    private final Map<String, Resource> byAddress = new HashMap<>();
    private final IdentityHashMap<JsonNode, Resource> owners = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, JsonNode> targets = new IdentityHashMap<>();
    private final Budget budget;

    /** @param referenced other documents by the name under which the schema refers to them */
    Documents(JsonNode root, Map<String, JsonNode> referenced, Budget budget) {
        this.budget = budget;
        // Confluent's registry also assumes draft 7.
        Resource main = add(root, UNNAMED, Draft.of(root, Draft.DRAFT_7));
        referenced.forEach((name, document) -> {
            String address = resolve(main.address, beforeFragment(name));
            Resource resource = add(document, address, Draft.of(document, main.draft));
            byAddress.put(address, resource);
            byAddress.put(beforeFragment(name), resource);
        });
    }

    Budget budget() {
        return budget;
    }

    /** @param schema an object in one of the documents */
    Draft draft(JsonNode schema) {
        return owners.get(schema).draft;
    }

    /** The schema to which the {@code $ref} of a schema refers, or a missing node. */
    JsonNode target(JsonNode schema) {
        return targets.computeIfAbsent(
                schema, key -> find(owners.get(key), key.path("$ref").asText()));
    }

    private Resource add(JsonNode document, String address, Draft draft) {
        Resource resource = new Resource(address, document, document, draft, new HashMap<>());
        index(document, resource);
        return owners.getOrDefault(document, resource);
    }

    /** Visits all objects, because references also lead to places that have schemas only by convention. */
    private void index(JsonNode node, Resource parent) {
        Resource owner = parent;
        if (node.isObject()) {
            String id = node.path(parent.draft.has("$id") ? "$id" : "id").asText();
            if (!beforeFragment(id).isEmpty()) {
                String address = resolve(parent.address, beforeFragment(id));
                owner = new Resource(address, node, parent.document, parent.draft, new HashMap<>());
                byAddress.putIfAbsent(address, owner);
            }
            for (String anchor : List.of(
                    fragment(id),
                    node.path("$anchor").asText(),
                    node.path("$dynamicAnchor").asText())) {
                if (!anchor.isEmpty()) {
                    owner.anchors.putIfAbsent(anchor, node);
                }
            }
            owners.put(node, owner);
        }
        for (JsonNode child : node) {
            index(child, owner);
        }
    }

    private JsonNode find(Resource owner, String reference) {
        String name = beforeFragment(reference);
        Resource resource =
                name.isEmpty() ? owner : byAddress.getOrDefault(resolve(owner.address, name), byAddress.get(name));
        if (resource == null) {
            return MissingNode.getInstance();
        }
        String fragment = fragment(reference);
        // Generators write names with and without escapes, and give ids to inner schemas that point to outer ones.
        for (JsonNode start : List.of(resource.schema, resource.document)) {
            for (String pointer : List.of(decode(fragment), fragment, fragment.replaceFirst("/$", ""))) {
                JsonNode target =
                        pointer.isEmpty() || pointer.startsWith("/") ? start.at(pointer) : MissingNode.getInstance();
                if (!target.isMissingNode()) {
                    return target;
                }
            }
        }
        return resource.anchors.getOrDefault(fragment, MissingNode.getInstance());
    }

    /** A name that is not a valid URI stands for itself. */
    private String resolve(String base, String name) {
        if (base.length() + name.length() > MAX_ADDRESS_CHARS) {
            return name;
        }
        budget.spend(base.length() + name.length());
        try {
            return URI.create(base).resolve(name).toString();
        } catch (IllegalArgumentException e) {
            return name;
        }
    }

    private static String decode(String fragment) {
        try {
            return URLDecoder.decode(fragment, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return fragment;
        }
    }

    private static String beforeFragment(String address) {
        return address.contains("#") ? address.substring(0, address.indexOf('#')) : address;
    }

    private static String fragment(String address) {
        return address.contains("#") ? address.substring(address.indexOf('#') + 1) : "";
    }
}
