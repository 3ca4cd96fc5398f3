package io.barnabas.tests.integration.exactlyonce;

/**
 * The output value of a {@link TransactionalApp}. It tells the checker where the record came from.
 *
 * @param origin the partition and the value that the first stage read, separated by a colon
 * @param fate the intended result of its transaction
 * @param transaction the name of its transaction
 * @param size how many records that transaction writes to the output
 * @param sourcePartition the partition from which this stage read it
 * @param sourceOffset the offset at which this stage read it
 */
record Transformed(String origin, Fate fate, String transaction, int size, int sourcePartition, long sourceOffset) {
    /** The intended result of a transaction. */
    enum Fate {
        COMMIT,
        ABORT,
        /** Left open until the coordinator aborts it. */
        OPEN
    }

    String text() {
        return String.join(
                " ",
                origin,
                fate.name(),
                transaction,
                Integer.toString(size),
                Integer.toString(sourcePartition),
                Long.toString(sourceOffset));
    }

    static Transformed parse(String text) {
        String[] words = text.split(" ");
        return new Transformed(
                words[0],
                Fate.valueOf(words[1]),
                words[2],
                Integer.parseInt(words[3]),
                Integer.parseInt(words[4]),
                Long.parseLong(words[5]));
    }

    /** Returns whether a stage wrote this text. The source producer writes plain numbers. */
    static boolean isOne(String text) {
        return text.indexOf(' ') > 0;
    }
}
