package io.barnabas.tests.integration.metrics;

import java.util.ArrayList;
import java.util.List;

/** The metrics that public dashboards, alerts and tools for Apache Kafka read, as queries with the labels that they use. */
final class PublicMetrics {
    private static final String PARTITION = "{topic=\"orders\",partition=\"0\"}";
    private static final String GROUP = "{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"}";

    private final List<String> queries = new ArrayList<>();

    private PublicMetrics() {}

    /** For a cluster whose clients have quotas, and whose group {@code billing} reads the topic {@code orders}. */
    static List<String> queries() {
        PublicMetrics metrics = new PublicMetrics();
        metrics.addController();
        metrics.addReplicas();
        metrics.addTraffic();
        metrics.addRequests();
        metrics.addServer();
        metrics.addLogs();
        metrics.addGroups();
        metrics.addQuotas();
        metrics.addProcess();
        return metrics.queries;
    }

    private void add(String prefix, String labels, String... names) {
        for (String name : names) {
            queries.add(prefix + name + labels);
        }
    }

    private void addController() {
        add(
                "kafka_controller_kafkacontroller_",
                "",
                "activecontrollercount",
                "offlinepartitionscount",
                "preferredreplicaimbalancecount",
                "globaltopiccount",
                "globalpartitioncount");
        add(
                "kafka_controller_controllerstats_",
                "",
                "uncleanleaderelections_total",
                "leaderelectionrateandtimems_count");
    }

    private void addReplicas() {
        add(
                "kafka_server_replicamanager_",
                "",
                "underreplicatedpartitions",
                "underminisrpartitioncount",
                "partitioncount",
                "leadercount",
                "isrshrinks_total",
                "isrexpands_total");
        add("kafka_cluster_partition_", PARTITION, "underminisr", "atminisr", "underreplicated");
        add("kafka_server_replicafetchermanager_", "{clientId=\"Replica\"}", "maxlag", "minfetchrate");
    }

    private void addTraffic() {
        String prefix = "kafka_server_brokertopicmetrics_";
        add(prefix, "{topic=\"\"}", "messagesin_total", "bytesin_total", "bytesout_total");
        add(prefix, "{topic=\"orders\"}", "messagesin_total", "bytesin_total", "bytesout_total");
        add(
                prefix,
                "",
                "bytesrejected_total",
                "replicationbytesin_total",
                "replicationbytesout_total",
                "totalproducerequests_total",
                "totalfetchrequests_total",
                "failedproducerequests_total",
                "failedfetchrequests_total",
                "producemessageconversions_total",
                "fetchmessageconversions_total");
    }

    private void addRequests() {
        String prefix = "kafka_network_requestmetrics_";
        add(prefix, "{request=\"Produce\",version!=\"\"}", "requests_total");
        add(prefix, "{request=\"Produce\",error=\"NONE\"}", "errors_total");
        for (String request :
                List.of("Produce", "FetchConsumer", "FetchFollower", "Metadata", "UpdateMetadata", "ListOffsets")) {
            add(
                    prefix,
                    "{request=\"" + request + "\",quantile=\"0.99\"}",
                    "totaltimems",
                    "requestqueuetimems",
                    "localtimems",
                    "remotetimems",
                    "responsequeuetimems",
                    "responsesendtimems");
        }
        add("kafka_network_requestchannel_", "", "requestqueuesize", "responsequeuesize");
        add("kafka_network_socketserver_", "", "networkprocessoravgidle_percent");
        add("kafka_server_kafkarequesthandlerpool_", "", "requesthandleravgidle_percent");
        add(
                "kafka_server_socket_server_metrics_",
                "{listener=\"PLAINTEXT\",networkProcessor!=\"\"}",
                "connection_count",
                "connection_creation_rate",
                "connection_close_rate");
    }

    private void addServer() {
        add("kafka_server_delayedoperationpurgatory_", "{delayedOperation=\"Produce\"}", "purgatorysize");
        add("kafka_server_delayedoperationpurgatory_", "{delayedOperation=\"Fetch\"}", "purgatorysize");
        add(
                "kafka_server_fetchsessioncache_",
                "",
                "numincrementalfetchsessions",
                "incrementalfetchsessionevictions_total");
        add("kafka_server_kafkaserver_", "", "brokerstate");
        add(
                "kafka_server_sessionexpirelistener_",
                "",
                "zookeeperdisconnects_total",
                "zookeeperexpires_total",
                "zookeepersyncconnects_total",
                "zookeeperauthfailures_total");
        add("kafka_server_zookeeperclientmetrics_", "{quantile=\"0.99\"}", "zookeeperrequestlatencyms");
    }

    private void addLogs() {
        add("kafka_log_log_", PARTITION, "size", "logstartoffset", "logendoffset");
        add("kafka_log_logflushstats_", "", "logflushrateandtimems_count");
        add("kafka_log_logmanager_", "", "offlinelogdirectorycount");
    }

    private void addGroups() {
        add(
                "kafka_coordinator_group_groupmetadatamanager_",
                "",
                "numgroups",
                "numgroupsstable",
                "numgroupsempty",
                "numgroupsdead",
                "numgroupspreparingrebalance",
                "numgroupscompletingrebalance");
        add("kafka_consumergroup_", GROUP, "lag", "current_offset");
        add("kafka_topic_partition_", PARTITION, "current_offset", "in_sync_replica");
        add("kafka_", "", "brokers");
    }

    private void addQuotas() {
        add("kafka_server_produce_", "{client_id!=\"\"}", "byte_rate", "throttle_time");
        add("kafka_server_fetch_", "{client_id!=\"\"}", "byte_rate", "throttle_time");
        add("kafka_server_request_", "{client_id!=\"\"}", "request_time", "throttle_time");
    }

    private void addProcess() {
        add("jvm_", "{area=\"heap\"}", "memory_used_bytes");
        add("jvm_", "", "gc_collection_seconds_sum", "threads_current");
        add("process_", "", "cpu_seconds_total", "open_fds");
    }
}
