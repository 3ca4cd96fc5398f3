package io.barnabas.server.handler.security;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData.UserName;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Sanitizer;
import io.barnabas.server.handler.ErrorResponses;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** DescribeUserScramCredentials 0 (KIP-554): which users have which SCRAM credentials, without the credentials. */
public final class DescribeUserScramCredentialsHandler
        implements RequestHandler<DescribeUserScramCredentialsRequestData> {
    private static final String USERS = "users";

    private final ConfigStore configStore;

    public DescribeUserScramCredentialsHandler(ConfigStore configStore) {
        this.configStore = configStore;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS;
    }

    @Override
    public short maxVersion() {
        return 0;
    }

    @Override
    public void handle(RequestContext context, DescribeUserScramCredentialsRequestData request) {
        if (!context.authorize(AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
            context.fail(Errors.CLUSTER_AUTHORIZATION_FAILED.exception());
            return;
        }
        List<UserName> users = request.users();
        CompletableFuture<List<DescribeUserScramCredentialsResult>> results =
                users == null || users.isEmpty() ? describeAll() : describe(users);
        results.whenComplete((described, failure) -> {
            if (failure == null) {
                context.respond(new DescribeUserScramCredentialsResponseData().setResults(described));
            } else {
                context.fail(Futures.cause(failure));
            }
        });
    }

    private CompletableFuture<List<DescribeUserScramCredentialsResult>> describeAll() {
        return configStore.readAll(USERS).thenApply(users -> {
            List<DescribeUserScramCredentialsResult> results = new ArrayList<>();
            users.forEach((entity, settings) -> {
                DescribeUserScramCredentialsResult result = describe(Sanitizer.desanitize(entity.name()), settings);
                if (result.errorCode() != Errors.RESOURCE_NOT_FOUND.code()) {
                    results.add(result);
                }
            });
            return results;
        });
    }

    private CompletableFuture<List<DescribeUserScramCredentialsResult>> describe(List<UserName> users) {
        Set<String> names = new LinkedHashSet<>();
        Set<String> twice = new HashSet<>();
        for (UserName user : users) {
            if (!names.add(user.name())) {
                twice.add(user.name());
            }
        }
        List<CompletableFuture<DescribeUserScramCredentialsResult>> results = new ArrayList<>();
        for (String name : names) {
            if (name.isEmpty()) {
                results.add(CompletableFuture.completedFuture(
                        refused(name, Errors.RESOURCE_NOT_FOUND, "Username must not be empty")));
            } else if (twice.contains(name)) {
                results.add(CompletableFuture.completedFuture(refused(
                        name,
                        Errors.DUPLICATE_RESOURCE,
                        "Cannot describe SCRAM credentials for the same user twice in a single request: " + name)));
            } else {
                results.add(configStore.read(ConfigEntity.user(name)).thenApply(settings -> describe(name, settings)));
            }
        }
        return Futures.all(results)
                .thenApply(
                        nothing -> results.stream().map(CompletableFuture::join).toList());
    }

    private static DescribeUserScramCredentialsResult describe(String user, Map<String, String> settings) {
        List<CredentialInfo> infos = new ArrayList<>();
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            String stored = settings.get(mechanism.mechanismName());
            if (stored != null) {
                try {
                    infos.add(new CredentialInfo()
                            .setMechanism(mechanism.type())
                            .setIterations(ScramCredential.decode(stored).iterations()));
                } catch (IllegalArgumentException e) {
                    return refused(
                            user,
                            Errors.UNKNOWN_SERVER_ERROR,
                            "The stored " + mechanism.mechanismName() + " credential is damaged: " + e.getMessage());
                }
            }
        }
        return infos.isEmpty()
                ? refused(
                        user,
                        Errors.RESOURCE_NOT_FOUND,
                        "Attempt to describe a user credential that does not exist: " + user)
                : new DescribeUserScramCredentialsResult().setUser(user).setCredentialInfos(infos);
    }

    private static DescribeUserScramCredentialsResult refused(String user, Errors error, String message) {
        return new DescribeUserScramCredentialsResult()
                .setUser(user)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    @Override
    public ApiMessage errorResponse(
            DescribeUserScramCredentialsRequestData request, short version, Errors error, String message) {
        return new DescribeUserScramCredentialsResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setResults(ErrorResponses.forEach(request.users(), user -> refused(user.name(), error, message)));
    }
}
