{{- $brokers := list . "broker" }}
{{- $http := printf "%s://127.0.0.1:8090" (empty .Values.tls.secret | ternary "http" "https") }}
{{- /* The kubelet cannot reach a port on 127.0.0.1 by itself. */}}
{{- $curl := "curl, --silent, --show-error, --fail-with-body, --insecure, --noproxy, '*', --max-time, '10'" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "barnabas.metadata" (list . (dict "annotations" (dict "barnabas/protocol" (include "barnabas.protocol" .))) "broker") | nindent 2 }}
spec:
  serviceName: {{ quote .Release.Name }}
  {{- include "barnabas.servers" $brokers | nindent 2 }}
            - {name: PROTOCOL, value: {{ include "barnabas.protocol" . }}}
            - {name: ZOOKEEPER, value: {{ include "barnabas.zookeeperConnect" . | quote }}}
            - {name: ZOOKEEPER_USER, value: {{ include "barnabas.zookeeperUser" . | quote }}}
            - {name: FIRST_NODE_PORT, value: {{ quote .Values.external.firstNodePort }}}
            - name: SETTINGS
              value: | {{- include "barnabas.settings" . | trim | nindent 16 }}
          ports:
            - {name: kafka, containerPort: 9092}
            {{- if .Values.metrics.enabled }}
            - {name: metrics, containerPort: 8090}
            {{- end }}
          startupProbe: {exec: {command: [{{ $curl }}, "{{ $http }}/health"]}, timeoutSeconds: 15, periodSeconds: 5, failureThreshold: 120}
          livenessProbe: {exec: {command: [{{ $curl }}, "{{ $http }}/health"]}, timeoutSeconds: 15, periodSeconds: 20, failureThreshold: 6}
          readinessProbe: {exec: {command: [{{ $curl }}, "{{ $http }}/caught-up"]}, timeoutSeconds: 15, periodSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {{- include "barnabas.metadata" (list . (dict "name" .Release.Name) "broker") | nindent 2 }}
spec:
  clusterIP: None
  # The controller must reach a broker before it can get ready.
  publishNotReadyAddresses: true
  selector: {{- include "barnabas.labels" $brokers | nindent 4 }}
  ports: [{name: kafka, port: 9092}]
---
{{ include "barnabas.budget" $brokers }}
{{- include "barnabas.serviceAccount" (list . .Values.serviceAccount "broker") }}
{{- $external := .Values.external }}
{{- if $external.type }}
{{- range $id := until (int .Values.broker.replicas) }}
---
apiVersion: v1
kind: Service
{{- $annotations := toJson $external.annotations | replace "{id}" (toString $id) | fromJson }}
metadata: {{- include "barnabas.metadata" (list $ (dict "name" (printf "%s-external-%d" $.Release.Name $id) "annotations" $annotations) "broker") | nindent 2 }}
spec:
  type: {{ $external.type }}
  # A broker can lead partitions before it has caught up.
  publishNotReadyAddresses: true
  loadBalancerSourceRanges: {{ toJson $external.loadBalancerSourceRanges }}
  selector: {statefulset.kubernetes.io/pod-name: {{ $.Release.Name }}-broker-{{ $id }}}
  ports:
    - name: kafka
      port: 9094
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ add $external.firstNodePort $id }}
      {{- end }}
{{- end }}
{{- end }}
