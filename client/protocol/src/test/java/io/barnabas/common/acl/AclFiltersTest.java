package io.barnabas.common.acl;

import static io.barnabas.common.acl.AclOperation.READ;
import static io.barnabas.common.acl.AclPermissionType.ALLOW;
import static io.barnabas.common.acl.PatternType.PREFIXED;
import static io.barnabas.common.acl.ResourceType.GROUP;
import static io.barnabas.common.acl.ResourceType.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A filter that selects too much deletes ACLs that the operator wanted to keep. */
class AclFiltersTest {
    private static final AccessControlEntry ENTRY = new AccessControlEntry("User:alice", "10.0.0.1", READ, ALLOW);
    private static final List<ResourcePattern> PATTERNS = List.of(
            ResourcePattern.literal(TOPIC, "orders"),
            ResourcePattern.literal(TOPIC, "ord"),
            ResourcePattern.literal(TOPIC, "*"),
            new ResourcePattern(TOPIC, "orders", PREFIXED),
            new ResourcePattern(TOPIC, "ord", PREFIXED),
            new ResourcePattern(TOPIC, "*", PREFIXED),
            ResourcePattern.literal(GROUP, "orders"));

    /** KIP-290. The last column has indexes of {@link #PATTERNS}. */
    @ParameterizedTest
    @CsvSource({
        "TOPIC, orders, LITERAL,  0",
        "TOPIC, orders, PREFIXED, 3",
        "TOPIC, orders, ANY,      0 3",
        "TOPIC, orders, MATCH,    0 2 3 4",
        "TOPIC, orders, UNKNOWN,  ''",
        "TOPIC,       , PREFIXED, 3 4 5",
        "ANY,   orders, LITERAL,  0 6",
        "ANY,         , ANY,      0 1 2 3 4 5 6"
    })
    void shouldSelectPatterns(ResourceType type, String name, PatternType patternType, String selected) {
        var filter =
                new AclBindingFilter(new ResourcePatternFilter(type, name, patternType), AccessControlEntryFilter.ANY);

        assertEquals(
                selected,
                IntStream.range(0, PATTERNS.size())
                        .filter(i -> filter.matches(new AclBinding(PATTERNS.get(i), ENTRY)))
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void shouldNameItsOnlyPatternIfItHasNoOpenPart() {
        PATTERNS.forEach(pattern ->
                assertEquals(pattern, ResourcePatternFilter.of(pattern).onlyPattern()));
        assertNull(new ResourcePatternFilter(ResourceType.ANY, "orders", PREFIXED).onlyPattern());
        assertNull(new ResourcePatternFilter(TOPIC, null, PREFIXED).onlyPattern());
        assertNull(new ResourcePatternFilter(TOPIC, "orders", PatternType.MATCH).onlyPattern());
    }

    @ParameterizedTest
    @CsvSource({
        "User:alice, 10.0.0.1, READ, ALLOW, true",
        "User:*,     10.0.0.1, READ, ALLOW, false",
        "User:alice, *,        READ, ALLOW, false",
        "User:alice, 10.0.0.1, ALL,  ALLOW, false",
        "User:alice, 10.0.0.1, READ, DENY,  false"
    })
    void shouldCompareEntriesWithoutExpandingWildcards(
            String principal, String host, AclOperation operation, AclPermissionType type, boolean isSame) {
        var other = new AccessControlEntry(principal, host, operation, type);

        assertEquals(isSame, AccessControlEntryFilter.of(other).matches(ENTRY));
        assertEquals(isSame, AccessControlEntryFilter.of(ENTRY).matches(other));
    }

    @ParameterizedTest
    @CsvSource({
        "ANY,     ANY,     ANY,     ANY,     false",
        "UNKNOWN, ANY,     ANY,     ANY,     true",
        "ANY,     UNKNOWN, ANY,     ANY,     true",
        "ANY,     ANY,     UNKNOWN, ANY,     true",
        "ANY,     ANY,     ANY,     UNKNOWN, true"
    })
    void shouldBeUnknownIfAnyPartIs(
            ResourceType type,
            PatternType patternType,
            AclOperation operation,
            AclPermissionType permission,
            boolean isUnknown) {
        var filter = new AclBindingFilter(
                new ResourcePatternFilter(type, null, patternType),
                new AccessControlEntryFilter(null, null, operation, permission));

        assertEquals(isUnknown, filter.isUnknown());
    }
}
