# Reads the metrics of all brokers, and checks the alert rules next to this file.
#   prometheus --config.file=config/monitoring/prometheus.yml
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - kafka-alerts.yml

# Where alerts are sent. Without it, Prometheus only shows them on its page Alerts.
# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: [localhost:9093]

scrape_configs:
  - job_name: kafka
    static_configs:
      # The barnabas.http.listener of each broker.
      - targets: [localhost:8090]

  # One job for each ensemble, with "zookeeper" in its name.
  - job_name: zookeeper
    static_configs:
      # The metricsProvider.httpPort of all its servers, such as localhost:7000. zookeeper.properties turns it on.
      - targets: []
