package io.barnabas.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MetadataTest {
    private final Metadata metadata = new Metadata(300_000, new Backoff(100, 1_000), true, new ClientLogger(""));

    private List<String> requested() {
        return ((MetadataRequestData) metadata.request((short) 9))
                .topics().stream().map(MetadataRequestTopic::name).toList();
    }

    /** Asking for a deleted topic may create it again. */
    @Test
    void shouldAskOnlyForTopicsThatAreUsed() {
        // Given
        Set<String> used = new HashSet<>(Set.of("old", "new"));
        metadata.onlyWhileUsed(used::contains);
        metadata.add("old");
        metadata.add("new");
        List<String> before = requested();

        // When
        used.remove("old");

        // Then
        assertEquals(List.of("old", "new"), before);
        assertEquals(List.of("new"), requested());
    }
}
