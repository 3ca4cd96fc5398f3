package io.barnabas.console.action;

import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Section;
import io.barnabas.console.settings.ScramUser;
import io.barnabas.console.settings.SettingsPages;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.security.KafkaPrincipal;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Creates and deletes SCRAM users, and changes their passwords. A plan has only the salted password, and no text repeats it. */
final class UserChanges {
    private static final ApiKeys API = ApiKeys.ALTER_USER_SCRAM_CREDENTIALS;
    private static final int SALT_BYTES = 32;
    private static final int MAX_NAME_CHARS = 255;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final BrokerClient brokers;
    private final int brokerId;
    private final Supplier<MetadataImage> metadata;
    private final PooledAuthorizer authorizer;
    private final Supplier<BrokerIdentity> identity;

    UserChanges(
            BrokerClient brokers,
            int brokerId,
            Supplier<MetadataImage> metadata,
            PooledAuthorizer authorizer,
            Supplier<BrokerIdentity> identity) {
        this.brokers = brokers;
        this.brokerId = brokerId;
        this.metadata = metadata;
        this.authorizer = authorizer;
        this.identity = identity;
    }

    /** Replaces all credentials of the user, so that the old password ends for every mechanism. */
    ActionPlan planPassword(Request request, User user) {
        String name = new UserNames(brokers, brokerId).name(name(request, user), user);
        String password = request.parameter("password");
        if (password.isEmpty() || !password.equals(request.parameter("repeated"))) {
            throw new ActionException("Enter the same password twice. It must not be empty.");
        }
        Map<ScramMechanism, Integer> present = credentials(name);
        if (present.isEmpty() && name.equals(UserNames.ALL)) {
            throw new ActionException("In ACLs and quotas, * stands for all users. Choose another name.");
        }
        Map<ScramMechanism, Integer> wanted = new TreeMap<>(present);
        ScramMechanism.forName(request.parameter("mechanism"))
                .ifPresent(chosen -> wanted.putIfAbsent(chosen, ScramMechanism.MIN_ITERATIONS));
        if (wanted.isEmpty()) {
            throw new ActionException("There is no user " + name + ". Choose a mechanism to create it.");
        }
        List<ScramCredentialUpsertion> salted = new ArrayList<>();
        wanted.forEach((mechanism, stored) -> {
            int iterations = Math.min(stored, ScramMechanism.MAX_ITERATIONS);
            byte[] salt = new byte[SALT_BYTES];
            RANDOM.nextBytes(salt);
            salted.add(new ScramCredentialUpsertion()
                    .setName(name)
                    .setMechanism(mechanism.type())
                    .setIterations(iterations)
                    .setSalt(salt)
                    .setSaltedPassword(ScramCredential.saltPassword(mechanism, password, salt, iterations)));
        });
        var change = new AlterUserScramCredentialsRequestData().setUpsertions(salted);
        return plan(
                (present.isEmpty() ? "Create user " : "Change the password of ") + name,
                name,
                present,
                wanted.keySet(),
                change,
                user);
    }

    ActionPlan planDeletion(Request request, User user) {
        String name = name(request, user);
        Map<ScramMechanism, Integer> present = credentials(name);
        if (present.isEmpty()) {
            throw new ActionException("There is no user " + name + ".");
        }
        var change = new AlterUserScramCredentialsRequestData()
                .setDeletions(present.keySet().stream()
                        .map(mechanism ->
                                new ScramCredentialDeletion().setName(name).setMechanism(mechanism.type()))
                        .toList());
        return plan("Delete user " + name, name, present, present.keySet(), change, user);
    }

    private static String name(Request request, User user) {
        Checks.clusterPermission(user, API, AclOperation.ALTER);
        String name = request.parameter("user");
        if (name.isBlank() || name.length() > MAX_NAME_CHARS) {
            throw new ActionException("Enter a name of up to " + MAX_NAME_CHARS + " characters.");
        }
        return name;
    }

    private ActionPlan plan(
            String title,
            String name,
            Map<ScramMechanism, Integer> present,
            Set<ScramMechanism> mechanisms,
            AlterUserScramCredentialsRequestData change,
            User user) {
        boolean isDeletion = !change.deletions().isEmpty();
        String warning = check(name, present.keySet(), isDeletion, user);
        String note = present.isEmpty()
                ? "ACLs for User:" + name + " say what the new user may do."
                : "Open connections stay until they must log in again. The user's ACLs, quotas and delegation tokens stay, too.";
        return new ActionPlan(
                Subject.of(API, ResourceType.USER, name),
                title,
                warning,
                List.of(note),
                List.of("User", "Mechanism", "Credential"),
                mechanisms.stream()
                        .map(mechanism -> List.of(
                                name,
                                mechanism.mechanismName(),
                                isDeletion ? "deleted" : present.containsKey(mechanism) ? "replaced" : "created"))
                        .toList(),
                Section.USERS.path(),
                confirming -> {
                    Checks.clusterPermission(confirming, API, AclOperation.ALTER);
                    if (!credentials(name).equals(present)) {
                        throw new ActionException("The user has changed since the preview. Start again.");
                    }
                    Checks.noNewWarning(warning, check(name, present.keySet(), isDeletion, confirming));
                    var result = Checks.await(
                                    "The controller",
                                    brokers.send(
                                            metadata.get().controllerId(),
                                            change,
                                            0,
                                            AlterUserScramCredentialsResponseData::results))
                            .get(0);
                    Checks.noError(result.errorCode(), result.errorMessage());
                    return List.of();
                });
    }

    /** Refuses to touch the brokers' credential. Returns the warning for the user, or null. */
    private String check(String name, Set<ScramMechanism> present, boolean isDeletion, User user) {
        BrokerIdentity known = identity.get();
        boolean isSuperUser = known.isSuperUser(KafkaPrincipal.USER_TYPE + ":" + name);
        boolean mayBeOfBroker = known.scram() != null && present.contains(known.scram());
        if (mayBeOfBroker && known.scramUsers().contains(name)) {
            throw new ActionException("This would lock out the brokers: they log in as " + name
                    + ". Give them another user first, and restart them one by one.");
        } else if (present.isEmpty()) {
            return isSuperUser
                    ? "This name is in super.users. The password gives full access to the cluster."
                    : inheritance(name);
        } else if (user.principal().name().equals(name)
                && user.securityProtocol().usesSasl()) {
            return isDeletion
                    ? "You lock yourself out: you are logged in as this user."
                    : "This is your own password. You must log in again with the new one, and so must your clients.";
        }
        return (isDeletion
                        ? "Its clients can no longer log in."
                        : "The user exists. Its clients can no longer log in with the old password.")
                + (mayBeOfBroker && isSuperUser
                        ? " It is a super user: make sure that no broker logs in with it."
                        : "");
    }

    /** The warning for a name that has ACLs already, or null. They can be those of a deleted user. */
    private String inheritance(String name) {
        String principal = KafkaPrincipal.USER_TYPE + ":" + name;
        List<AclBinding> acls;
        try {
            acls = authorizer.acls().orElse(List.of()).stream()
                    .filter(acl -> acl.entry().principal().equals(principal))
                    .toList();
        } catch (ApiException e) {
            return "The new user gets any ACLs that exist for this name. The authorizer does not list them.";
        }
        return acls.isEmpty()
                ? null
                : "The new user gets " + Format.count(acls.size(), "existing ACL") + ": "
                        + Format.some(acls.stream().map(AclChanges::describe).sorted(), acls.size()) + ".";
    }

    private Map<ScramMechanism, Integer> credentials(String name) {
        List<ScramUser> found = ScramUser.read(brokers, brokerId, name);
        if (found == null) {
            throw new ActionException(SettingsPages.USERS_UNKNOWN);
        } else if (!found.isEmpty() && found.get(0).iterations().isEmpty()) {
            throw new ActionException("A credential of " + name + " is damaged. Replace it with bin/kafka-configs.sh.");
        }
        return found.isEmpty() ? Map.of() : found.get(0).iterations();
    }
}
