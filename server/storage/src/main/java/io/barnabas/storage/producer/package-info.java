/**
 * The state that a partition keeps for its idempotent and transactional producers (KIP-98): the last batches and epoch
 * of each, its ongoing transactions, and the snapshot files that let recovery avoid reading the whole log.
 *
 * <p>{@link io.barnabas.storage.producer.ProducerStateManager} is deterministic: its checks change nothing, and
 * {@code replay} updates the state. {@link io.barnabas.storage.producer.ProducerSnapshots} manages the files. This
 * package contains neither the log nor the transaction coordinator.
 */
@NullMarked
package io.barnabas.storage.producer;

import org.jspecify.annotations.NullMarked;
