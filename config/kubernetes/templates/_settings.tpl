{{- define "barnabas.zookeeperConnect" }}
{{- $servers := list }}
{{- range until (int .Values.zookeeper.replicas) }}
  {{- $servers = append $servers (printf "%s-zookeeper-%d.%[1]s-zookeeper.%[3]s:2181" $.Release.Name . (include "barnabas.domain" $)) }}
{{- end }}
{{- .Values.zookeeper.external.connect | default (join "," $servers) }}
{{- end }}

{{- define "barnabas.zookeeperUser" }}
{{- if .Values.zookeeper.external.connect }}{{ .Values.zookeeper.external.user }}{{ else }}kafka{{ end }}
{{- end }}

{{/* The settings that broker.settings cannot change, as YAML. None depends on broker.replicas, so scaling restarts no broker. */}}
{{- define "barnabas.fixedSettings" }}
{{- $host := printf "%s-broker-{id}.%[1]s.%s" .Release.Name (include "barnabas.domain" .) }}
{{- $protocol := include "barnabas.protocol" . }}
{{- $external := .Values.external }}
broker.id: "{id}"
log.dirs: /var/lib/kafka/data/logs
zookeeper.connect: {{ include "barnabas.zookeeperConnect" . | quote }}
listeners: BROKERS://:9091,CLIENTS://:9092{{ if $external.type }},EXTERNAL://:9094{{ end }}
advertised.listeners: BROKERS://{{ $host }}:9091,CLIENTS://{{ $host }}:9092
  {{- if $external.type }},EXTERNAL://{{ $external.host }}:{{ eq $external.type "NodePort" | ternary "{nodePort}" "9094" }}{{ end }}
listener.security.protocol.map: BROKERS:{{ $protocol }},CLIENTS:{{ $protocol }},EXTERNAL:{{ $protocol }}
inter.broker.listener.name: BROKERS
barnabas.http.listener: CLIENTS://{{ .Values.metrics.enabled | ternary "0.0.0.0" "127.0.0.1" }}:8090
{{- if .Values.sasl.enabled }}
sasl.mechanism.inter.broker.protocol: SCRAM-SHA-512
listener.name.brokers.sasl.enabled.mechanisms: SCRAM-SHA-512
{{- end }}
{{- if .Values.tls.secret }}
ssl.keystore.type: PEM
ssl.keystore.location: /run/barnabas/broker.pem
ssl.truststore.type: PEM
ssl.truststore.location: /mnt/tls/ca.crt
{{- end }}
{{- end }}

{{- define "barnabas.defaultSettings" }}
{{- $factor := int .Values.broker.replicationFactor }}
{{- range list "default" "offsets.topic" "transaction.state.log" "share.coordinator.state.topic" }}
{{ . }}.replication.factor: {{ $factor }}
{{- end }}
{{- range list "min.insync.replicas" "transaction.state.log.min.isr" "share.coordinator.state.topic.min.isr" }}
{{ . }}: {{ ge $factor 3 | ternary 2 1 }}
{{- end }}
zookeeper.connection.timeout.ms: 300000
zookeeper.set.acl: {{ include "barnabas.zookeeperUser" . | empty | not }}
config.providers: dir
config.providers.dir.class: org.apache.kafka.common.config.provider.DirectoryConfigProvider
{{- if .Values.sasl.enabled }}
sasl.enabled.mechanisms: SCRAM-SHA-512
authorizer.class.name: kafka.security.authorizer.AclAuthorizer
super.users: User:admin
{{- end }}
{{- if .Values.tls.secret }}
# Otherwise the brokers would keep a certificate until it expires, if its successor has a further name.
ssl.allow.san.changes: true
{{- end }}
{{- end }}

{{/* server.properties. pod.bash fills in {id} and {nodePort}. */}}
{{- define "barnabas.settings" }}
{{- $settings := include "barnabas.defaultSettings" . | fromYaml }}
{{- range list .Values.broker.settings (include "barnabas.fixedSettings" . | fromYaml) }}
  {{- range $key, $value := . }}{{ $_ := set $settings $key $value }}{{ end }}
{{- end }}
{{- range $key, $value := $settings }}
{{- /* Without toJson, Helm writes a large number as 1e+09. Kubernetes reads $$ as $. */}}
{{ $key }}={{ kindIs "string" $value | ternary $value (toJson $value) | replace "\\" "\\\\" | replace "$" "$$" }}
{{- end }}
{{- end }}
