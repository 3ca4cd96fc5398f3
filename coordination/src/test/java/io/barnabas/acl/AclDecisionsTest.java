package io.barnabas.acl;

import static io.barnabas.common.acl.AclOperation.ALL;
import static io.barnabas.common.acl.AclOperation.READ;
import static io.barnabas.common.acl.AclOperation.WRITE;
import static io.barnabas.common.acl.AclPermissionType.ALLOW;
import static io.barnabas.common.acl.AclPermissionType.DENY;
import static io.barnabas.common.acl.PatternType.LITERAL;
import static io.barnabas.common.acl.PatternType.PREFIXED;
import static io.barnabas.common.acl.ResourceType.GROUP;
import static io.barnabas.common.acl.ResourceType.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.acl.AclDecision.Outcome;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the indexes of {@link Acls} with a scan of all ACLs, while random ACLs come and go. */
class AclDecisionsTest {
    private static final AclClient ALICE = new AclClient("User:alice", () -> "10.0.0.1");
    private static final List<String> NAMES = List.of("*", "a", "aa", "ab", "abc", "b", "ba");
    private static final List<String> PRINCIPALS = List.of("User:*", "User:adam", "User:alice", "User:bob");
    private static final List<String> HOSTS = List.of("*", "10.0.0.1", "10.0.0.2");

    private final Random random = new Random(Long.getLong("seed", 1));
    private final Map<ResourcePattern, Set<AccessControlEntry>> stored = new HashMap<>();
    private Acls acls = Acls.EMPTY;

    @Test
    void shouldLetOneDenialOutweighAllPermissions() {
        afterEachChange(() -> NAMES.forEach(topic -> {
            List<AclBinding> applying =
                    scan(acl -> appliesTo(acl.pattern(), topic)).toList();
            List<AclBinding> denials = applying.stream()
                    .filter(acl -> concernsAliceReading(acl, DENY))
                    .toList();
            List<AclBinding> permissions = applying.stream()
                    .filter(acl -> concernsAliceReading(acl, ALLOW))
                    .toList();

            AclDecision decision = acls.decide(ALICE, READ, TOPIC, topic);

            if (!denials.isEmpty()) {
                assertEquals(Outcome.DENIED, decision.outcome());
                assertTrue(denials.contains(decision.acl()));
            } else if (!permissions.isEmpty()) {
                assertEquals(Outcome.ALLOWED, decision.outcome());
                assertTrue(permissions.contains(decision.acl()));
            } else {
                assertEquals(
                        new AclDecision(applying.isEmpty() ? Outcome.NO_ACLS : Outcome.NOT_ALLOWED, null), decision);
            }
        }));
    }

    /** KIP-679. */
    @Test
    void shouldAllowSomeTopicExactlyIfThereIsANameThatTheClientMayRead() {
        afterEachChange(() -> {
            // No ACL has a name with "x", so these stand for all other names with the same prefixes.
            List<AclDecision> decisions = NAMES.stream()
                    .flatMap(name -> Stream.of(name, name + "x", "x"))
                    .map(topic -> acls.decide(ALICE, READ, TOPIC, topic))
                    .toList();

            assertEquals(
                    decisions.stream().anyMatch(decision -> decision.outcome() == Outcome.ALLOWED),
                    acls.allowSome(ALICE, READ, TOPIC, false));
            assertEquals(
                    decisions.stream().anyMatch(decision -> decision.outcome() != Outcome.DENIED),
                    acls.allowSome(ALICE, READ, TOPIC, true));
        });
    }

    @Test
    void shouldListTheAclsThatAFilterSelects() {
        afterEachChange(() -> {
            var bob = new AccessControlEntryFilter("User:bob", null, AclOperation.ANY, AclPermissionType.ANY);
            for (AclBindingFilter filter : List.of(
                    AclBindingFilter.ANY,
                    new AclBindingFilter(ResourcePatternFilter.of(randomPattern()), bob),
                    new AclBindingFilter(new ResourcePatternFilter(TOPIC, "ab", PatternType.MATCH), bob),
                    new AclBindingFilter(new ResourcePatternFilter(TOPIC, null, PREFIXED), bob),
                    new AclBindingFilter(new ResourcePatternFilter(ResourceType.ANY, "a", LITERAL), bob))) {
                List<AclBinding> expected = scan(filter::matches).toList();

                List<AclBinding> found = acls.matching(filter);

                assertEquals(Set.copyOf(expected), Set.copyOf(found));
                assertEquals(expected.size(), found.size());
            }
        });
    }

    private void afterEachChange(Runnable check) {
        for (int step = 0; step < 300; step++) {
            if (step % 10 == 0) {
                stored.clear();
                acls = Acls.EMPTY;
            }
            Map<ResourcePattern, Set<AccessControlEntry>> changes = new HashMap<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                changes.put(randomPattern(), randomEntries());
            }
            stored.putAll(changes);
            acls = acls.with(changes);
            check.run();
        }
    }

    private ResourcePattern randomPattern() {
        return new ResourcePattern(
                oneOf(List.of(TOPIC, TOPIC, GROUP)), oneOf(NAMES), oneOf(List.of(LITERAL, PREFIXED)));
    }

    private Set<AccessControlEntry> randomEntries() {
        return Stream.generate(() -> new AccessControlEntry(
                        oneOf(PRINCIPALS), oneOf(HOSTS), oneOf(List.of(READ, WRITE, ALL)), oneOf(List.of(ALLOW, DENY))))
                .limit(random.nextInt(6))
                .collect(Collectors.toSet());
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private Stream<AclBinding> scan(Predicate<AclBinding> condition) {
        return stored.entrySet().stream()
                .flatMap(each -> each.getValue().stream().map(entry -> new AclBinding(each.getKey(), entry)))
                .filter(condition);
    }

    private static boolean appliesTo(ResourcePattern pattern, String topic) {
        return pattern.resourceType() == TOPIC
                && (pattern.patternType() == PREFIXED
                        ? topic.startsWith(pattern.name())
                        : List.of(topic, "*").contains(pattern.name()));
    }

    private static boolean concernsAliceReading(AclBinding acl, AclPermissionType type) {
        AccessControlEntry entry = acl.entry();
        return entry.permissionType() == type
                && List.of("User:alice", "User:*").contains(entry.principal())
                && List.of("10.0.0.1", "*").contains(entry.host())
                && List.of(READ, ALL).contains(entry.operation());
    }
}
