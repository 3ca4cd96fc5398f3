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

{{/*
The labels and annotations of an object or a pod. It takes (list $ OWN ROLE), where OWN may have further "labels" and "annotations".
Selectors and claim templates must not get the user's, because Kubernetes lets nobody change those.
*/}}
{{- define "barnabas.labelsAndAnnotations" }}
{{- $values := (first .).Values }}
{{- $own := index . 1 -}}
labels: {{ mergeOverwrite (dict) ($values.commonLabels | default dict) ($own.labels | default dict) (include "barnabas.labels" . | fromYaml) | toJson }}
{{- with mergeOverwrite (dict) ($values.commonAnnotations | default dict) ($own.annotations | default dict) }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* It takes (list $ ROLE) or (list $ OWN ROLE), where OWN may also have a "name". */}}
{{- define "barnabas.metadata" }}
{{- $own := eq (len .) 3 | ternary (index . 1) (dict) -}}
name: {{ $own.name | default (printf "%s-%s" (first .).Release.Name (last .)) | quote }}
namespace: {{ (first .).Release.Namespace | quote }}
{{ include "barnabas.labelsAndAnnotations" (list (first .) $own (last .)) }}
{{- end }}

{{- define "barnabas.podMetadata" }}
{{- $own := get (first .).Values (last .) | default dict }}
{{- include "barnabas.labelsAndAnnotations" (list (first .) (dict "labels" $own.podLabels "annotations" $own.podAnnotations) (last .)) }}
{{- end }}

{{/* It takes (list $ VALUES ROLE). */}}
{{- define "barnabas.serviceAccount" }}
{{- if (index . 1 | default dict).create }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "barnabas.metadata" . | nindent 2 }}
{{- end }}
{{- end }}

{{/*
A pod's spec. It ends inside the container's variables, so that the caller can go on with them.
Script and settings are in the pod, not in a ConfigMap: a change restarts the pods, and a pod that is not yet upgraded keeps the old ones.
*/}}
{{- define "barnabas.pod" }}
{{- $ := first . }}
{{- $role := last . }}
{{- $own := get $.Values $role | default $.Values.broker }}
{{- $tls := and $.Values.tls.secret (ne $role "zookeeper") }}
{{- /* The hook runs before an upgrade creates anything. So it gets no account of the chart, and none of the user's variables and volumes. */}}
{{- $hook := eq $role "drain-check" }}
{{- $extras := $hook | ternary (dict) $own }}
{{- $account := (eq $role "zookeeper" | ternary $own $.Values).serviceAccount | default dict }}
{{- if and $hook $account.create }}{{ $account = dict }}{{ end -}}
automountServiceAccountToken: {{ $account.automountServiceAccountToken | default false }}
{{- /* Without a name, Kubernetes would keep the account of the last revision. */}}
serviceAccountName: {{ $account.name | default (empty $account.create | ternary "default" (printf "%s-%s" $.Release.Name $role)) | quote }}
{{- with $own.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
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
  {{- range $extras.extraVolumes }}
  - {{ toJson . }}
  {{- end }}
containers:
  - name: {{ $role }}
    image: {{ $own.image | default $.Values.image | quote }}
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
      {{- if not $hook }}
      - {name: data, mountPath: /var/lib/kafka/data}
      {{- end }}
      {{- range $extras.extraVolumeMounts }}
      - {{ toJson . }}
      {{- end }}
    {{- if $hook }}
    resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {cpu: 1, memory: 512Mi}}
    {{- else }}
    resources: {{ toJson $own.resources }}
    {{- end }}
    {{- if or $extras.extraEnvVarsCM $extras.extraEnvVarsSecret }}
    envFrom:
      {{- with $extras.extraEnvVarsCM }}
      - configMapRef: {name: {{ quote . }}}
      {{- end }}
      {{- with $extras.extraEnvVarsSecret }}
      - secretRef: {name: {{ quote . }}}
      {{- end }}
    {{- end }}
    env:
      {{- range $extras.extraEnvVars }}
      - {{ toJson . }}
      {{- end }}
      - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      {{- if not $hook }}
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
{{- with $own.updateStrategy }}
updateStrategy: {{ toJson . }}
{{- end }}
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
  metadata: {{- include "barnabas.podMetadata" . | nindent 4 }}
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
