{{- /* It runs before every upgrade, because neither a rollback nor "helm template" can see whether brokers are removed. */}}
{{- $check := list . "drain-check" }}
{{- $hook := dict
  "helm.sh/hook" "pre-upgrade,pre-rollback"
  "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded"
  "helm.sh/hook-output-log-policy" "hook-failed" }}
{{- $service := printf "%s.%s" .Release.Name (include "barnabas.domain" .) -}}
apiVersion: batch/v1
kind: Job
metadata: {{- include "barnabas.metadata" (list . (dict "annotations" $hook) "drain-check") | nindent 2 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 280
  ttlSecondsAfterFinished: 3600
  template:
    metadata: {{- include "barnabas.podMetadata" $check | nindent 6 }}
    spec:
      restartPolicy: Never
      {{- include "barnabas.pod" $check | nindent 6 }}
            - {name: PROTOCOL, value: {{ include "barnabas.protocol" . }}}
            - {name: SERVICE, value: {{ $service }}}
            - {name: REPLICAS, value: {{ quote .Values.broker.replicas }}}
            - {name: FIRST_REMOVED, value: {{ .Release.Name }}-broker-{{ .Values.broker.replicas }}.{{ $service }}}
