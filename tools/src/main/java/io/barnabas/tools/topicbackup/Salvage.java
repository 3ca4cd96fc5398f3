package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the damaged objects of a restore before it changes anything, and leaves them out if the operator has agreed.
 * Because the plan decides that, all replicas of a new cluster get the same records.
 */
final class Salvage {
    private Salvage() {}

    /**
     * Without an option to skip damage, it reads only the objects that are known to be damaged.
     *
     * @param runs those from which the point was chosen
     * @throws TerseException if a damaged object must not be skipped
     */
    static void apply(
            TopicBackupOptions options, BackupStore store, List<Run> runs, RestorePoint point, Transfer transfer)
            throws IOException, InterruptedException {
        List<SavedTopic> topics = point.topics();
        List<Chunk> chunks =
                topics.stream().flatMap(topic -> topic.chunks().stream()).toList();
        Damage.search(
                store,
                options.skipDamaged || !options.skipDamagedIn.isEmpty() ? chunks : suspects(store, chunks),
                transfer);
        if (store.damage().isEmpty()) {
            return;
        }
        if (!Set.copyOf(store.runs(unusable -> {})).containsAll(runs)) {
            throw new TerseException(
                    "Objects are missing, but runs have gone from " + store.url() + " meanwhile. Nothing was changed.",
                    "pause --prune, check that the volume is mounted, and run the command again.");
        }
        Set<String> schemas = runs.stream().map(Run::schemasTopic).collect(Collectors.toSet());
        List<String> refusals = new ArrayList<>();
        Set<String> missingOptions = new TreeSet<>();
        for (SavedTopic topic : topics) {
            String risk = schemas.contains(topic.name())
                    ? " The registry may give the ids of the lost schemas to other schemas."
                    : topic.hasPolicy("compact")
                            ? " Deleted keys and old values of this compacted topic may return."
                            : "";
            Damage.in(store, topic).forEach((chunk, offsets) -> {
                String loss = offsets + ", with " + Quantities.count(chunk.records(), "record") + ": "
                        + store.damage().get(chunk.key()) + risk;
                if (options.skipDamagedIn.contains(topic.name()) || (options.skipDamaged && risk.isEmpty())) {
                    point.leaveOut(
                            chunk,
                            offsets,
                            "LOST: " + loss
                                    + (topic.hasTransactions() ? " This can split transactions, even at a cut." : ""));
                } else {
                    refusals.add(loss);
                    missingOptions.add(risk.isEmpty() ? "--skip-damaged" : "--skip-damaged-in " + topic.name());
                }
            });
        }
        if (!refusals.isEmpty()) {
            refusals.add(0, "These records cannot be restored. Nothing was changed.");
            throw new TerseException(
                    String.join(System.lineSeparator() + "  ", refusals),
                    "if the cluster still has them, run --verify and --backup, and restore the new run. To restore the"
                            + " other records, add " + String.join(" ", missingOptions) + ".");
        }
    }

    private static List<Chunk> suspects(BackupStore store, List<Chunk> chunks) throws IOException {
        Map<String, ObjectStore.Entry> listing = store.listAround(chunks);
        List<Chunk> suspects = new ArrayList<>();
        for (Chunk chunk : chunks) {
            if (Damage.isKnown(store, chunk, listing)) {
                suspects.add(chunk);
            }
        }
        return suspects;
    }
}
