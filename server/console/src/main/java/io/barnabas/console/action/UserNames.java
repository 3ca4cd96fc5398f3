package io.barnabas.console.action;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.console.settings.ScramUser;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the names of users from forms, so that an ACL, a quota or a password reaches the user who is meant. */
final class UserNames {
    /** The name that stands for all users. */
    static final String ALL = "*";

    private static final String PREFIX = KafkaPrincipal.USER_TYPE + ":";
    /** White space, and the invisible characters that come along when a name is copied from a document. */
    private static final Pattern TRIMMED =
            Pattern.compile("[\\s\\p{Z}\\p{Cf}]*+(.*[^\\s\\p{Z}\\p{Cf}])", Pattern.DOTALL);

    private final BrokerClient brokers;
    private final int brokerId;

    UserNames(BrokerClient brokers, int brokerId) {
        this.brokers = brokers;
        this.brokerId = brokerId;
    }

    static String trim(String text) {
        Matcher trimmed = TRIMMED.matcher(text);
        return trimmed.lookingAt() ? trimmed.group(1) : "";
    }

    /** Returns the trimmed name. Refuses one that only looks like a pattern. */
    static String literal(String text) {
        String name = trim(text);
        // The name of a wildcard certificate really has an asterisk: CN=*.example.com.
        if (!name.equals(ALL) && name.replace("=*.", "").contains(ALL)) {
            throw new ActionException(
                    name
                            + " would match nobody, because Kafka has no patterns for users, client ids or addresses. Enter one whole name.");
        }
        return name;
    }

    /** Whether the text begins with {@code User:}, in any case. */
    static boolean hasPrefix(String text) {
        return trim(text).regionMatches(true, 0, PREFIX, 0, PREFIX.length());
    }

    /** The user's name in {@code dave}, {@code User:dave} or {@code user: dave}. A SCRAM user keeps its exact name. */
    String name(String text, User user) {
        String trimmed = trim(text);
        String name = trim(hasPrefix(trimmed) ? trimmed.substring(PREFIX.length()) : trimmed);
        if (name.isEmpty() && !text.isEmpty()) {
            throw new ActionException("Enter the name of a user.");
        }
        return Stream.of(text, text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text)
                .filter(exact ->
                        (!exact.equals(name) || exact.contains(ALL)) && Boolean.TRUE.equals(exists(exact, user)))
                .findFirst()
                .orElseGet(() -> literal(name));
    }

    /** A note for the preview if nothing shows that this user exists. The cluster has a list only of SCRAM users. */
    Optional<String> unknown(String name, BrokerIdentity known, User user) {
        var principal = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
        boolean isKnown = name.equals(ALL)
                || principal.equals(KafkaPrincipal.ANONYMOUS)
                || principal.equals(user.principal())
                || known.principals().contains(principal)
                || known.isSuperUser(principal.toString());
        return isKnown || !Boolean.FALSE.equals(exists(name, user))
                ? Optional.empty()
                : Optional.of(
                        "There is no SCRAM user \"" + name + "\". This has an effect only if that user is created, or"
                                + " if a client logs in under exactly this name in another way, such as PLAIN or a certificate.");
    }

    /** Whether there is such a SCRAM user. Null if that cannot be read, or if the asking user may not list users. */
    private Boolean exists(String name, User user) {
        List<ScramUser> found = user.maySee(AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
                ? ScramUser.read(brokers, brokerId, name)
                : null;
        return found == null ? null : !found.isEmpty();
    }
}
