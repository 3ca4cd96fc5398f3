package io.barnabas.console.overview;

import io.barnabas.console.cluster.Disks.Disk;
import io.barnabas.console.cluster.PartitionSurvey;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds disks that have failed or are nearly full. */
final class DiskProblems {
    private DiskProblems() {}

    /** @param disks the disks of each broker */
    static List<Problem> find(Map<Integer, List<Disk>> disks, PartitionSurvey survey, Commands commands) {
        List<Problem> problems = new ArrayList<>();
        disks.forEach((broker, all) -> {
            for (Disk disk : all) {
                if (disk.hasFailed()) {
                    problems.add(new Problem(
                            true,
                            "Broker " + broker + " has lost the disk of " + disk.path(),
                            "The broker could not read or write the folder and does not use it any more. The reason is in its"
                                    + " logs/server.log. "
                                    + repair(survey.loads().get(broker).withoutLeader())
                                    + " Then stop the broker, wait until its process has ended, and start it on its machine:",
                            "bin/kafka-server-start.sh -daemon config/server.properties"));
                } else if (disk.isNearlyFull()) {
                    problems.add(new Problem(
                            false,
                            "The disk of broker " + broker + " is nearly full",
                            Format.bytes(disk.usableBytes()) + " of " + Format.bytes(disk.totalBytes())
                                    + " are free for "
                                    + disk.path()
                                    + ". The broker refuses new messages when it is full. Add a disk, or keep the messages of"
                                    + " large topics for a shorter time. This command deletes messages after one day, even if"
                                    + " no consumer has read them:",
                            commands.of(
                                    "kafka-configs",
                                    "--alter --entity-type topics --entity-name TOPIC --add-config"
                                            + " retention.ms=86400000")));
                }
            }
        });
        return problems;
    }

    private static String repair(int withoutLeader) {
        return withoutLeader == 0
                ? "Repair or replace the disk."
                : "Do not restart the broker with an empty disk before you have checked its partitions. "
                        + PartitionProblems.costOfEmptyReplicas(withoutLeader)
                        + " Repair the disk with its data if you can.";
    }
}
