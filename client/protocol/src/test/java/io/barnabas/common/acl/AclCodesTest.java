package io.barnabas.common.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The numbers in requests and the names in ZooKeeper. */
class AclCodesTest {
    @Test
    void shouldReadTheNumbersAndNamesThatItWrites() {
        for (AclOperation operation : AclOperation.values()) {
            assertEquals(operation, AclOperation.forCode(operation.code()));
            assertEquals(operation, AclOperation.ofTitle(operation.title()));
        }
        for (ResourceType type : ResourceType.values()) {
            assertEquals(type, ResourceType.forCode(type.code()));
            assertEquals(type, ResourceType.ofName(type.title()));
            assertEquals(type, ResourceType.ofName(type.name()));
        }
        for (AclPermissionType type : AclPermissionType.values()) {
            assertEquals(type, AclPermissionType.forCode(type.code()));
            assertEquals(type, AclPermissionType.ofTitle(type.title()));
        }
        for (PatternType type : PatternType.values()) {
            assertEquals(type, PatternType.forCode(type.code()));
        }
    }

    @Test
    void shouldTreatTheNumbersAndNamesOfALaterReleaseAsUnknown() {
        assertEquals(AclOperation.UNKNOWN, AclOperation.forCode(15));
        assertEquals(ResourceType.UNKNOWN, ResourceType.forCode((byte) 8));
        assertEquals(AclPermissionType.UNKNOWN, AclPermissionType.forCode((byte) 4));
        assertEquals(PatternType.UNKNOWN, PatternType.forCode((byte) 5));
        assertEquals(AclOperation.UNKNOWN, AclOperation.ofTitle("Fly"));
        assertEquals(ResourceType.UNKNOWN, ResourceType.ofName("Table"));
        assertEquals(AclPermissionType.UNKNOWN, AclPermissionType.ofTitle("Audit"));
    }

    @Test
    void shouldWriteNamesInPascalCase() {
        assertEquals("DescribeConfigs", PascalNames.of(AclOperation.DESCRIBE_CONFIGS));
    }

    /** KIP-430. */
    @Test
    void shouldReadTheAuthorizedOperationsOfAResponse() {
        assertEquals(ResourceType.TRANSACTIONAL_ID.operations(), AclOperation.ofBits(1 << 4 | 1 << 8));
        assertEquals(Set.of(), AclOperation.ofBits(Integer.MIN_VALUE));
    }

    @ParameterizedTest
    @CsvSource({
        "User:alice, READ,    ALLOW, true",
        ":alice,     ALL,     DENY,  true",
        "alice,      READ,    ALLOW, false",
        "User:alice, ANY,     ALLOW, false",
        "User:alice, UNKNOWN, ALLOW, false",
        "User:alice, READ,    ANY,   false"
    })
    void shouldAcceptOnlyEntriesThatCanTakeEffect(
            String principal, AclOperation operation, AclPermissionType type, boolean isValid) {
        assertEquals(isValid, new AccessControlEntry(principal, "*", operation, type).isValid());
    }
}
