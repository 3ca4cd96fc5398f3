package io.barnabas.sql.connector;

import java.io.Serializable;

/**
 * The settings of one INSERT of a named job.
 *
 * @param commitTopic the topic in which each transaction names its checkpoint, as a path in the folder
 * @param folder the folder of the checkpoints
 * @param skipsDeleted whether the INSERT goes on if records were deleted before it read them
 */
public record JobSettings(String commitTopic, String folder, boolean skipsDeleted) implements Serializable {
    /** The dot keeps it from being a prefix of another statement's prefix. */
    public String transactionalIdPrefix() {
        return commitTopic + '.';
    }
}
