# Alerts for Kafka clusters. The names of the metrics are those of jmx_exporter's Kafka configuration, so most rules also
# work for Apache Kafka's brokers. Rules for lag, disks, stray logs, certificates, stored state, the balancer,
# encryption and erasure need metrics that only Barnabas has.
#
# The severity critical means that records cannot be written or read, or will be lost. A warning means: act today.
# Each runbook_url names the alert's entry in docs/repair/alerts.md. To turn these paths into links, see "Links to the runbook"
# in docs/operate/monitoring.md.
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
            Prometheus cannot read the broker's metrics. If the broker is down, the end of its server.log says why. Start it again with
            its data. If its disk was lost, follow the runbook.
          runbook_url: docs/repair/alerts.md#kafkabrokerdown

      - alert: KafkaNoController
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The cluster has {{ $value }} controllers instead of 1"
          description: >-
            Without a controller, partitions get no new leader. Check that ZooKeeper answers:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092
          runbook_url: docs/repair/alerts.md#kafkanocontroller

      - alert: KafkaOfflinePartitions
        expr: sum by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Partitions without a leader: {{ $value }}"
          description: >-
            Clients cannot write to these partitions or read them. Start the brokers that are down, with their data.
            To see which brokers are needed:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092 --zookeeper HOST:2181
          runbook_url: docs/repair/alerts.md#kafkaofflinepartitions

      - alert: KafkaUnderMinIsr
        expr: sum by (job) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Partitions with fewer in-sync replicas than min.insync.replicas: {{ $value }}"
          description: >-
            Producers with acks=all cannot write to them. Start the brokers that are down. To list the partitions:
            bin/kafka-topics.sh --bootstrap-server HOST:9092 --describe --under-min-isr-partitions
          runbook_url: docs/repair/alerts.md#kafkaunderminisr

      - alert: KafkaUnderReplicatedPartitions
        expr: sum by (job) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Partitions with a replica that is not in sync: {{ $value }}"
          description: >-
            If another broker fails, they can become unavailable. To list the partitions:
            bin/kafka-topics.sh --bootstrap-server HOST:9092 --describe --under-replicated-partitions
          runbook_url: docs/repair/alerts.md#kafkaunderreplicatedpartitions

      - alert: KafkaUncleanLeaderElection
        expr: sum by (job) (increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "A replica that was not in sync became leader"
          description: >-
            Records that the new leader lacked are lost. The controller's controller.log names the partitions. Either somebody
            requested the election, or the topic has unclean.leader.election.enable=true.
          runbook_url: docs/repair/alerts.md#kafkauncleanleaderelection

      - alert: KafkaZooKeeperSessionLost
        expr: increase(kafka_server_sessionexpirelistener_zookeeperexpires_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Broker {{ $labels.instance }} lost its ZooKeeper session"
          description: >-
            The broker was paused or cut off from ZooKeeper, and other brokers took over its partitions. It registers again by itself.
            Check its network to ZooKeeper, and its pauses for garbage collection.
          runbook_url: docs/repair/alerts.md#kafkazookeepersessionlost

      - alert: KafkaStoredStateOutdated
        expr: kafka_server_storedstate_agems / 1000 > 60
        labels: {severity: warning}
        annotations:
          summary: "The copy of the {{ $labels.state }} on broker {{ $labels.instance }} may be outdated by {{ $value | humanizeDuration }}"
          description: >-
            Permissions, passwords or tokens that were revoked in that time may still work on this broker, and changed settings may not
            apply. Check its connection to ZooKeeper. If it is connected, search its server.log for "Could not update".
          runbook_url: docs/repair/alerts.md#kafkastoredstateoutdated

      - alert: KafkaBalancerMoveStalled
        expr: kafka_server_balancer_maxstalledms / 1000 > 600
        labels: {severity: warning}
        annotations:
          summary: "A move of the balancer has made no progress for {{ $value | humanizeDuration }}"
          description: >-
            The partition keeps its old replicas until the new ones are in sync. Check that the brokers of the move run and have free
            space, and that nobody has set a replication throttle below the partition's write rate. To list the moves:
            bin/kafka-balance.sh --bootstrap-server HOST:9092 --status
          runbook_url: docs/repair/alerts.md#kafkabalancermovestalled

  - name: kafka-encryption-and-erasure
    rules:
      - alert: KafkaLogsWithoutKey
        expr: kafka_server_encryption_postponedlogs > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Logs that {{ $labels.instance }} keeps offline, mostly for lack of a key: {{ $value }}"
          description: >-
            The logs are not damaged, so do not delete their files. Restore the master key's file, or the access to Vault. The broker
            tries again every few seconds. To see the reason for each log:
            bin/kafka-encryption.sh --bootstrap-server HOST:9092 --status
          runbook_url: docs/repair/alerts.md#kafkalogswithoutkey

      - alert: KafkaKeyCheckFailed
        expr: kafka_server_encryption_keycheckfailed > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot decrypt the keys of its logs with the master key"
          description: >-
            Do not restart the broker, because its memory may have the only usable keys. Restore the master key's file, or the access
            to Vault. If the master key is lost, see "A missing or wrong key" in docs/secure/encryption.md. To see the reason:
            bin/kafka-encryption.sh --bootstrap-server HOST:9092 --status
          runbook_url: docs/repair/alerts.md#kafkakeycheckfailed

      - alert: KafkaEncryptedTopicExposed
        expr: max by (job) (kafka_server_encryption_exposedreplicas) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Replicas of encrypted topics on brokers that cannot encrypt: {{ $value }}"
          description: >-
            An Apache Kafka broker stores these replicas unencrypted, and a Barnabas broker without a master key keeps them offline.
            Run these brokers with Barnabas and a master key, or move the replicas away. To list the replicas:
            bin/kafka-encryption.sh --bootstrap-server HOST:9092 --status
          runbook_url: docs/repair/alerts.md#kafkaencryptedtopicexposed

      - alert: KafkaErasureOpen
        expr: max by (job) (kafka_server_erasure_oldestopenerasurems) / 1000 > 24 * 3600
        labels: {severity: warning}
        annotations:
          summary: "An erasure has been open for {{ $value | humanizeDuration }}"
          description: >-
            Some replicas have not confirmed the erasure, and may still have the records. Start their brokers, or move the replicas. To
            list the erasures, and with --id ID the replicas of one erasure:
            bin/kafka-erase.sh --bootstrap-server HOST:9092 --status
          runbook_url: docs/repair/alerts.md#kafkaerasureopen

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
          runbook_url: docs/repair/alerts.md#kafkatiercopystalled

      - alert: KafkaTierReadsFail
        expr: rate(kafka_server_brokertopicmetrics_remotefetcherrors_total{topic!=""}[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read remote segments of {{ $labels.topic }}"
          description: >-
            Consumers of these records wait, and may show no error. Either the remote store fails, or objects in it are missing or
            damaged. To see the segments and the reason:
            bin/kafka-tier.sh --bootstrap-server HOST:9092 --status
          runbook_url: docs/repair/alerts.md#kafkatierreadsfail

      - alert: KafkaLogDirectoryFailed
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        labels: {severity: critical}
        annotations:
          summary: "Log directories of {{ $labels.instance }} that have failed: {{ $value }}"
          description: >-
            The broker's server.log names the directory and the error. Repair the disk, then restart the broker. If the disk is lost,
            follow the runbook.
          runbook_url: docs/repair/alerts.md#kafkalogdirectoryfailed

      - alert: KafkaLogDirectoryHangs
        expr: kafka_log_logmanager_hanginglogdirectorycount > 0
        labels: {severity: critical}
        annotations:
          summary: "Log directories of {{ $labels.instance }} that hang: {{ $value }}"
          description: >-
            The broker's server.log names the directory. Check the device and the kernel's log. Partitions without another in-sync
            replica are unavailable until the disk responds. Restarting the broker does not help, and is not needed afterwards.
          runbook_url: docs/repair/alerts.md#kafkalogdirectoryhangs

      - alert: KafkaStrayLogs
        expr: kafka_log_logmanager_straylogcount > 0
        labels: {severity: warning}
        annotations:
          summary: "Stray logs on {{ $labels.instance }}: {{ $value }}"
          description: >-
            The broker has moved records out of their partitions instead of deleting them, because they may be the last copy. They stay
            until you recover or delete them. To list them, with the commands for both:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092
          runbook_url: docs/repair/alerts.md#kafkastraylogs

      - alert: KafkaUnconfirmedSettings
        expr: kafka_log_logmanager_unconfirmedlogcount > 0
        labels: {severity: warning}
        annotations:
          summary: "Logs of {{ $labels.instance }} without retention and compaction: {{ $value }}"
          description: >-
            Topics or ZooKeeper's data were restored, so the topics' retention settings may be outdated. The disks fill up until you
            have checked and confirmed the settings. Read the runbook before you restart the broker. For the steps:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092
          runbook_url: docs/repair/alerts.md#kafkaunconfirmedsettings

      - alert: KafkaBrokerLinkBroken
        expr: kafka_server_brokerlinks_broken > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot connect to broker {{ $labels.toBroker }}"
          description: >-
            Replication between the two brokers can stop. Check firewalls, routes, DNS, certificates and the brokers' credentials. Do
            not restart a broker, because it may have the only copy of some records. For the address and the reason:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092
          runbook_url: docs/repair/alerts.md#kafkabrokerlinkbroken

      - alert: KafkaRetentionWaitsForClock
        expr: kafka_log_logmanager_retentionwaitsforclock > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Retention on {{ $labels.instance }} is delayed, because its clock may be wrong"
          description: >-
            The broker's clock is more than 5 minutes ahead of ZooKeeper's, or the broker has not been able to compare the two. Records
            may stay longer than their retention, and fill the disks. Correct the wrong clock. To see the difference:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092
          runbook_url: docs/repair/alerts.md#kafkaretentionwaitsforclock

      - alert: KafkaTombstonesHeld
        expr: kafka_log_logcleanermanager_held_bytes{awaitedBroker!=""} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} holds {{ $value | humanize }}B of tombstones for broker {{ $labels.awaitedBroker }}"
          description: >-
            Compaction keeps these tombstones until the replicas on broker {{ $labels.awaitedBroker }} are in sync or reassigned, so
            compacted logs grow. To see the partitions and what to do:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092
          runbook_url: docs/repair/alerts.md#kafkatombstonesheld

      - alert: KafkaAuditLinesLost
        expr: increase(kafka_server_auditlog_lostlines_total{file!="refusals.log"}[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The audit log {{ $labels.file }} of {{ $labels.instance }} loses lines"
          description: >-
            Some changes of the cluster were not recorded. The disk of barnabas.audit.log.dir is full or too slow, or a user floods the
            audit log. To see which brokers have lost lines:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092
          runbook_url: docs/repair/alerts.md#kafkaauditlineslost

      - alert: KafkaDiskFull
        expr: kafka_log_directory_refuses_writes > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses writes to {{ $labels.logDirectory }}"
          description: >-
            The disk is full or has failed. The broker accepts writes again by itself when there is free space. Do not delete segment
            files by hand. Enlarge the volume, or lower local.retention.ms of a tiered topic, which loses no records. As a last resort,
            this deletes a topic's records that are older than a day, read or not, also in tiered storage:
            bin/kafka-configs.sh --bootstrap-server HOST:9092 --alter --topic TOPIC --add-config retention.ms=86400000
          runbook_url: docs/repair/alerts.md#kafkadiskfull

      - alert: KafkaDiskAlmostFull
        expr: kafka_log_directory_free_bytes / kafka_log_directory_total_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.logDirectory }} of {{ $labels.instance }} has {{ $value | humanizePercentage }} free space"
          description: "To see which partitions are large: bin/kafka-log-dirs.sh --bootstrap-server HOST:9092 --describe"
          runbook_url: docs/repair/alerts.md#kafkadiskalmostfull

      - alert: KafkaDiskFullSoon
        expr: predict_linear(kafka_log_directory_free_bytes[1h], 8 * 3600) < 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.logDirectory }} of {{ $labels.instance }} will be full within 8 hours"
          description: "To see which partitions are large: bin/kafka-log-dirs.sh --bootstrap-server HOST:9092 --describe"
          runbook_url: docs/repair/alerts.md#kafkadiskfullsoon

      - alert: KafkaFileDescriptorsLow
        expr: process_open_fds{job=~".*kafka.*"} / process_max_fds > 0.7
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors"
          description: >-
            At 80% the broker creates no new replicas, and at 90% it rejects new clients. With a limit above 100,000, it does so when
            20,000 and 10,000 are left. Raise its limit of open files: ulimit -n, or LimitNOFILE with systemd.
          runbook_url: docs/repair/alerts.md#kafkafiledescriptorslow

      - alert: KafkaFileDescriptorsExhausted
        expr: sum by (job, instance) (increase(kafka_server_filedescriptors_refusals_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses new partitions or connections because it has too few file descriptors"
          description: >-
            Raise the broker's limit of open files, or stop the clients that have too many connections. To set a higher limit without a
            restart:
            prlimit --pid PID --nofile=LIMIT
          runbook_url: docs/repair/alerts.md#kafkafiledescriptorsexhausted

  # Any client can choose a group's name, so the commands below quote it for a shell. They replace its control characters, which a
  # terminal would obey when the command is pasted. A quote is escaped without a backslash, because Markdown would drop that.
  - name: kafka-clients
    rules:
      - alert: KafkaConsumerLagGrows
        expr: kafka_consumergroup_lag_sum > 1000 and delta(kafka_consumergroup_lag_sum[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.consumergroup }} falls behind in topic {{ $labels.topic }}: at least {{ $value | humanize }} messages"
          description: >-
            The consumers are slower than the producers, or they have stopped. To see them (for a share group, use kafka-share-groups.sh):
            bin/kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe
            --group '{{ $labels.consumergroup | reReplaceAll "'" `'"'"'` | reReplaceAll `\p{Cc}` "\uFFFD" }}'
          runbook_url: docs/repair/alerts.md#kafkaconsumerlaggrows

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
            The group's lag does not count these messages. The consumers are stuck, or they store their offsets elsewhere. To list the
            consumers (for a share group, use kafka-share-groups.sh):
            bin/kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe
            --group '{{ $labels.consumergroup | reReplaceAll "'" `'"'"'` | reReplaceAll `\p{Cc}` "\uFFFD" }}'
          runbook_url: docs/repair/alerts.md#kafkaconsumersdonotcommit

      - alert: KafkaConsumersMissing
        expr: >-
          (kafka_consumergroup_lag_sum > 0)
          and on (job, consumergroup) (sum by (job, consumergroup) (kafka_consumergroup_members) == 0)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.consumergroup }} has no consumers, but at least {{ $value | humanize }} unread messages in topic {{ $labels.topic }}"
          description: >-
            Start the consumers. If nobody needs the group, this deletes it with its committed offsets
            (for a share group, use kafka-share-groups.sh):
            bin/kafka-consumer-groups.sh --bootstrap-server HOST:9092 --delete
            --group '{{ $labels.consumergroup | reReplaceAll "'" `'"'"'` | reReplaceAll `\p{Cc}` "\uFFFD" }}'
          runbook_url: docs/repair/alerts.md#kafkaconsumersmissing

      - alert: KafkaDeadLettersNotWritten
        expr: kafka_server_sharepartitionmetrics_archivingmessagecount > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Share group {{ $labels.group }} cannot write {{ $value | humanize }} records of topic {{ $labels.topic }} to its dead-letter topic"
          description: >-
            The broker cannot write these records to the group's dead-letter topic, and its server.log says why. No record is lost, but
            the group gets no new records from partition {{ $labels.partition }} once it has reached share.partition.max.record.locks.
          runbook_url: docs/repair/alerts.md#kafkadeadlettersnotwritten

      - alert: KafkaRefusalsForLackOfHeap
        expr: >-
          increase(kafka_server_replicamanager_refusedproducerids_total[10m]) > 0
          or increase(kafka_server_replicamanager_refusedcoordinatorstate_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses producers, group members, offsets or transactions for lack of heap"
          description: >-
            The broker's server.log names the rejected clients. Give the brokers more heap, delete unused groups, or lower
            producer.id.expiration.ms. To see what takes the heap:
            bin/kafka-doctor.sh --bootstrap-server HOST:9092
          runbook_url: docs/repair/alerts.md#kafkarefusalsforlackofheap

      - alert: KafkaRequestThreadsBusy
        expr: kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent < 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The request threads of {{ $labels.instance }} are idle only {{ $value | humanizePercentage }} of the time"
          description: >-
            Requests wait for the network threads, for the threads that validate compressed batches, or for those that write to a slow disk.
            top -H shows which threads are busy, and docs/deploy/sizing.md says what helps under "Threads and processors".
          runbook_url: docs/repair/alerts.md#kafkarequestthreadsbusy

      - alert: KafkaNetworkThreadBusy
        expr: >-
          min by (job, instance) (kafka_network_processor_idle_percent) < 0.1
          unless on (job, instance) kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent < 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One network thread of {{ $labels.instance }} is idle only {{ $value | humanizePercentage }} of the time, but the broker is not overloaded"
          description: >-
            All connections of that thread see higher latency. Usually a single client sends very many small requests. Give it larger
            batches, or limit it with the quota producer_byte_rate or request_percentage. To find the client:
            bin/kafka-clients.sh --bootstrap-server HOST:9092 --sort requests
          runbook_url: docs/repair/alerts.md#kafkanetworkthreadbusy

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
            but a ZooKeeper server may need a restart. See "Certificates that expire" in docs/secure/tls-and-logins.md.
          runbook_url: docs/repair/alerts.md#kafkacertificateexpires

  # kafka-backup.sh --check --metrics-file writes these metrics for the textfile collector of a node exporter.
  - name: kafka-backup
    rules:
      - alert: KafkaBackupTooOld
        expr: >-
          count without (topic)
          (time() - kafka_backup_complete_timestamp_seconds > ignoring (topic) group_left kafka_backup_max_age_seconds)
        labels: {severity: warning}
        annotations:
          summary: "The backup in {{ $labels.store }} has no recent complete copy of {{ $value }} topics"
          description: >-
            Backups have stopped, or cannot save these topics, or their check has stopped. On {{ $labels.instance }},
            run the commands kafka-backup.sh --backup and --check of the crontab by hand, and read their output.
          runbook_url: docs/repair/alerts.md#kafkabackuptooold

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
          runbook_url: docs/repair/alerts.md#zookeeperserverdown

      # A server has quorum_size only while it serves as a part of a quorum. A job with one server is no ensemble.
      - alert: ZooKeeperQuorumLost
        expr: count by (job) (up{job=~".*zookeeper.*"}) > 1 unless count by (job) (quorum_size)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The {{ $value }} ZooKeeper servers of {{ $labels.job }} have no quorum"
          description: >-
            Partitions get no new leader, and brokers cannot start. Start the ZooKeeper servers that are down, with their data, and
            check the network between them. The web console shows each server's role on the page Brokers.
          runbook_url: docs/repair/alerts.md#zookeeperquorumlost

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
          runbook_url: docs/repair/alerts.md#zookeeperslowrequests
