package io.barnabas.sql.connector;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.kafka.common.KafkaException;

/**
 * Commits a transaction when its checkpoint is on the disk, and ends the job if that fails. Flink only logs most failures, and goes
 * on without the transaction's rows.
 *
 * @param checkpoints the folder of the checkpoints
 */
record StrictCommitter(Committer<KafkaCommittable> kafka, Path checkpoints) implements Committer<KafkaCommittable> {
    @Override
    public void commit(Collection<CommitRequest<KafkaCommittable>> requests) throws IOException, InterruptedException {
        for (CommitRequest<KafkaCommittable> request : requests) {
            if (request.getCommittable().getProducer().isEmpty()) {
                // It is from the restored checkpoint, and only committed checkpoints are restored.
                request.signalAlreadyCommitted();
            } else {
                flush(checkpoints.toFile());
                kafka.commit(List.of(new Request(request.getCommittable())));
            }
        }
    }

    private static void flush(File file) throws IOException {
        File[] children = file.listFiles();
        for (File child : children == null ? new File[0] : children) {
            flush(child);
        }
        try (FileChannel channel = FileChannel.open(file.toPath())) {
            channel.force(true);
        } catch (NoSuchFileException e) {
            // Flink deletes old checkpoints at the same time.
        }
    }

    @Override
    public void close() throws Exception {
        kafka.close();
    }

    private record Request(KafkaCommittable getCommittable) implements CommitRequest<KafkaCommittable> {
        @Override
        public void signalFailedWithKnownReason(Throwable failure) {
            throw failed(failure.getMessage());
        }

        @Override
        public void signalFailedWithUnknownReason(Throwable failure) {
            throw failed(failure.getMessage());
        }

        /** Fails instead of retrying, because Flink's producer cannot repeat a commit. */
        @Override
        public void retryLater() {
            throw failed("The brokers do not respond");
        }

        @Override
        public void updateAndRetryLater(KafkaCommittable committable) {
            retryLater();
        }

        @Override
        public int getNumberOfRetries() {
            return 0;
        }

        @Override
        public void signalAlreadyCommitted() {
            // That is a success.
        }

        private static KafkaException failed(String reason) {
            return new KafkaException(
                    "The job could not commit its results. Nothing is lost: run it again to resume. The cause: "
                            + reason);
        }
    }
}
