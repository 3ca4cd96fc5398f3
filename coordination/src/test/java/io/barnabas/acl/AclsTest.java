package io.barnabas.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.acl.AclDecision.Outcome;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A test in tests/contract compares decisions with Apache Kafka's. */
class AclsTest {
    private static final AclClient ALICE = new AclClient("User:alice", () -> "10.0.0.1");

    private static AclBinding allow(String name, PatternType patternType, String principal, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name, patternType),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    private static Outcome read(Acls acls, String topic) {
        return acls.decide(ALICE, AclOperation.READ, ResourceType.TOPIC, topic).outcome();
    }

    @Test
    void shouldFindAllPrefixesOfAName() {
        for (String prefix : List.of("a", "a.b", "a.b.c", "a.b.cc")) {
            Acls acls = Acls.of(List.of(
                    allow(prefix, PatternType.PREFIXED, "User:alice", AclOperation.READ),
                    allow("a", PatternType.PREFIXED, "User:bob", AclOperation.READ),
                    allow("a.a", PatternType.PREFIXED, "User:bob", AclOperation.READ),
                    allow("a.b", PatternType.PREFIXED, "User:bob", AclOperation.READ),
                    allow("a.b.c.d", PatternType.PREFIXED, "User:bob", AclOperation.READ)));
            assertEquals(Outcome.ALLOWED, read(acls, prefix + "x"), prefix);
            assertEquals(Outcome.ALLOWED, read(acls, prefix), prefix);
            assertEquals(Outcome.NO_ACLS, read(acls, "A"), prefix);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "READ, READ DESCRIBE",
        "WRITE, WRITE DESCRIBE",
        "DELETE, DELETE DESCRIBE",
        "ALTER, ALTER DESCRIBE",
        "ALTER_CONFIGS, DESCRIBE_CONFIGS ALTER_CONFIGS",
        "CREATE, CREATE",
        "DESCRIBE, DESCRIBE",
        "ALL, READ WRITE CREATE DELETE ALTER DESCRIBE DESCRIBE_CONFIGS ALTER_CONFIGS"
    })
    void shouldAllowTheOperationsThatAPermissionImplies(AclOperation granted, String allowed) {
        Acls acls = Acls.of(List.of(allow("orders", PatternType.LITERAL, "User:alice", granted)));

        assertEquals(
                allowed,
                ResourceType.TOPIC.operations().stream()
                        .filter(operation -> acls.decide(ALICE, operation, ResourceType.TOPIC, "orders")
                                .isAllowed(false))
                        .sorted()
                        .map(AclOperation::name)
                        .collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @CsvSource({"ALLOWED, true, true", "DENIED, false, false", "NOT_ALLOWED, false, false", "NO_ACLS, false, true"})
    void shouldLetTheSettingDecideOnlyWithoutAcls(Outcome outcome, boolean ifClosed, boolean ifOpen) {
        assertEquals(ifClosed, new AclDecision(outcome, null).isAllowed(false));
        assertEquals(ifOpen, new AclDecision(outcome, null).isAllowed(true));
    }

    @Test
    void shouldChangeOnlyTheCopy() {
        // Given
        AclBinding acl = allow("orders", PatternType.LITERAL, "User:alice", AclOperation.READ);
        Acls before = Acls.of(List.of(acl));

        // When
        Acls after = before.with(Map.of(acl.pattern(), Set.of()));

        // Then
        assertEquals(Outcome.ALLOWED, read(before, "orders"));
        assertEquals(Outcome.NO_ACLS, read(after, "orders"));
        assertTrue(before.allowSome(ALICE, AclOperation.READ, ResourceType.TOPIC, false));
        assertFalse(after.allowSome(ALICE, AclOperation.READ, ResourceType.TOPIC, false));
        assertNotEquals(before.version(), after.version());
    }

    /** A decision takes about a microsecond, and a change about a tenth of a millisecond. The limits are for slow machines. */
    @Test
    void shouldBeFastWithAHundredThousandAcls() {
        // Given
        List<AclBinding> bindings = new ArrayList<>();
        for (int i = 0; i < 40_000; i++) {
            bindings.add(allow("topic-" + i, PatternType.LITERAL, "User:u" + i, AclOperation.READ));
            bindings.add(allow("*", PatternType.LITERAL, "User:u" + i, AclOperation.DESCRIBE));
        }
        for (int i = 0; i < 20_000; i++) {
            bindings.add(allow("team-" + i, PatternType.PREFIXED, "User:u" + i, AclOperation.READ));
        }
        Acls acls = Acls.of(bindings);

        // When / Then
        assertTimeout(Duration.ofSeconds(5), () -> {
            for (int i = 0; i < 20_000; i++) {
                assertEquals(Outcome.NOT_ALLOWED, read(acls, "team-" + i + "-x"));
                assertFalse(acls.allowSome(ALICE, AclOperation.WRITE, ResourceType.TOPIC, false));
            }
        });
        assertTimeout(Duration.ofSeconds(5), () -> {
            Acls changed = acls;
            for (int i = 0; i < 200; i++) {
                AclBinding added = allow("new-" + i, PatternType.LITERAL, "User:alice", AclOperation.READ);
                changed = changed.with(Map.of(added.pattern(), Set.of(added.entry())));
            }
            assertEquals(Outcome.ALLOWED, read(changed, "new-199"));
        });
    }
}
