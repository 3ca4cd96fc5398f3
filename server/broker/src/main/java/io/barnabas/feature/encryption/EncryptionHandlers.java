package io.barnabas.feature.encryption;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.DescribeEncryptionRequestData;
import io.barnabas.common.message.DescribeEncryptionResponseData;
import io.barnabas.common.message.RewrapKeysRequestData;
import io.barnabas.common.message.RewrapKeysResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.storage.encryption.KeyUnavailableException;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Handles DescribeEncryption and RewrapKeys. */
public final class EncryptionHandlers {
    private final EncryptionReconciler encryption;
    private final Executor slowWork;

    private EncryptionHandlers(EncryptionReconciler encryption, Executor slowWork) {
        this.encryption = encryption;
        this.slowWork = slowWork;
    }

    /**
     * Creates the handlers.
     *
     * @param slowWork may wait for the master key
     */
    public static List<RequestHandler<?>> of(EncryptionReconciler encryption, Executor slowWork) {
        EncryptionHandlers handlers = new EncryptionHandlers(encryption, slowWork);
        return List.of(
                new PrivateHandler<>(
                        ApiKeys.DESCRIBE_ENCRYPTION,
                        handlers::describe,
                        (error, message) -> new DescribeEncryptionResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)),
                new PrivateHandler<>(
                        ApiKeys.REWRAP_KEYS, handlers::rewrap, (error, message) -> new RewrapKeysResponseData()
                                .setErrorCode(error.code())
                                .setErrorMessage(message)));
    }

    private CompletableFuture<? extends ApiMessage> describe(
            RequestContext context, DescribeEncryptionRequestData request) {
        Permissions.requireCluster(context, AclOperation.DESCRIBE);
        Predicate<String> wanted = request.topics() == null ? topic -> true : new HashSet<>(request.topics())::contains;
        return CompletableFuture.completedFuture(encryption.describe(wanted));
    }

    private CompletableFuture<? extends ApiMessage> rewrap(RequestContext context, RewrapKeysRequestData unused) {
        Permissions.requireCluster(context, AclOperation.ALTER);
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return encryption.rotate();
                    } catch (KeyUnavailableException e) {
                        throw new ApiException(Errors.INVALID_CONFIG, e.getMessage());
                    }
                },
                slowWork);
    }
}
