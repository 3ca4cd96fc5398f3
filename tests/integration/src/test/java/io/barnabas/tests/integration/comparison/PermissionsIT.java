package io.barnabas.tests.integration.comparison;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.server.handler.PermissionMatrix;
import io.barnabas.tests.integration.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients with single permissions get the same answers from Apache Kafka's broker and from ours, to every API in every
 * version. The unit test {@code PermissionMatrixTest} compares with a recording instead.
 */
@Tag("comparison")
class PermissionsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @ParameterizedTest
    @ValueSource(strings = {"kafka.security.authorizer.AclAuthorizer", "com.example.plugins.PrefixAuthorizer"})
    void shouldRequireThePermissionsThatApacheRequires(String authorizer) {
        CompletableFuture<Map<String, String>> apache =
                CompletableFuture.supplyAsync(() -> responses(Product.APACHE, authorizer));
        CompletableFuture<Map<String, String>> ours =
                CompletableFuture.supplyAsync(() -> responses(Product.BARNABAS, authorizer));
        CompletableFuture.allOf(apache, ours).join();
        List<String> differences = PermissionMatrix.differences(apache.join(), ours.join());
        assertTrue(
                differences.isEmpty(), () -> differences.size() + " differences:\n" + String.join("\n", differences));
    }

    private Map<String, String> responses(Product product, String authorizer) {
        try (SecuredSide side = SecuredSide.started(product, work, authorizer)) {
            Map<String, Uuid> topicIds = Map.of("t", side.create("t"), "hidden", side.create("hidden"));
            side.prepareCoordinators();
            PermissionMatrix.CLIENTS.forEach(client -> side.allow(PermissionMatrix.acls(client)));
            side.awaitPermissions();
            return new PermissionMatrix(topicIds)
                    .sendRequest(
                            (client, api, version, request) -> side.send(client, api.id, version, request.nioBuffer()));
        } catch (IOException | ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
