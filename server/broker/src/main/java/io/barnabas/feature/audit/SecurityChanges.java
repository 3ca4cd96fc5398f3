package io.barnabas.feature.audit;

import static io.barnabas.feature.audit.Changes.details;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData;
import io.barnabas.common.message.CreateAclsRequestData;
import io.barnabas.common.message.CreateAclsResponseData;
import io.barnabas.common.message.CreateDelegationTokenRequestData;
import io.barnabas.common.message.CreateDelegationTokenResponseData;
import io.barnabas.common.message.DeleteAclsRequestData;
import io.barnabas.common.message.DeleteAclsResponseData;
import io.barnabas.common.message.ExpireDelegationTokenRequestData;
import io.barnabas.common.message.ExpireDelegationTokenResponseData;
import io.barnabas.common.message.RenewDelegationTokenRequestData;
import io.barnabas.common.message.RenewDelegationTokenResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramMechanism;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Describes the changes of ACLs, credentials and delegation tokens. */
final class SecurityChanges {
    private static final int FINGERPRINT_BYTES = 8;

    private SecurityChanges() {}

    static void createAcls(CreateAclsRequestData request, CreateAclsResponseData response, Changes changes) {
        for (int i = 0; i < request.creations().size(); i++) {
            var acl = request.creations().get(i);
            changes.add(
                    ResourceType.forCode(acl.resourceType()),
                    acl.resourceName(),
                    Changes.errorAt(response.results(), i, result -> result.errorCode()),
                    acl(acl.resourcePatternType(), acl.principal(), acl.host(), acl.operation(), acl.permissionType()));
        }
    }

    /** Adds each deleted ACL. A filter is added only if it has failed. */
    static void deleteAcls(DeleteAclsRequestData request, DeleteAclsResponseData response, Changes changes) {
        for (var result : response.filterResults()) {
            for (var acl : result.matchingAcls()) {
                changes.add(
                        ResourceType.forCode(acl.resourceType()),
                        acl.resourceName(),
                        acl.errorCode(),
                        acl(acl.patternType(), acl.principal(), acl.host(), acl.operation(), acl.permissionType()));
            }
        }
        for (int i = 0; i < request.filters().size(); i++) {
            var filter = request.filters().get(i);
            Short error = Changes.errorAt(response.filterResults(), i, result -> result.errorCode());
            if (error == null || error != Errors.NONE.code()) {
                changes.add(
                        ResourceType.forCode(filter.resourceTypeFilter()),
                        Objects.requireNonNullElse(filter.resourceNameFilter(), ""),
                        error,
                        acl(
                                filter.patternTypeFilter(),
                                filter.principalFilter(),
                                filter.hostFilter(),
                                filter.operation(),
                                filter.permissionType()));
            }
        }
    }

    private static Map<String, ?> acl(
            byte pattern, @Nullable String principal, @Nullable String host, byte operation, byte permission) {
        var details = details("pattern", PatternType.forCode(pattern), "principal", principal, "host", host);
        details.put("operation", AclOperation.forCode(operation).title());
        details.put("permission", AclPermissionType.forCode(permission));
        return details;
    }

    static void alterCredentials(
            AlterUserScramCredentialsRequestData request,
            AlterUserScramCredentialsResponseData response,
            Changes changes) {
        var errors = Changes.errors(response.results(), result -> result.user(), result -> result.errorCode());
        for (var each : request.deletions()) {
            changes.add(
                    ResourceType.USER,
                    each.name(),
                    errors.get(each.name()),
                    details("delete", mechanism(each.mechanism())));
        }
        for (var each : request.upsertions()) {
            changes.add(
                    ResourceType.USER,
                    each.name(),
                    errors.get(each.name()),
                    details("set", mechanism(each.mechanism())));
        }
    }

    private static String mechanism(byte type) {
        return ScramMechanism.forType(type).map(ScramMechanism::mechanismName).orElse("unknown");
    }

    static void createToken(
            CreateDelegationTokenRequestData request, CreateDelegationTokenResponseData response, Changes changes) {
        var renewers = request.renewers().stream()
                .map(renewer -> renewer.principalType() + ":" + renewer.principalName())
                .toList();
        var details = details("tokenId", response.tokenId(), "expiresMs", response.expiryTimestampMs());
        details.put("owner", response.principalType() + ":" + response.principalName());
        details.put("renewers", renewers);
        addToken(response.hmac(), response.errorCode(), response.tokenId().isEmpty() ? Map.of() : details, changes);
    }

    static void renewToken(
            RenewDelegationTokenRequestData request, RenewDelegationTokenResponseData response, Changes changes) {
        addToken(request.hmac(), response.errorCode(), details("expiresMs", response.expiryTimestampMs()), changes);
    }

    static void expireToken(
            ExpireDelegationTokenRequestData request, ExpireDelegationTokenResponseData response, Changes changes) {
        addToken(request.hmac(), response.errorCode(), details("expiresMs", response.expiryTimestampMs()), changes);
    }

    /** Requests name a token only by its HMAC, which is its password. A fingerprint of those 64 random bytes reveals nothing. */
    private static void addToken(byte[] hmac, short error, Map<String, ?> details, Changes changes) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(hmac);
            String fingerprint = hmac.length == 0 ? "" : HexFormat.of().formatHex(hash, 0, FINGERPRINT_BYTES);
            changes.add(ResourceType.DELEGATION_TOKEN, fingerprint, error, details);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JVM has SHA-256", e);
        }
    }
}
