{{- if not .Values.zookeeper.external.connect }}
{{- $servers := list . "zookeeper" }}
{{- $name := printf "%s-zookeeper" .Release.Name }}
{{- $size := int .Values.zookeeper.replicas -}}
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "barnabas.metadata" $servers | nindent 2 }}
spec:
  serviceName: {{ $name }}
  {{- include "barnabas.servers" $servers | nindent 2 }}
            - {name: SERVERS, value: "{{ $size }}"}
            - name: SETTINGS
              value: |
                dataDir=/var/lib/kafka/data/zookeeper
                clientPort=2181
                tickTime=2000
                initLimit=10
                syncLimit=5
                autopurge.purgeInterval=1
                autopurge.snapRetainCount=10
                authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
                enforce.auth.enabled=true
                enforce.auth.schemes=sasl
                {{- if gt $size 1 }}
                quorum.auth.enableSasl=true
                quorum.auth.learnerRequireSasl=true
                quorum.auth.serverRequireSasl=true
                # At first, DNS may have no address for this pod, or its old one.
                quorumListenOnAllIPs=true
                {{- range until $size }}
                server.{{ add1 . }}={{ $name }}-{{ . }}.{{ $name }}.{{ include "barnabas.domain" $ }}:2888:3888
                {{- end }}
                {{- end }}
                {{- if .Values.metrics.enabled }}
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                metricsProvider.httpPort=7000
                {{- end }}
          ports:
            - {name: zookeeper, containerPort: 2181}
            {{- if .Values.metrics.enabled }}
            - {name: metrics, containerPort: 7000}
            {{- end }}
          # A server names its mode only while it is part of a quorum. There is no liveness probe: a restart brings no quorum back.
          readinessProbe:
            exec: {command: [bash, -c, "exec 3<> /dev/tcp/127.0.0.1/2181 && echo srvr >&3 && timeout 10 grep Mode <&3"]}
            timeoutSeconds: 15
            periodSeconds: 5
---
apiVersion: v1
kind: Service
metadata: {{- include "barnabas.metadata" $servers | nindent 2 }}
spec:
  clusterIP: None
  # The servers must find each other before they can get ready.
  publishNotReadyAddresses: true
  selector: {{- include "barnabas.labels" $servers | nindent 4 }}
  ports: [{name: zookeeper, port: 2181}]
---
{{ include "barnabas.budget" $servers }}
{{- include "barnabas.serviceAccount" (list . .Values.zookeeper.serviceAccount "zookeeper") }}
---
# Not every network enforces this, so ZooKeeper also requires a login on each of these ports but that of the metrics.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "barnabas.metadata" $servers | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "barnabas.labels" $servers | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 2181}]
      from:
        - podSelector:
            matchLabels: {{- include "barnabas.labels" (list . "broker") | nindent 14 }}
    - ports: [{port: 2181}, {port: 2888}, {port: 3888}]
      from:
        - podSelector:
            matchLabels: {{- include "barnabas.labels" $servers | nindent 14 }}
    {{- if .Values.metrics.enabled }}
    - ports: [{port: 7000}]
    {{- end }}
{{- end }}
