package io.barnabas.server.handler.admin;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.DescribeProblemsRequestData;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.problems.BrokerProblems;
import java.util.concurrent.CompletableFuture;

/** Handles DescribeProblems, the private API that reports this broker's problems. */
public final class DescribeProblemsHandler {
    private DescribeProblemsHandler() {}

    /** Returns the handler. It needs the same permission as DescribeLogDirs, which also names all topics and paths. */
    public static RequestHandler<DescribeProblemsRequestData> of(BrokerProblems problems) {
        return new PrivateHandler<>(
                ApiKeys.DESCRIBE_PROBLEMS,
                (context, request) -> {
                    Permissions.requireCluster(context, AclOperation.DESCRIBE);
                    return CompletableFuture.completedFuture(problems.describe());
                },
                (error, message) -> new DescribeProblemsResponseData().setErrorCode(error.code()));
    }
}
