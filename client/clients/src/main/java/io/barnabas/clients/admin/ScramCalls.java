package io.barnabas.clients.admin;

import io.barnabas.clients.admin.AdminCall.RequestSpec;
import io.barnabas.clients.admin.UserScramCredentialAlteration.Upsertion;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData.UserName;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Calls about the SCRAM credentials of users (KIP-554). */
final class ScramCalls {
    private static final int SALT_BYTES = 16;

    private final Consumer<AdminCall> submit;

    ScramCalls(Consumer<AdminCall> submit) {
        this.submit = submit;
    }

    CompletableFuture<List<UserScramCredentials>> describe(Collection<String> users) {
        CompletableFuture<List<UserScramCredentials>> future = new CompletableFuture<>();
        // Null means all users.
        DescribeUserScramCredentialsRequestData request = new DescribeUserScramCredentialsRequestData()
                .setUsers(
                        users.isEmpty()
                                ? null
                                : users.stream()
                                        .map(user -> new UserName().setName(user))
                                        .toList());
        submit.accept(new AdminCall(
                "describeUserScramCredentials",
                Target.ANY,
                new RequestSpec(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        version -> request,
                        DescribeUserScramCredentialsResponseData::new),
                response -> future.complete(described((DescribeUserScramCredentialsResponseData) response)),
                future::completeExceptionally));
        return future;
    }

    private static List<UserScramCredentials> described(DescribeUserScramCredentialsResponseData response) {
        Errors refused = Errors.forCode(response.errorCode());
        if (refused != Errors.NONE) {
            throw refused.exception(response.errorMessage());
        }
        List<UserScramCredentials> users = new ArrayList<>();
        for (DescribeUserScramCredentialsResult result : response.results()) {
            List<ScramCredentialInfo> credentials = new ArrayList<>();
            for (CredentialInfo info : result.credentialInfos()) {
                ScramMechanism.forType(info.mechanism())
                        .ifPresent(mechanism -> credentials.add(new ScramCredentialInfo(mechanism, info.iterations())));
            }
            Errors error = Errors.forCode(result.errorCode());
            users.add(new UserScramCredentials(
                    result.user(), credentials, error == Errors.NONE ? null : error.exception(result.errorMessage())));
        }
        return users;
    }

    Map<String, CompletableFuture<Void>> alter(Collection<? extends UserScramCredentialAlteration> alterations) {
        Set<String> users = new LinkedHashSet<>();
        alterations.forEach(alteration -> users.add(alteration.user()));
        Futures<String, Void> futures = new Futures<>(users);
        alterations.forEach(alteration -> failIfUnacceptable(alteration, futures));
        AlterUserScramCredentialsRequestData request = new AlterUserScramCredentialsRequestData();
        for (UserScramCredentialAlteration alteration : alterations) {
            if (futures.isDone(alteration.user())) {
                continue;
            }
            if (alteration instanceof Upsertion upsertion) {
                request.upsertions().add(salted(upsertion));
            } else {
                request.deletions()
                        .add(new ScramCredentialDeletion()
                                .setName(alteration.user())
                                .setMechanism(alteration.mechanism().type()));
            }
        }
        if (request.upsertions().isEmpty() && request.deletions().isEmpty()) {
            return futures.asMap();
        }
        submit.accept(new AdminCall(
                "alterUserScramCredentials",
                Target.CONTROLLER,
                new RequestSpec(
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        version -> request,
                        AlterUserScramCredentialsResponseData::new),
                response -> {
                    for (AlterUserScramCredentialsResult result :
                            ((AlterUserScramCredentialsResponseData) response).results()) {
                        settle(futures, result);
                    }
                    futures.failRest(Errors.UNKNOWN_SERVER_ERROR.exception(
                            "The controller response did not contain a result for the user"));
                },
                futures::failRest));
        return futures.asMap();
    }

    /** Fails what the controller would refuse, before its password is salted. That takes longer with each iteration. */
    private static void failIfUnacceptable(UserScramCredentialAlteration alteration, Futures<String, Void> futures) {
        String problem = null;
        if (alteration.user().isEmpty()) {
            problem = "Username must not be empty";
        } else if (alteration instanceof Upsertion upsertion) {
            if (upsertion.password().value().isEmpty()) {
                problem = "Password must not be empty";
            } else if (upsertion.iterations() > ScramMechanism.MAX_ITERATIONS) {
                problem = "Too many iterations";
            }
        }
        if (problem != null) {
            futures.fail(alteration.user(), Errors.UNACCEPTABLE_CREDENTIAL.exception(problem));
        }
    }

    private static ScramCredentialUpsertion salted(Upsertion upsertion) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return new ScramCredentialUpsertion()
                .setName(upsertion.user())
                .setMechanism(upsertion.mechanism().type())
                .setIterations(upsertion.iterations())
                .setSalt(salt)
                .setSaltedPassword(ScramCredential.saltPassword(
                        upsertion.mechanism(), upsertion.password().value(), salt, upsertion.iterations()));
    }

    private static void settle(Futures<String, Void> futures, AlterUserScramCredentialsResult result) {
        Errors error = Errors.forCode(result.errorCode());
        if (error == Errors.NOT_CONTROLLER) {
            // Nothing has been done yet. The whole call is made again.
            throw error.exception(result.errorMessage());
        }
        if (error == Errors.NONE) {
            futures.complete(result.user(), null);
        } else {
            futures.fail(result.user(), error.exception(result.errorMessage()));
        }
    }
}
