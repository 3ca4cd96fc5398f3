# Alerts for Kafka clusters. The names of the metrics are those of jmx_exporter's Kafka configuration, so most rules also
# work for Apache Kafka's brokers. Rules for lag, disks, stray logs, certificates, stored state, the balancer,
# encryption and erasure need metrics that only Barnabas has.
#
# critical: records cannot be written or read, or will be lost. warning: act today.
groups:
  - name: kafka-cluster
    rules:
      - alert: KafkaBrokerDown
        expr: up{job=~".*kafka.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Broker {{ $labels.instance }} does not answer"
          description: >-
            The end of logs/server.log on that machine says why. Start the broker again:
            bin/kafka-server-start.sh -daemon config/server.properties

      - alert: KafkaNoController
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The cluster has {{ $value }} controllers instead of 1"
          description: >-
            Without a controller, partitions get no new leader. Check that ZooKeeper answers:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092

      - alert: KafkaOfflinePartitions
        expr: sum by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Partitions without a leader: {{ $value }}"
          description: >-
            Clients cannot write to them or read them. Start the brokers that are down, with their data. An empty broker
            may make the other replicas delete their records (docs/storage.md). To see which brokers they wait for:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092 --zookeeper HOST:2181

      - alert: KafkaUnderMinIsr
        expr: sum by (job) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Partitions with fewer in-sync replicas than min.insync.replicas: {{ $value }}"
          description: >-
            Producers with acks=all cannot write to them. Start the brokers that are down. To list the partitions:
            bin/kafka-topics.sh --bootstrap-server HOST:9092 --describe --under-min-isr-partitions

      - alert: KafkaUnderReplicatedPartitions
        expr: sum by (job) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Partitions with a replica that is not in sync: {{ $value }}"
          description: >-
            If another broker fails, they can become unavailable. To list the partitions:
            bin/kafka-topics.sh --bootstrap-server HOST:9092 --describe --under-replicated-partitions

      - alert: KafkaUncleanLeaderElection
        expr: sum by (job) (increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "A replica that was not in sync became leader"
          description: "Records that only the former leader had are lost. unclean.leader.election.enable=false prevents this."

      - alert: KafkaZooKeeperSessionLost
        expr: increase(kafka_server_sessionexpirelistener_zookeeperexpires_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Broker {{ $labels.instance }} lost its ZooKeeper session"
          description: >-
            Other brokers led its partitions for a moment. Check the network to ZooKeeper, and the broker's pauses for
            garbage collection.

      - alert: KafkaStoredStateOutdated
        expr: kafka_server_storedstate_agems / 1000 > 60
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.state }} of broker {{ $labels.instance }} may be outdated by {{ $value | humanizeDuration }}"
          description: >-
            Permissions, passwords or tokens that were revoked since then may still work there, and changed settings may not
            apply. Check the broker's connection to ZooKeeper. If it is connected, "Could not update" in logs/server.log has the cause.

      - alert: KafkaBalancerMoveStalled
        expr: kafka_server_balancer_maxstalledms / 1000 > 600
        labels: {severity: warning}
        annotations:
          summary: "A move of the balancer has made no progress for {{ $value | humanizeDuration }}"
          description: >-
            The partition keeps its old replicas until the new ones are in sync. Check that the brokers of the move run and have
            free space, and that no throttle of your own is below the partition's write rate. To list the moves:
            bin/kafka-balance.sh --bootstrap-server HOST:9092 --status

  - name: kafka-encryption-and-erasure
    rules:
      - alert: KafkaLogsWithoutKey
        expr: kafka_server_encryption_postponedlogs > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Logs that {{ $labels.instance }} keeps offline, mostly for lack of a key: {{ $value }}"
          description: >-
            This is no damage, so do not delete the files. Restore the key file, or the access to Vault: the broker tries again
            every few seconds. To see the reason for each log: bin/kafka-encryption.sh --bootstrap-server HOST:9092 --status

      - alert: KafkaKeyCheckFailed
        expr: kafka_server_encryption_keycheckfailed > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot unwrap its keys with the master key"
          description: >-
            Do not restart it: only its memory may still have the keys. Restore the key file, or the access to Vault. If the
            master key is lost, see "A missing or wrong key" in docs/encryption.md. To see the reason:
            bin/kafka-encryption.sh --bootstrap-server HOST:9092 --status

      - alert: KafkaEncryptedTopicExposed
        expr: max by (job) (kafka_server_encryption_exposedreplicas) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Replicas of encrypted topics on brokers that cannot encrypt: {{ $value }}"
          description: >-
            Apache Kafka stores them readable, and Barnabas without a master key keeps them offline. Run these brokers with
            Barnabas and a master key, or drain them. To list the replicas:
            bin/kafka-encryption.sh --bootstrap-server HOST:9092 --status

      - alert: KafkaErasureOpen
        expr: max by (job) (kafka_server_erasure_oldestopenerasurems) / 1000 > 24 * 3600
        labels: {severity: warning}
        annotations:
          summary: "An erasure has been open for {{ $value | humanizeDuration }}"
          description: >-
            Replicas that have not signed may still have the records. Start their brokers, or move the replicas. To list the
            erasures: bin/kafka-erase.sh --bootstrap-server HOST:9092 --status. With --id ID, it names the replicas.

  - name: kafka-disks
    rules:
      - alert: KafkaTierCopyStalled
        expr: kafka_server_tier_maxcopystalledms / 1000 > 600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has failed to copy a segment to tiered storage for {{ $value | humanizeDuration }}"
          description: >-
            Local retention deletes only copied segments, so the disks fill up. To see the partitions and the reason:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092

      - alert: KafkaTierReadsFail
        expr: rate(kafka_server_brokertopicmetrics_remotefetcherrors_total{topic!=""}[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read remote segments of {{ $labels.topic }}"
          description: >-
            Consumers of these records wait, and may show no error. The store fails, or objects are missing or damaged. To see
            the segments and the reason: bin/kafka-tier.sh --bootstrap-server HOST:9092 --status

      - alert: KafkaLogDirectoryFailed
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        labels: {severity: critical}
        annotations:
          summary: "Log directories of {{ $labels.instance }} that have failed: {{ $value }}"
          description: >-
            logs/server.log names the directory and the error. Repair the disk, then restart the broker. Replace it only
            while all partitions have a leader: otherwise the other replicas can lose their records (docs/storage.md).

      - alert: KafkaLogDirectoryHangs
        expr: kafka_log_logmanager_hanginglogdirectorycount > 0
        labels: {severity: critical}
        annotations:
          summary: "Log directories of {{ $labels.instance }} that hang: {{ $value }}"
          description: >-
            logs/server.log names the directory. Check the device and the kernel's log. Partitions without another in-sync
            replica wait for it. The directory resumes without a restart when the disk responds (docs/storage.md).

      - alert: KafkaStrayLogs
        expr: kafka_log_logmanager_straylogcount > 0
        labels: {severity: warning}
        annotations:
          summary: "Logs that {{ $labels.instance }} has set aside: {{ $value }}"
          description: >-
            They may be the last copy of their records, and stay until you take them back or delete them. To list them, with
            the commands: bin/kafka-doctor.sh --bootstrap-server HOST:9092

      - alert: KafkaUnconfirmedSettings
        expr: kafka_log_logmanager_unconfirmedlogcount > 0
        labels: {severity: warning}
        annotations:
          summary: "Logs of {{ $labels.instance }} without retention and compaction: {{ $value }}"
          description: >-
            ZooKeeper's data was restored or rebuilt, and the disks fill up until you confirm the topics' settings
            (docs/backup.md). For the steps: bin/kafka-doctor.sh --bootstrap-server HOST:9092

      - alert: KafkaBrokerLinkBroken
        expr: kafka_server_brokerlinks_broken > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot connect to broker {{ $labels.toBroker }}"
          description: >-
            Replication between them can stop. Check firewalls, routes, DNS, certificates and the brokers' credentials
            (docs/troubleshooting.md). For the address and the reason: bin/kafka-doctor.sh --bootstrap-server HOST:9092

      - alert: KafkaRetentionWaitsForClock
        expr: kafka_log_logmanager_retentionwaitsforclock > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Retention on {{ $labels.instance }} waits for the clock"
          description: >-
            The broker's clock is ahead of ZooKeeper's, or ZooKeeper has not told its time. Records may fill the disks
            (docs/guarantees.md). For the difference: bin/kafka-doctor.sh --bootstrap-server HOST:9092

      - alert: KafkaTombstonesHeld
        expr: kafka_log_logcleanermanager_held_bytes{awaitedBroker!=""} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} holds {{ $value | humanize }}B of tombstones for broker {{ $labels.awaitedBroker }}"
          description: >-
            Compacted logs grow until that broker's replicas are in sync or reassigned (docs/guarantees.md).
            For the commands: bin/kafka-doctor.sh --bootstrap-server HOST:9092

      - alert: KafkaAuditLinesLost
        expr: increase(kafka_server_auditlog_lostlines_total{file!="refusals.log"}[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The audit log {{ $labels.file }} of {{ $labels.instance }} loses lines"
          description: >-
            Changes of the cluster are not recorded. The disk of barnabas.audit.log.dir is full or too slow, or a user floods
            the log (docs/audit.md). To see the state: bin/kafka-doctor.sh --bootstrap-server HOST:9092

      - alert: KafkaDiskFull
        expr: kafka_log_directory_refuses_writes > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses writes to {{ $labels.logDirectory }}"
          description: >-
            The disk is full or has failed. When there is free space again, the broker accepts writes by itself. For a tiered
            topic, lower local.retention.ms, which loses no records. To delete the records of a large topic after one day,
            read or not, also in the tier: bin/kafka-configs.sh --bootstrap-server HOST:9092
            --entity-type topics --entity-name TOPIC --alter --add-config retention.ms=86400000

      - alert: KafkaDiskAlmostFull
        expr: kafka_log_directory_free_bytes / kafka_log_directory_total_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.logDirectory }} of {{ $labels.instance }} has {{ $value | humanizePercentage }} free space"
          description: "To see which partitions are large: bin/kafka-log-dirs.sh --bootstrap-server HOST:9092 --describe"

      - alert: KafkaDiskFullSoon
        expr: predict_linear(kafka_log_directory_free_bytes[1h], 8 * 3600) < 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.logDirectory }} of {{ $labels.instance }} will be full within 8 hours"
          description: "To see which partitions are large: bin/kafka-log-dirs.sh --bootstrap-server HOST:9092 --describe"

      - alert: KafkaFileDescriptorsLow
        expr: process_open_fds{job=~".*kafka.*"} / process_max_fds > 0.7
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors"
          description: >-
            At 80% the broker refuses new partitions, and at 90% new connections. Raise its limit of open files: ulimit -n,
            or LimitNOFILE with systemd.

      - alert: KafkaFileDescriptorsExhausted
        expr: sum by (job, instance) (increase(kafka_server_filedescriptors_refusals_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses new partitions or connections because it has too few file descriptors"
          description: >-
            Raise its limit of open files, or stop the clients that have too many connections. Without a restart:
            prlimit --pid PID --nofile=100000

  - name: kafka-clients
    rules:
      - alert: KafkaConsumerLagGrows
        expr: kafka_consumergroup_lag_sum > 1000 and delta(kafka_consumergroup_lag_sum[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.consumergroup }} falls behind in topic {{ $labels.topic }}: at least {{ $value | humanize }} messages"
          description: >-
            The consumers are slower than the producers, or they have stopped. To see them:
            bin/kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group {{ $labels.consumergroup }}
            (for a share group, use kafka-share-groups.sh)

      # The console consumer never commits. Add your own groups that keep their offsets elsewhere, or need none.
      - alert: KafkaConsumersDoNotCommit
        expr: >-
          (kafka_consumergroup_messages_without_commit > 1000 and changes(kafka_consumergroup_messages_without_commit[10m]) > 0)
          and on (job, consumergroup) (sum by (job, consumergroup) (kafka_consumergroup_members{consumergroup!~"console-consumer-.*"}) > 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.consumergroup }} has no commit yet in partitions of topic {{ $labels.topic }} with {{ $value | humanize }} messages"
          description: >-
            Its lag leaves out these messages. The consumers are stuck, or they keep their offsets elsewhere. To see them:
            bin/kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group {{ $labels.consumergroup }}
            (for a share group, use kafka-share-groups.sh)

      - alert: KafkaConsumersMissing
        expr: >-
          (kafka_consumergroup_lag_sum > 0)
          and on (job, consumergroup) (sum by (job, consumergroup) (kafka_consumergroup_members) == 0)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.consumergroup }} has no consumers, but at least {{ $value | humanize }} unread messages in topic {{ $labels.topic }}"
          description: >-
            Start the consumers. To delete a group that nobody needs:
            bin/kafka-consumer-groups.sh --bootstrap-server HOST:9092 --delete --group {{ $labels.consumergroup }}
            (for a share group, use kafka-share-groups.sh)

      - alert: KafkaDeadLettersNotWritten
        expr: kafka_server_sharepartitionmetrics_archivingmessagecount > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Share group {{ $labels.group }} has {{ $value | humanize }} records of topic {{ $labels.topic }} that wait for their dead letter"
          description: >-
            No record is lost, but the group stops in partition {{ $labels.partition }} when it reaches share.partition.max.record.locks.
            logs/server.log of {{ $labels.instance }} says why the dead-letter topic cannot be written.

      - alert: KafkaRefusalsForLackOfHeap
        expr: >-
          increase(kafka_server_replicamanager_refusedproducerids_total[10m]) > 0
          or increase(kafka_server_replicamanager_refusedcoordinatorstate_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses producers, group members, offsets or transactions for lack of heap"
          description: >-
            logs/server.log names them. Give the brokers more heap, delete unused groups, or lower producer.id.expiration.ms
            (docs/sizing.md). To see what takes the heap: bin/kafka-doctor.sh --bootstrap-server HOST:9092

      - alert: KafkaRequestThreadsBusy
        expr: kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent < 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The request threads of {{ $labels.instance }} are idle only {{ $value | humanizePercentage }} of the time"
          description: >-
            Requests wait for the network threads, for the threads that validate compressed batches, or for those that write to a slow disk.
            top -H shows which threads are busy, and docs/sizing.md says what helps under "Threads and processors".

      - alert: KafkaNetworkThreadBusy
        expr: >-
          min by (job, instance) (kafka_network_processor_idle_percent) < 0.1
          unless on (job, instance) kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent < 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One network thread of {{ $labels.instance }} is idle only {{ $value | humanizePercentage }} of the time, while others have time"
          description: >-
            All connections of that thread wait. Usually a single client sends very many small requests:
            bin/kafka-clients.sh --bootstrap-server HOST:9092 shows it. Give that client larger batches, or limit it with the quota
            producer_byte_rate or request_percentage (docs/security/quotas.md).

      # The renewal is due in the last tenth of a certificate's lifetime, and at most 30 days before its end.
      - alert: KafkaCertificateExpires
        expr: kafka_certificate_expiry_timestamp_seconds and kafka_certificate_renewal_due_timestamp_seconds <= time()
        labels: {severity: warning}
        annotations:
          summary: >-
            The certificate {{ $labels.subject }} is valid only until {{ $value | humanizeTimestamp }}.
            It is used by {{ $labels.use }}, as seen by {{ $labels.instance }}
          description: >-
            After that date, new connections fail. Replace the certificate's file. A broker reads it again by itself,
            but a ZooKeeper server may need a restart. See "Certificates that expire" in docs/security.md.

  # These rules also work with ZooKeeper's own Prometheus provider.
  - name: zookeeper
    rules:
      - alert: ZooKeeperServerDown
        expr: up{job=~".*zookeeper.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "ZooKeeper server {{ $labels.instance }} does not answer"
          description: >-
            An ensemble works while more than half of its servers do. Start the server again, with the settings and the
            data that it had.

      # A server has quorum_size only while it serves as a part of a quorum. A job with one server is no ensemble.
      - alert: ZooKeeperQuorumLost
        expr: count by (job) (up{job=~".*zookeeper.*"}) > 1 unless count by (job) (quorum_size)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The {{ $value }} ZooKeeper servers of {{ $labels.job }} have no quorum"
          description: >-
            Partitions get no new leader, and brokers cannot start. Start the servers that are down, with their data, and
            check the network between them. The console shows their roles on its page Brokers.

      - alert: ZooKeeperSlowRequests
        expr: >-
          rate(updatelatency_sum[5m]) / rate(updatelatency_count[5m]) > 100
          or rate(readlatency_sum[5m]) / rate(readlatency_count[5m]) > 100
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "ZooKeeper server {{ $labels.instance }} needs {{ $value | humanize }} ms for a request"
          description: >-
            Failovers take longer, and brokers can lose their sessions. The usual cause is a busy disk, which the metric
            fsynctime shows. Give ZooKeeper's dataLogDir a disk of its own.
