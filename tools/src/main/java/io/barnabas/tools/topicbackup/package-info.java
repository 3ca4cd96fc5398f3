/**
 * {@code kafka-backup.sh}: saves the records of topics in a folder or in S3, and restores them. docs/internals/design.md#back-up-topics-with-an-ordinary-client explains the
 * design.
 *
 * <p>{@link io.barnabas.tools.topicbackup.BackupStore} is the format, {@link io.barnabas.tools.topicbackup.BackupRun} writes it, and
 * {@link io.barnabas.tools.topicbackup.RestorePoint} chooses the records for both kinds of restore. All times are in milliseconds since 1970,
 * and all ranges of offsets exclude their end.
 */
package io.barnabas.tools.topicbackup;
