{{/* The parts that brokers, ZooKeeper and the hook share. Those with a role take (list $ ROLE). */}}

{{- define "barnabas.domain" }}{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}{{ end }}

{{- define "barnabas.protocol" }}
{{- if .Values.sasl.enabled }}SASL_{{ end }}{{ if .Values.tls.secret }}SSL{{ else }}PLAINTEXT{{ end }}
{{- end }}

{{- define "barnabas.labels" -}}
app.kubernetes.io/name: barnabas
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "barnabas.metadata" -}}
name: {{ (first .).Release.Name }}-{{ last . }}
namespace: {{ (first .).Release.Namespace | quote }}
labels: {{- include "barnabas.labels" . | nindent 2 }}
{{- end }}

{{/*
A pod's spec. It ends inside the container's variables, so that the caller can go on with them.
Script and settings are in the pod, not in a ConfigMap: a change restarts the pods, and a pod that is not yet upgraded keeps the old ones.
*/}}
{{- define "barnabas.pod" }}
{{- $ := first . }}
{{- $role := last . }}
{{- $own := get $.Values $role | default $.Values.broker }}
{{- $tls := and $.Values.tls.secret (ne $role "zookeeper") -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson $.Values.imagePullSecrets }}
nodeSelector: {{ toJson $own.nodeSelector }}
tolerations: {{ toJson $own.tolerations }}
{{- $safe := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") }}
securityContext: {{ mergeOverwrite $safe ($.Values.podSecurityContext | default dict) | toJson }}
volumes:
  - {name: tmp, emptyDir: {}}
  - {name: run, emptyDir: {medium: Memory}}
  {{- if $.Values.secret }}
  - name: secret
    secret:
      secretName: {{ quote $.Values.secret }}
      {{- if eq $role "zookeeper" }}
      items: [{key: zookeeper-password, path: zookeeper-password}]
      {{- end }}
  {{- end }}
  {{- if $tls }}
  - {name: tls, secret: {secretName: {{ quote $.Values.tls.secret }}}}
  {{- end }}
containers:
  - name: {{ $role }}
    image: {{ quote $.Values.image }}
    imagePullPolicy: {{ $.Values.imagePullPolicy }}
    command: [bash, -c, {{ $.Files.Get "pod.bash" | quote }}, pod.bash, {{ $role }}]
    terminationMessagePolicy: FallbackToLogsOnError
    securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    volumeMounts:
      - {name: tmp, mountPath: /tmp}
      - {name: run, mountPath: /run/barnabas}
      {{- if $.Values.secret }}
      - {name: secret, mountPath: /mnt/secret}
      {{- end }}
      {{- if $tls }}
      - {name: tls, mountPath: /mnt/tls}
      {{- end }}
      {{- if ne $role "drain-check" }}
      - {name: data, mountPath: /var/lib/kafka/data}
      {{- end }}
    {{- if eq $role "drain-check" }}
    resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {cpu: 1, memory: 512Mi}}
    {{- else }}
    resources: {{ toJson $own.resources }}
    {{- end }}
    env:
      - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      {{- if ne $role "drain-check" }}
      - {name: HEAP, value: {{ $own.heap }}}
      - {name: JAVA_OPTIONS, value: {{ $own.javaOptions | default "" | quote }}}
      - {name: KAFKA_OPTS, value: -Djava.security.auth.login.config=/run/barnabas/jaas.conf -Dzookeeper.sasl.client.canonicalize.hostname=false}
      {{- end }}
{{- end }}

{{/* The spec of a StatefulSet. It ends where "barnabas.pod" does. */}}
{{- define "barnabas.servers" }}
{{- $ := first . }}
{{- $own := get $.Values (last .) }}
{{- $selector := dict "matchLabels" (include "barnabas.labels" . | fromYaml) | toJson -}}
replicas: {{ $own.replicas }}
selector: {{ $selector }}
# After an outage all pods start together, because none gets ready alone. Updates still go one pod at a time.
podManagementPolicy: Parallel
minReadySeconds: 10
volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      {{- if eq (last .) "zookeeper" }}
      # Kubernetes lets nobody change a claim template. So it refuses another size of the ensemble also where Helm cannot look.
      annotations: {barnabas/servers: {{ quote $own.replicas }}}
      {{- end }}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: {{ $own.storage.size }}}}
      {{- with $own.storage.className }}
      storageClassName: {{ quote . }}
      {{- end }}
template:
  metadata:
    labels: {{- include "barnabas.labels" . | nindent 6 }}
  spec:
    # A broker hands over its leaderships and flushes its logs. If it is killed before, it has to recover them.
    terminationGracePeriodSeconds: 300
    affinity:
      podAntiAffinity:
        {{- $term := printf "{topologyKey: kubernetes.io/hostname, labelSelector: %s}" $selector }}
        {{- if $.Values.onePodPerNode }}
        requiredDuringSchedulingIgnoredDuringExecution: [{{ $term }}]
        {{- else }}
        preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {{ $term }}}]
        {{- end }}
    topologySpreadConstraints:
      - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {{ $selector }}}
    {{- include "barnabas.pod" . | nindent 4 }}
{{- end }}

{{- define "barnabas.budget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "barnabas.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "barnabas.labels" . | nindent 6 }}
{{- end }}
