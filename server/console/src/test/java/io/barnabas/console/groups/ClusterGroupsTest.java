package io.barnabas.console.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeGroupsRequestData;
import io.barnabas.common.message.DescribeGroupsResponseData;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroup;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.console.cluster.FakeCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterGroupsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final FakeCluster cluster = new FakeCluster(1, 2)
            .topic("__consumer_offsets", List.of(1), List.of(2), List.of(3))
            .topic("orders", List.of(1))
            .group("billing", 0, Map.of(ORDERS, 7L), new DescribedGroupMember())
            .group("audit", 1, Map.of())
            .group("lost", 2, Map.of());

    @Test
    void shouldListTheGroupsOfAllCoordinators() {
        ClusterGroups.Listing listing = cluster.groups.list();
        assertEquals(List.of("audit", "billing"), names(listing));
        assertEquals(List.of(), List.copyOf(listing.silentBrokers()));
        assertEquals(List.of(3), List.copyOf(listing.stoppedBrokers()));
    }

    @Test
    void shouldDescribeFewGroupsAtOnceForTheirLag() {
        // Given
        List<String> ids = IntStream.range(0, 101).mapToObj(Integer::toString).toList();
        ids.forEach(id -> cluster.group(id, 0, Map.of(ORDERS, 7L)));
        List<Integer> sizes = new ArrayList<>();
        cluster.sendResponse(DescribeGroupsRequestData.class, request -> {
            sizes.add(request.groups().size());
            return new DescribeGroupsResponseData()
                    .setGroups(request.groups().stream()
                            .map(id -> new DescribedGroup().setGroupId(id))
                            .toList());
        });

        // When
        Map<String, Lag> lags = new GroupTable(cluster.groups, cluster.offsets).lags(ids);

        // Then
        assertEquals(Set.copyOf(ids), lags.keySet());
        assertEquals(List.of(25, 25, 25, 25, 1), sizes);
    }

    @Test
    void shouldTellWhoseGroupsAreMissing() {
        cluster.silent.add(2);
        ClusterGroups.Listing listing = cluster.groups.list();
        assertEquals(List.of("billing"), names(listing));
        assertEquals(List.of(2), List.copyOf(listing.silentBrokers()));
    }

    private static List<String> names(ClusterGroups.Listing listing) {
        return listing.groups().stream().map(ListedGroup::groupId).toList();
    }

    @Test
    void shouldReadGroupsFromTheirCoordinators() {
        // Given
        Collection<String> ids = List.of("billing", "audit", "lost");

        // When
        var described = cluster.groups.describe(ids);
        var committed = cluster.groups.committed(ids);

        // Then
        assertEquals(Set.of("billing", "audit"), described.keySet());
        assertEquals(1, described.get("billing").members().size());
        assertEquals(
                Map.of("billing", List.of(new GroupOffset(ORDERS, 7, GroupOffset.UNKNOWN)), "audit", List.of()),
                committed);
    }
}
