package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.console.cluster.Disks.Disk;
import io.barnabas.console.cluster.FakeMetadata;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiskProblemsTest {
    private static List<String> find(Disk disk) {
        return find(disk, new FakeMetadata(1, 1)).stream().map(Problem::title).toList();
    }

    private static List<Problem> find(Disk disk, FakeMetadata metadata) {
        return DiskProblems.find(
                Map.of(1, List.of(disk)), PartitionSurvey.of(metadata.image()), new Commands("host:9092", false));
    }

    @Test
    void shouldFindDisksThatNeedAttention() {
        assertEquals(List.of(), find(new Disk("/data", 100, 11, false)));
        assertEquals(List.of("The disk of broker 1 is nearly full"), find(new Disk("/data", 100, 10, false)));
        assertEquals(List.of("Broker 1 has lost the disk of /data"), find(new Disk("/data", -1, -1, true)));
        assertEquals(List.of(), find(new Disk("/data", -1, -1, false)), "a broker that does not tell");
    }

    @Test
    void shouldAdviseANewDiskOnlyIfAllPartitionsOfTheBrokerHaveALeader() {
        Disk failed = new Disk("/data", -1, -1, true);
        FakeMetadata led = new FakeMetadata(1, 1, 2).with("orders", 0, 2, List.of(1, 2), List.of(2));
        FakeMetadata lastInSync = new FakeMetadata(1, 1, 2).with("orders", 0, -1, List.of(1, 2), List.of(1));

        assertTrue(find(failed, led).get(0).explanation().contains("replace the disk"));
        String advice = find(failed, lastInSync).get(0).explanation();
        assertFalse(advice.contains("replace the disk"), advice);
        assertTrue(advice.contains("delete all their messages"), advice);
    }
}
