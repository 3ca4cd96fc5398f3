package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import io.barnabas.metadata.DelegationToken;
import io.barnabas.metadata.Sanitizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code /delegation_token/tokens/ID}: a delegation token without its HMAC. */
public final class DelegationTokenZNode {
    public static final String PARENT = "/delegation_token/tokens";

    private static final int VERSION = 3;

    private DelegationTokenZNode() {}

    /** The folders that brokers with delegation tokens need, parents first. */
    public static List<String> folders() {
        return List.of("/delegation_token", DelegationTokenChangeZNode.PARENT, PARENT);
    }

    public static String path(String tokenId) {
        return PARENT + "/" + tokenId;
    }

    public static byte[] encode(DelegationToken token) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("issueTimestamp", token.issuedMs());
        json.put("renewers", token.renewers().stream().map(Sanitizer::sanitize).toList());
        json.put("tokenRequester", Sanitizer.sanitize(token.requester()));
        json.put("tokenId", token.id());
        json.put("owner", Sanitizer.sanitize(token.owner()));
        json.put("expiryTimestamp", token.expiresMs());
        json.put("maxTimestamp", token.maxMs());
        json.put("version", VERSION);
        return Json.bytes(json);
    }

    /**
     * Decodes a token. Versions 1 and 2 have no requester, because only owners could create tokens (KIP-373).
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static DelegationToken decode(String tokenId, byte @Nullable [] data) {
        String path = path(tokenId);
        Fields fields = Fields.of(path, data);
        int version = fields.integer("version");
        if (version < 1 || version > VERSION) {
            throw new IllegalArgumentException(path + " has the unsupported version " + version);
        }
        String owner = principal(path, fields.text("owner"));
        return new DelegationToken(
                fields.text("tokenId"),
                owner,
                version < VERSION ? owner : principal(path, fields.text("tokenRequester")),
                fields.texts("renewers").stream()
                        .map(renewer -> principal(path, renewer))
                        .toList(),
                fields.number("issueTimestamp"),
                fields.number("expiryTimestamp"),
                fields.number("maxTimestamp"));
    }

    private static String principal(String path, String sanitized) {
        String principal = Sanitizer.desanitize(sanitized);
        if (principal.indexOf(':') < 0) {
            throw new IllegalArgumentException(path + " has the principal " + principal + " without a type");
        }
        return principal;
    }
}
