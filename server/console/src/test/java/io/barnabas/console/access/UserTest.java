package io.barnabas.console.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserTest {
    private static final String COMMAND = " has no permission for this. Allow it with: bin/kafka-acls.sh"
            + " --bootstrap-server HOST:PORT --add --allow-principal ";

    @Test
    void shouldNameTheCommandThatGivesAPermission() {
        User user = FakeUser.without("alice", Set.of());
        assertEquals(
                "User:alice" + COMMAND + "User:alice --operation Describe --cluster",
                user.refusal(AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));
        assertEquals(
                "User:alice" + COMMAND + "User:alice --operation Read --group ''\\''; rm -r ~ #'",
                user.refusal(AclOperation.READ, ResourceType.GROUP, "'; rm -r ~ #"));
    }
}
