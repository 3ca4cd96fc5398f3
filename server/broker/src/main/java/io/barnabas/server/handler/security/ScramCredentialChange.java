package io.barnabas.server.handler.security;

import io.barnabas.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The change that a request makes to the SCRAM credentials of one user, with Apache's checks, errors and messages. */
final class ScramCredentialChange {
    private final String user;
    /** The new credentials; empty for those to be deleted. */
    private final Map<ScramMechanism, Optional<ScramCredential>> credentials = new EnumMap<>(ScramMechanism.class);

    private ApiException invalid;
    private boolean twice;

    ScramCredentialChange(String user) {
        this.user = user;
    }

    void delete(byte type) {
        add(type, Optional.empty());
    }

    void set(ScramCredentialUpsertion upsertion) {
        Optional<ScramMechanism> mechanism = ScramMechanism.forType(upsertion.mechanism());
        if (user.isEmpty() || mechanism.isEmpty()) {
            add(upsertion.mechanism(), Optional.empty());
        } else if (upsertion.iterations() > ScramMechanism.MAX_ITERATIONS) {
            invalid = new ApiException(Errors.UNACCEPTABLE_CREDENTIAL, "Too many iterations");
        } else if (upsertion.iterations() < ScramMechanism.MIN_ITERATIONS) {
            invalid = new ApiException(Errors.UNACCEPTABLE_CREDENTIAL, "Too few iterations");
        } else if (upsertion.saltedPassword().length == 0) {
            invalid = new ApiException(Errors.UNACCEPTABLE_CREDENTIAL, "The salted password must not be empty");
        } else {
            add(
                    upsertion.mechanism(),
                    Optional.of(ScramCredential.ofSaltedPassword(
                            mechanism.get(), upsertion.saltedPassword(), upsertion.salt(), upsertion.iterations())));
        }
    }

    private void add(byte type, Optional<ScramCredential> credential) {
        Optional<ScramMechanism> mechanism = ScramMechanism.forType(type);
        if (user.isEmpty()) {
            invalid = new ApiException(Errors.UNACCEPTABLE_CREDENTIAL, "Username must not be empty");
        } else if (mechanism.isEmpty()) {
            invalid = new ApiException(Errors.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism");
        } else {
            twice |= credentials.put(mechanism.get(), credential) != null;
        }
    }

    /** Why nothing of it can be done; empty if it can be tried. */
    Optional<ApiException> refusal() {
        return invalid == null && twice
                ? Optional.of(new ApiException(
                        Errors.DUPLICATE_RESOURCE, "A user credential cannot be altered twice in the same request"))
                : Optional.ofNullable(invalid);
    }

    /**
     * Changes the user's settings, which also contain quotas.
     *
     * @throws ApiException if a credential to be deleted does not exist
     */
    Map<String, String> apply(Map<String, String> settings) {
        Map<String, String> changed = new HashMap<>(settings);
        credentials.forEach((mechanism, credential) -> {
            if (credential.isPresent()) {
                changed.put(mechanism.mechanismName(), credential.get().encode());
            } else if (changed.remove(mechanism.mechanismName()) == null) {
                throw new ApiException(
                        Errors.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist");
            }
        });
        return changed;
    }
}
