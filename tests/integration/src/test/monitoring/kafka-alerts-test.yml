# Cases for `promtool test rules`: every alert fires in a cluster where everything is wrong, and none in a healthy one.
rule_files:
  - ../../../../../config/monitoring/kafka-alerts.yml
# As often as the series below change. Each evaluation takes 10 ms.
evaluation_interval: 1m

tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="kafka",instance="b1"}', values: 0+0x60}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{job="kafka",instance="b2"}', values: 2+0x60}
      - {series: 'kafka_controller_controllerstats_uncleanleaderelections_total{job="kafka",instance="b2"}', values: 0+1x60}
      - {series: 'kafka_server_replicamanager_underminisrpartitioncount{job="kafka",instance="b2"}', values: 2+0x60}
      - {series: 'kafka_server_replicamanager_underreplicatedpartitions{job="kafka",instance="b2"}', values: 2+0x60}
      - {series: 'kafka_server_sessionexpirelistener_zookeeperexpires_total{job="kafka",instance="b2"}', values: 0+1x60}
      - {series: 'kafka_server_storedstate_agems{job="kafka",instance="b2",state="acls"}', values: 0+60000x60}
      - {series: 'kafka_server_balancer_maxstalledms{job="kafka",instance="b2"}', values: 0+60000x60}
      - {series: 'kafka_server_tier_maxcopystalledms{job="kafka",instance="b2"}', values: 0+60000x60}
      - {series: 'kafka_server_brokertopicmetrics_remotefetcherrors_total{job="kafka",instance="b2",topic="t"}', values: 0+60x60}
      - {series: 'kafka_server_encryption_postponedlogs{job="kafka",instance="b2"}', values: 2+0x60}
      - {series: 'kafka_server_encryption_keycheckfailed{job="kafka",instance="b2"}', values: 1+0x60}
      - {series: 'kafka_server_encryption_exposedreplicas{job="kafka",instance="b2"}', values: 3+0x60}
      - {series: 'kafka_server_encryption_exposedreplicas{job="kafka",instance="b3"}', values: 3+0x60}
      - {series: 'kafka_server_erasure_oldestopenerasurems{job="kafka",instance="b2"}', values: 84000000+60000x60}
      - {series: 'kafka_server_erasure_oldestopenerasurems{job="kafka",instance="b3"}', values: 84000000+60000x60}
      - {series: 'kafka_server_replicamanager_refusedproducerids_total{job="kafka",instance="b2"}', values: 0+1x60}
      - {series: 'kafka_server_replicamanager_refusedcoordinatorstate_total{job="kafka",instance="b3"}', values: 0+1x60}
      - {series: 'kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent{job="kafka",instance="b2"}', values: 0.1+0x60}
      - {series: 'kafka_network_processor_idle_percent{job="kafka",instance="b2",networkProcessor="0"}', values: 0.05+0x60}
      - {series: 'kafka_network_processor_idle_percent{job="kafka",instance="b3",networkProcessor="0"}', values: 0.05+0x60}
      - {series: 'kafka_network_processor_idle_percent{job="kafka",instance="b3",networkProcessor="1"}', values: 0.9+0x60}
      - {series: 'kafka_log_logmanager_offlinelogdirectorycount{job="kafka",instance="b2"}', values: 1+0x60}
      - {series: 'kafka_log_logmanager_hanginglogdirectorycount{job="kafka",instance="b2"}', values: 1+0x60}
      - {series: 'kafka_log_logmanager_straylogcount{job="kafka",instance="b2"}', values: 1+0x60}
      - {series: 'kafka_log_logmanager_unconfirmedlogcount{job="kafka",instance="b2"}', values: 1+0x60}
      - {series: 'kafka_log_logmanager_retentionwaitsforclock{job="kafka",instance="b2"}', values: 1+0x60}
      - {series: 'kafka_server_brokerlinks_broken{job="kafka",instance="b2",toBroker="3"}', values: 1+0x60}
      - {series: 'kafka_log_logcleanermanager_held_bytes{job="kafka",instance="b2",awaitedBroker="3"}', values: 5000+0x60}
      - {series: 'kafka_server_auditlog_lostlines_total{job="kafka",instance="b2",file="changes.log"}', values: 0+1x60}
      - {series: 'kafka_server_auditlog_lostlines_total{job="kafka",instance="b2",file="refusals.log"}', values: 0+1x60}
      - {series: 'kafka_log_directory_refuses_writes{job="kafka",instance="b2",logDirectory="/d"}', values: 1+0x60}
      - {series: 'kafka_log_directory_free_bytes{job="kafka",instance="b2",logDirectory="/d"}', values: 90-1x60}
      - {series: 'process_open_fds{job="kafka",instance="b2"}', values: 750+0x60}
      - {series: 'process_max_fds{job="kafka",instance="b2"}', values: 1000+0x60}
      - {series: 'kafka_server_filedescriptors_refusals_total{job="kafka",instance="b2",use="log"}', values: 0+1x60}
      - {series: 'kafka_log_directory_total_bytes{job="kafka",instance="b2",logDirectory="/d"}', values: 1000+0x60}
      - {series: 'kafka_consumergroup_lag_sum{job="kafka",instance="b2",consumergroup="g",topic="t"}', values: 2000+10x60}
      - {series: 'kafka_consumergroup_members{job="kafka",instance="b2",consumergroup="g"}', values: 0+0x60}
      - {series: 'kafka_consumergroup_messages_without_commit{job="kafka",instance="b2",consumergroup="stuck",topic="t"}', values: 2000+10x60}
      - {series: 'kafka_consumergroup_members{job="kafka",instance="b2",consumergroup="stuck"}', values: 1+0x60}
      - {series: 'kafka_server_sharepartitionmetrics_archivingmessagecount{job="kafka",instance="b2",group="s",topic="t",partition="0"}', values: 3+0x60}
      - {series: 'kafka_certificate_expiry_timestamp_seconds{job="kafka",instance="b2",subject="CN=z1",use="ZooKeeper server z1:2182"}', values: 864000+0x60}
      - {series: 'kafka_certificate_renewal_due_timestamp_seconds{job="kafka",instance="b2",subject="CN=z1",use="ZooKeeper server z1:2182"}', values: 0+0x60}
      - {series: 'up{job="zookeeper",instance="z1"}', values: 0+0x60}
      - {series: 'up{job="zookeeper",instance="z2"}', values: 1+0x60}
      - {series: 'updatelatency_sum{job="zookeeper",instance="z2"}', values: 0+2000x60}
      - {series: 'updatelatency_count{job="zookeeper",instance="z2"}', values: 0+10x60}
      - {series: 'kafka_backup_max_age_seconds{job="node",store="/b"}', values: 1800+0x60}
      - {series: 'kafka_backup_complete_timestamp_seconds{job="node",store="/b",topic="t"}', values: 600+0x60}
      - {series: 'kafka_backup_complete_timestamp_seconds{job="node",store="/b",topic="u"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="KafkaBrokerDown"}', value: 1}
          - {labels: '{alertname="KafkaNoController"}', value: 1}
          - {labels: '{alertname="KafkaOfflinePartitions"}', value: 1}
          - {labels: '{alertname="KafkaUnderMinIsr"}', value: 1}
          - {labels: '{alertname="KafkaUnderReplicatedPartitions"}', value: 1}
          - {labels: '{alertname="KafkaUncleanLeaderElection"}', value: 1}
          - {labels: '{alertname="KafkaZooKeeperSessionLost"}', value: 1}
          - {labels: '{alertname="KafkaStoredStateOutdated"}', value: 1}
          - {labels: '{alertname="KafkaBalancerMoveStalled"}', value: 1}
          - {labels: '{alertname="KafkaLogsWithoutKey"}', value: 1}
          - {labels: '{alertname="KafkaKeyCheckFailed"}', value: 1}
          - {labels: '{alertname="KafkaEncryptedTopicExposed"}', value: 1}
          - {labels: '{alertname="KafkaErasureOpen"}', value: 1}
          - {labels: '{alertname="KafkaTierCopyStalled"}', value: 1}
          - {labels: '{alertname="KafkaTierReadsFail"}', value: 1}
          - {labels: '{alertname="KafkaLogDirectoryFailed"}', value: 1}
          - {labels: '{alertname="KafkaLogDirectoryHangs"}', value: 1}
          - {labels: '{alertname="KafkaStrayLogs"}', value: 1}
          - {labels: '{alertname="KafkaUnconfirmedSettings"}', value: 1}
          - {labels: '{alertname="KafkaRetentionWaitsForClock"}', value: 1}
          - {labels: '{alertname="KafkaBrokerLinkBroken"}', value: 1}
          - {labels: '{alertname="KafkaTombstonesHeld"}', value: 1}
          - {labels: '{alertname="KafkaAuditLinesLost"}', value: 1}
          - {labels: '{alertname="KafkaDiskFull"}', value: 1}
          - {labels: '{alertname="KafkaDiskAlmostFull"}', value: 1}
          - {labels: '{alertname="KafkaDiskFullSoon"}', value: 1}
          - {labels: '{alertname="KafkaFileDescriptorsLow"}', value: 1}
          - {labels: '{alertname="KafkaFileDescriptorsExhausted"}', value: 1}
          - {labels: '{alertname="KafkaConsumerLagGrows"}', value: 1}
          - {labels: '{alertname="KafkaConsumersDoNotCommit"}', value: 1}
          - {labels: '{alertname="KafkaConsumersMissing"}', value: 1}
          - {labels: '{alertname="KafkaDeadLettersNotWritten"}', value: 1}
          - {labels: '{alertname="KafkaRefusalsForLackOfHeap"}', value: 2}
          - {labels: '{alertname="KafkaRequestThreadsBusy"}', value: 1}
          - {labels: '{alertname="KafkaNetworkThreadBusy"}', value: 1}
          - {labels: '{alertname="KafkaCertificateExpires"}', value: 1}
          - {labels: '{alertname="KafkaBackupTooOld"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown"}', value: 1}
          - {labels: '{alertname="ZooKeeperQuorumLost"}', value: 1}
          - {labels: '{alertname="ZooKeeperSlowRequests"}', value: 1}

  - interval: 1m
    input_series:
      - {series: 'up{job="kafka",instance="b1"}', values: 1+0x60}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka",instance="b1"}', values: 0+0x60}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka",instance="b2"}', values: 1+0x60}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_controller_controllerstats_uncleanleaderelections_total{job="kafka",instance="b2"}', values: 3+0x60}
      - {series: 'kafka_server_replicamanager_underminisrpartitioncount{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_server_replicamanager_underreplicatedpartitions{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_server_sessionexpirelistener_zookeeperexpires_total{job="kafka",instance="b2"}', values: 3+0x60}
      - {series: 'kafka_server_storedstate_agems{job="kafka",instance="b2",state="acls"}', values: 20+0x60}
      - {series: 'kafka_server_balancer_maxstalledms{job="kafka",instance="b2"}', values: 120000+0x60}
      - {series: 'kafka_server_tier_maxcopystalledms{job="kafka",instance="b2"}', values: 120000+0x60}
      - {series: 'kafka_server_brokertopicmetrics_remotefetcherrors_total{job="kafka",instance="b2",topic="t"}', values: 3+0x60}
      - {series: 'kafka_server_encryption_postponedlogs{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_server_encryption_keycheckfailed{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_server_encryption_exposedreplicas{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_server_encryption_exposedreplicas{job="kafka",instance="b3"}', values: 0+0x60}
      - {series: 'kafka_server_erasure_oldestopenerasurems{job="kafka",instance="b2"}', values: 80000000+60000x60}
      - {series: 'kafka_server_erasure_oldestopenerasurems{job="kafka",instance="b3"}', values: 80000000+60000x60}
      - {series: 'kafka_server_replicamanager_refusedproducerids_total{job="kafka",instance="b2"}', values: 3+0x60}
      - {series: 'kafka_server_replicamanager_refusedcoordinatorstate_total{job="kafka",instance="b2"}', values: 3+0x60}
      - {series: 'kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent{job="kafka",instance="b2"}', values: 0.9+0x60}
      - {series: 'kafka_log_logmanager_offlinelogdirectorycount{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_log_logmanager_hanginglogdirectorycount{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_log_logmanager_straylogcount{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_log_logmanager_unconfirmedlogcount{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_log_logmanager_retentionwaitsforclock{job="kafka",instance="b2"}', values: 0+0x60}
      - {series: 'kafka_server_brokerlinks_broken{job="kafka",instance="b2",toBroker="3"}', values: 1+0x10 stale}
      - {series: 'kafka_log_logcleanermanager_held_bytes{job="kafka",instance="b2",awaitedBroker="3"}', values: 5000+0x10 0+0x49}
      - {series: 'kafka_log_directory_refuses_writes{job="kafka",instance="b2",logDirectory="/d"}', values: 0+0x60}
      - {series: 'kafka_log_directory_free_bytes{job="kafka",instance="b2",logDirectory="/d"}', values: 900-1x60}
      - {series: 'process_open_fds{job="kafka",instance="b2"}', values: 650+0x60}
      - {series: 'process_max_fds{job="kafka",instance="b2"}', values: 1000+0x60}
      - {series: 'kafka_server_filedescriptors_refusals_total{job="kafka",instance="b2",use="log"}', values: 3+0x60}
      - {series: 'kafka_log_directory_total_bytes{job="kafka",instance="b2",logDirectory="/d"}', values: 1000+0x60}
      - {series: 'kafka_consumergroup_lag_sum{job="kafka",instance="b2",consumergroup="g",topic="t"}', values: 2000+0x60}
      - {series: 'kafka_consumergroup_members{job="kafka",instance="b2",consumergroup="g"}', values: 1+0x60}
      - {series: 'kafka_consumergroup_messages_without_commit{job="kafka",instance="b2",consumergroup="g",topic="t"}', values: 2000+0x60}
      - {series: 'kafka_consumergroup_messages_without_commit{job="kafka",instance="b2",consumergroup="console-consumer-7",topic="t"}', values: 2000+10x60}
      - {series: 'kafka_consumergroup_members{job="kafka",instance="b2",consumergroup="console-consumer-7"}', values: 1+0x60}
      - {series: 'kafka_server_sharepartitionmetrics_archivingmessagecount{job="kafka",instance="b2",group="s",topic="t",partition="0"}', values: 0+0x60}
      - {series: 'kafka_backup_max_age_seconds{job="node",store="/b"}', values: 1800+0x60}
      - {series: 'kafka_backup_complete_timestamp_seconds{job="node",store="/b",topic="t"}', values: 0+60x60}
      # A certificate that lives for a day, and whose renewal is not due yet.
      - {series: 'kafka_certificate_expiry_timestamp_seconds{job="kafka",instance="b2",subject="CN=b2",use="listener SSL"}', values: 86400+0x60}
      - {series: 'kafka_certificate_renewal_due_timestamp_seconds{job="kafka",instance="b2",subject="CN=b2",use="listener SSL"}', values: 77760+0x60}
      - {series: 'up{job="zookeeper",instance="z1"}', values: 1+0x60}
      - {series: 'up{job="zookeeper",instance="z2"}', values: 1+0x60}
      - {series: 'quorum_size{job="zookeeper",instance="z2"}', values: 3+0x60}
      - {series: 'updatelatency_sum{job="zookeeper",instance="z2"}', values: 0+200x60}
      - {series: 'updatelatency_count{job="zookeeper",instance="z2"}', values: 0+10x60}
      - {series: 'readlatency_sum{job="zookeeper",instance="z2"}', values: 5+0x60}
      - {series: 'readlatency_count{job="zookeeper",instance="z2"}', values: 5+0x60}
      - {series: 'up{job="standalone-zookeeper",instance="z3"}', values: 1+0x60}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 1h}

  # A group's name stays one argument of the command to copy.
  - interval: 1m
    input_series:
      - {series: 'kafka_consumergroup_lag_sum{job="kafka",consumergroup="it''s \"$(id)\" --group b\x15",topic="t"}', values: 2000+10x40}
      - {series: 'kafka_consumergroup_members{job="kafka",consumergroup="it''s \"$(id)\" --group b\x15"}', values: 0+0x40}
      - {series: 'kafka_consumergroup_messages_without_commit{job="kafka",consumergroup="a''; b\n",topic="t"}', values: 2000+10x40}
      - {series: 'kafka_consumergroup_members{job="kafka",consumergroup="a''; b\n"}', values: 1+0x40}
    alert_rule_test:
      - alertname: KafkaConsumerLagGrows
        eval_time: 40m
        exp_alerts:
          - exp_labels: &labels {severity: warning, job: kafka, topic: t, consumergroup: "it's \"$(id)\" --group b\x15"}
            exp_annotations:
              summary: "Group it's \"$(id)\" --group b\x15 falls behind in topic t: at least 2.4k messages"
              description: >-
                The consumers are slower than the producers, or they have stopped. To see them (for a share group, use kafka-share-groups.sh):
                bin/kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group 'it'"'"'s "$(id)" --group b�'
              runbook_url: docs/repair/alerts.md#kafkaconsumerlaggrows
      - alertname: KafkaConsumersMissing
        eval_time: 40m
        exp_alerts:
          - exp_labels: *labels
            exp_annotations:
              summary: "Group it's \"$(id)\" --group b\x15 has no consumers, but at least 2.4k unread messages in topic t"
              description: >-
                Start the consumers. If nobody needs the group, this deletes it with its committed offsets
                (for a share group, use kafka-share-groups.sh):
                bin/kafka-consumer-groups.sh --bootstrap-server HOST:9092 --delete --group 'it'"'"'s "$(id)" --group b�'
              runbook_url: docs/repair/alerts.md#kafkaconsumersmissing
      - alertname: KafkaConsumersDoNotCommit
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, job: kafka, topic: t, consumergroup: "a'; b\n"}
            exp_annotations:
              summary: "Group a'; b\n has no commit yet in partitions of topic t with 2.4k messages"
              description: >-
                The group's lag does not count these messages. The consumers are stuck, or they store their offsets elsewhere. To list the
                consumers (for a share group, use kafka-share-groups.sh):
                bin/kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group 'a'"'"'; b�'
              runbook_url: docs/repair/alerts.md#kafkaconsumersdonotcommit
