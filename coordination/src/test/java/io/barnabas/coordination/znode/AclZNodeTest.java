package io.barnabas.coordination.znode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AclZNodeTest {
    private static final ResourcePattern ORDERS = ResourcePattern.literal(ResourceType.TOPIC, "orders");

    @ParameterizedTest
    @ValueSource(strings = {"O=Shop\\, Inc.", "O=Shop\\\\, Inc."})
    void shouldReadABackslashWhetherItIsEscapedOrNot(String stored) {
        var entries = AclZNode.decode(ORDERS, znode(stored));

        assertEquals("User:O=Shop\\, Inc.", entries.iterator().next().principal());
    }

    @Test
    void shouldRefuseOtherInvalidJson() {
        assertThrows(IllegalArgumentException.class, () -> AclZNode.decode(ORDERS, znode("O=\"Shop\\, Inc.")));
    }

    private static byte[] znode(String name) {
        return ("{\"version\":1,\"acls\":[{\"principal\":\"User:" + name
                        + "\",\"permissionType\":\"Allow\",\"operation\":\"Read\",\"host\":\"*\"}]}")
                .getBytes(UTF_8);
    }
}
