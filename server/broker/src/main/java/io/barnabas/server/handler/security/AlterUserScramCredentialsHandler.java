package io.barnabas.server.handler.security;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.handler.ErrorResponses;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * AlterUserScramCredentials 0 (KIP-554): sets and deletes SCRAM credentials of users. All changes of one user are made
 * together or not at all. Only the controller serves it.
 */
public final class AlterUserScramCredentialsHandler implements RequestHandler<AlterUserScramCredentialsRequestData> {
    private static final Logger LOG = LoggerFactory.getLogger(AlterUserScramCredentialsHandler.class);

    private final ConfigStore configStore;
    private final BooleanSupplier isController;

    public AlterUserScramCredentialsHandler(ConfigStore configStore, BooleanSupplier isController) {
        this.configStore = configStore;
        this.isController = isController;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.ALTER_USER_SCRAM_CREDENTIALS;
    }

    @Override
    public short maxVersion() {
        return 0;
    }

    @Override
    public void handle(RequestContext context, AlterUserScramCredentialsRequestData request) {
        if (!isController.getAsBoolean()) {
            context.fail(Errors.NOT_CONTROLLER.exception());
            return;
        }
        if (!context.authorize(AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
            context.fail(Errors.CLUSTER_AUTHORIZATION_FAILED.exception());
            return;
        }
        Map<String, ScramCredentialChange> changes = new LinkedHashMap<>();
        for (ScramCredentialDeletion deletion : request.deletions()) {
            changes.computeIfAbsent(deletion.name(), ScramCredentialChange::new).delete(deletion.mechanism());
        }
        for (ScramCredentialUpsertion upsertion : request.upsertions()) {
            changes.computeIfAbsent(upsertion.name(), ScramCredentialChange::new)
                    .set(upsertion);
        }
        List<AlterUserScramCredentialsResult> results = new ArrayList<>();
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        changes.forEach((user, change) -> {
            AlterUserScramCredentialsResult result = new AlterUserScramCredentialsResult().setUser(user);
            results.add(result);
            ends.add(alter(user, change).handle((settings, failure) -> {
                if (failure != null) {
                    fail(result, failure);
                }
                return null;
            }));
        });
        Futures.allSettled(ends)
                .whenComplete((nothing, failure) ->
                        context.respond(new AlterUserScramCredentialsResponseData().setResults(results)));
    }

    private CompletableFuture<Map<String, String>> alter(String user, ScramCredentialChange change) {
        return change.refusal()
                .<CompletableFuture<Map<String, String>>>map(CompletableFuture::failedFuture)
                .orElseGet(() -> configStore.alter(ConfigEntity.user(user), change::apply));
    }

    private static void fail(AlterUserScramCredentialsResult result, Throwable failure) {
        Throwable cause = Futures.cause(failure);
        Errors error = Errors.forException(failure);
        if (error == Errors.UNKNOWN_SERVER_ERROR) {
            LOG.error("Could not change the SCRAM credentials of user {}", result.user(), cause);
        }
        result.setErrorCode(error.code())
                .setErrorMessage(error == Errors.UNKNOWN_SERVER_ERROR ? error.message() : cause.getMessage());
    }

    @Override
    public ApiMessage errorResponse(
            AlterUserScramCredentialsRequestData request, short version, Errors error, String message) {
        Set<String> users = new TreeSet<>();
        request.deletions().forEach(deletion -> users.add(deletion.name()));
        request.upsertions().forEach(upsertion -> users.add(upsertion.name()));
        return new AlterUserScramCredentialsResponseData()
                .setResults(ErrorResponses.forEach(List.copyOf(users), user -> new AlterUserScramCredentialsResult()
                        .setUser(user)
                        .setErrorCode(error.code())
                        .setErrorMessage(message)));
    }
}
