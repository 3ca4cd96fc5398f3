/**
 * The executors that the core and the features share. The wiring provides their threads, or the simulation does.
 *
 * <p>These are the threads of a broker and what each may wait for, except for a few that do one lookup or keep one timer. Many start only
 * when they are needed.
 *
 * <ul>
 *   <li>{@code data-plane-kafka-socket-acceptor}: new connections. Waits for nothing.
 *   <li>{@code data-plane-kafka-network-thread} (several): connections, handlers, and the events of partitions. Waits for writes to the
 *       page cache.
 *   <li>{@code replica-fetcher-N} (several): fetches from leaders. Waits for writes to the page cache.
 *   <li>{@code ...-spare}: replaces a network thread or a replica fetcher while a hanging disk blocks it. Waits for writes to the page
 *       cache.
 *   <li>{@code broker-link-N}: all connections to other brokers except those of the replica fetchers. Waits for nothing.
 *   <li>{@code tls-handshake}, {@code sasl-login}: the slow steps of TLS handshakes and of SASL authentication. Waits for computation,
 *       other servers.
 *   <li>{@code credential-renewal}, {@code broker-login}: renews this broker's Kerberos ticket or OAuth token; authenticates this broker to
 *       other brokers. Waits for the KDC, the OAuth provider, reverse DNS.
 *   <li>{@code record-validator} (several): validates expensive Produce requests, up to a budget of work for each request. Waits for
 *       computation.
 *   <li>{@code record-decompressor}, {@code fetch-down-conversion}: decompresses the batches that exceed that budget, and searches for
 *       offsets by timestamp; converts records for consumers of old message formats. Waits for computation, the disk.
 *   <li>{@code log-writer-DIR} (up to 8): the events of partitions that are on a slow disk, are on one of several volumes, or have
 *       {@code flush.messages}. Also appends of large compressed batches, truncations, and events that a {@code SharedThread} submits.
 *       Waits for that disk.
 *   <li>{@code log-reader-DIR}, {@code log-reader-replicas-DIR} (up to 8 each): reads that may miss the page cache, for consumers and for
 *       followers. Waits for that disk.
 *   <li>{@code log-scheduler}: timers of the logs, and the detection of hanging disks. Waits for nothing.
 *   <li>{@code log-scheduler-DIR}, {@code log-flusher-DIR}, {@code log-probe-DIR}: flushes, retention, checkpoints, deletions and probes.
 *       Waits for that disk.
 *   <li>{@code log-recovery-DIR-N}, {@code kafka-log-cleaner-thread-N}, {@code log-mover}, {@code log-rewriter}: loading, compaction, moves
 *       between directories, encryption and erasure. Waits for the disk, throttles, Vault.
 *   <li>{@code controller-event-thread}: the controller, or its standby. Waits for nothing.
 *   <li>{@code replica-state-changes}, {@code replica-state-worker}: the controller's requests to this broker, and their steps. Waits for
 *       the disk, Vault.
 *   <li>{@code coordination-timer}, {@code broker-watch}, {@code broker-probe}: timers of the coordination, and the failure detector. Waits
 *       for the network.
 *   <li>threads of Curator and ZooKeeper's client: they only enqueue events. Waits for nothing.
 *   <li>{@code group-coordinator-timer}: timers of all coordinators, transaction markers, and requests to the controller. Waits for
 *       nothing.
 *   <li>{@code group-metadata-manager-0}, {@code transaction-log-manager-0}: loading of shards, and expiry. Waits for the disk.
 *   <li>{@code group-assignor}, {@code balancer}: target assignments; the balancer. Waits for computation.
 *   <li>{@code tiered-storage}: keeps the metadata of the remote segments, and schedules the work of tiered storage. Waits for nothing.
 *   <li>{@code kafka-scheduler}: timeouts, lagging followers, renewed certificates, changes of settings and ACLs. Waits for key stores.
 *   <li>{@code slow-work-KIND}: one kind of blocking task each, such as {@code configs}, {@code master-key}, {@code certificates} or
 *       {@code dead-letters}. When 10,000 tasks are waiting, further requests get REQUEST_TIMED_OUT. Waits for the disk, Vault, key stores,
 *       DNS.
 *   <li>{@code plugin-*}: calls of plugins and of the remote store; with a third-party authorizer, also the request handlers. Waits for the
 *       plugin or store.
 *   <li>{@code schema-registry-lookup}, {@code jwks-fetch}: looks up schema ids; downloads the keys of an identity provider. Waits for
 *       those servers.
 *   <li>{@code secret-file-reader}: reads the master key file or Vault's token file, so that the caller can time out. Waits for that file
 *       system.
 *   <li>{@code audit-log}: the files of the audit log. Waits for their disk.
 *   <li>{@code http-listener-N}: HTTP connections. Waits for nothing.
 *   <li>{@code console*}, {@code http-logins}, {@code http-tokens}, {@code consumer-group-lag}: renders the console's pages, checks
 *       passwords and OAuth tokens, and computes lag metrics. Waits for other threads and brokers.
 * </ul>
 */
package io.barnabas.server.threads;
