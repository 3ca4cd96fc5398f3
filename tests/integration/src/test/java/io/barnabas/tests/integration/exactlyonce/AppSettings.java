package io.barnabas.tests.integration.exactlyonce;

import java.util.List;

/**
 * The command-line arguments of a {@link TransactionalApp}.
 *
 * @param library the client library
 * @param bootstrap the brokers
 * @param stage its consumer group, and the key of its records in the topic {@link #AUDIT}
 * @param transactionalId the transactional id of its producer
 * @param run how many processes had this transactional id before
 * @param input the topic it reads
 * @param output the topic it writes
 * @param partitions how many partitions the topics have
 * @param codec how its batches are compressed
 */
record AppSettings(
        Library library,
        String bootstrap,
        String stage,
        String transactionalId,
        int run,
        String input,
        String output,
        int partitions,
        String codec) {
    /** The topic to which every transaction of every stage writes one record. */
    static final String AUDIT = "audit";

    List<String> arguments() {
        return List.of(
                library.name(),
                bootstrap,
                stage,
                transactionalId,
                Integer.toString(run),
                input,
                output,
                Integer.toString(partitions),
                codec);
    }

    static AppSettings of(String... arguments) {
        return new AppSettings(
                Library.valueOf(arguments[0]),
                arguments[1],
                arguments[2],
                arguments[3],
                Integer.parseInt(arguments[4]),
                arguments[5],
                arguments[6],
                Integer.parseInt(arguments[7]),
                arguments[8]);
    }
}
