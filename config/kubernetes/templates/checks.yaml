{{- /* Refuses the wrong values that the schema cannot describe. It makes no object. */}}
{{- $name := .Release.Name }}
{{- $namespace := .Release.Namespace }}
{{- $broker := .Values.broker }}
{{- $zookeeper := .Values.zookeeper }}
{{- $external := .Values.external }}
{{- $protocol := include "barnabas.protocol" . }}

{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" $name) }}
  {{- fail "The name of the release becomes part of host names. Choose one that begins with a letter, has no dot, and has at most 40 characters." }}
{{- end }}
{{- if not .Values.image }}
  {{- fail "image is not set, and none has been published. Build and push one as docs/deploy/containers.md says, and add --set image=REGISTRY/barnabas:TAG." }}
{{- end }}

{{- $passwords := list }}
{{- if include "barnabas.zookeeperUser" . }}{{ $passwords = append $passwords "zookeeper-password" }}{{ end }}
{{- if .Values.sasl.enabled }}{{ $passwords = append $passwords "admin-password" }}{{ end }}
{{- if and $passwords (not .Values.secret) }}
  {{- fail (printf "secret is not set, and there are no default passwords. Create a Secret with %s as the chart's README.md says, and add --set secret=NAME." (join " and " $passwords)) }}
{{- end }}

{{- if gt (int $broker.replicationFactor) (int $broker.replicas) }}
  {{- fail (printf "broker.replicationFactor is %v, but broker.replicas is only %v, so no topic could be created. Lower the first, or raise the second." $broker.replicationFactor $broker.replicas) }}
{{- end }}
{{- $fixed := include "barnabas.fixedSettings" . | fromYaml }}
{{- range $key, $value := $broker.settings }}
  {{- if or (hasKey $fixed $key) (eq $key "log.dir") }}
    {{- fail (printf "The chart sets %s from its other values. Remove it from broker.settings." $key) }}
  {{- else if and (regexMatch "(password|secret|jaas\\.config|(keystore|secret|master)\\.key|user\\.info)$" $key) (not (contains "${" (toString $value))) }}
    {{- fail (printf "Everyone who may read pods could read %s in broker.settings. Put its value into the Secret, and write ${dir:/mnt/secret:KEY}." $key) }}
  {{- else if and (not $.Values.sasl.enabled) (regexMatch "^(listener\\.name\\..+\\.)?sasl\\." $key) }}
    {{- fail (printf "%s in broker.settings protects nothing without SASL. Set sasl.enabled=true." $key) }}
  {{- else if and (not $.Values.tls.secret) (regexMatch "^(listener\\.name\\.\\w+\\.)?ssl\\." $key) }}
    {{- fail (printf "%s in broker.settings protects nothing without TLS. Set tls.secret." $key) }}
  {{- else if and $.Values.sasl.enabled (eq $key "ssl.client.auth") }}
    {{- fail "ssl.client.auth in broker.settings has no effect on listeners with SASL. Name the listener, as in listener.name.external.ssl.client.auth." }}
  {{- else if and (hasSuffix "replication.factor" $key) (gt (int $value) (int $broker.replicas)) }}
    {{- fail (printf "%s in broker.settings is more than broker.replicas, so such a topic could not be created. Lower it." $key) }}
  {{- else if and (regexMatch "min\\.(isr|insync\\.replicas)$" $key) (gt (int $value) (int $broker.replicationFactor)) }}
    {{- fail (printf "%s in broker.settings is more than broker.replicationFactor. Lower it." $key) }}
  {{- else if and (eq $key "super.users") $.Values.sasl.enabled (not (regexMatch "(^|;) *User:admin *(;|$)" (toString $value))) }}
    {{- fail "super.users in broker.settings lacks the brokers' own user. Add ;User:admin." }}
  {{- else if and (kindIs "float64" $value) (gt (float64 $value) 9e15) }}
    {{- fail (printf "Helm would round %s in broker.settings. Put the number in quotes." $key) }}
  {{- end }}
{{- end }}

{{- $units := dict "" 1 "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 }}
{{- range $role := list "broker" "zookeeper" }}
  {{- $own := get $.Values $role }}
  {{- $limit := dig "resources" "limits" "memory" "" $own | toString }}
  {{- $unit := regexFind "[A-Za-z]*$" $limit }}
  {{- $limitBytes := mulf (trimSuffix $unit $limit) (get $units $unit) }}
  {{- $heapMb := mul (regexFind "[0-9]+" $own.heap) (hasSuffix "g" $own.heap | ternary 1024 1) }}
  {{- if and $limitBytes (lt $limitBytes (mulf 2 $heapMb $units.Mi)) }}
    {{- fail (printf "%s.heap is %s. With the JVM's other memory, that does not fit into its memory limit of %s. Set the limit to twice the heap, %dMi, or more." $role $own.heap $limit (mul 2 $heapMb)) }}
  {{- end }}
  {{- range $label, $_ := include "barnabas.labels" (list $ $role) | fromYaml }}
    {{- if or (hasKey ($.Values.commonLabels | default dict) $label) (hasKey ($own.podLabels | default dict) $label) }}
      {{- fail (printf "The chart finds its pods by the label %s. Remove it from commonLabels and %s.podLabels." $label $role) }}
    {{- end }}
  {{- end }}
  {{- range $own.extraEnvVars }}
    {{- if regexMatch "^(POD|HEAP|JAVA_OPTIONS|PROTOCOL|ZOOKEEPER(_USER)?|FIRST_NODE_PORT|SERVERS|SETTINGS|LOG_DIR|EXTRA_ARGS|KAFKA_(HEAP_|LOG4J_)?OPTS|(KAFKA_CFG|ZOO)_.*)$" .name }}
      {{- fail (printf "%s in %s.extraEnvVars would have no effect. Use %[2]s.heap, %[2]s.javaOptions or broker.settings." .name $role) }}
    {{- end }}
  {{- end }}
  {{- range $own.extraVolumes }}
    {{- if has .name (list "data" "run" "secret" "tls" "tmp") }}
      {{- fail (printf "The chart has a volume %s of its own. Choose another name in %s.extraVolumes." .name $role) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range list .Values.serviceAccount $zookeeper.serviceAccount | compact }}
  {{- if and .annotations (not .create) }}
    {{- fail "serviceAccount.annotations has no effect without serviceAccount.create=true. Set that, or annotate your own account." }}
  {{- end }}
{{- end }}

{{- if and $zookeeper.external.user (not $zookeeper.external.connect) }}
  {{- fail "zookeeper.external.user has no effect without zookeeper.external.connect. Set both, or neither." }}
{{- end }}
{{- if not $external.type }}
  {{- if $external.host }}{{ fail "external.host has no effect without external.type. Set it to LoadBalancer or NodePort." }}{{ end }}
{{- else if not $external.host }}
  {{- fail "external.host is not set, so the brokers cannot tell clients where they are. Set it to a name such as kafka-{id}.example.com." }}
{{- else if and (ne $protocol "SASL_SSL") (not $external.insecure) }}
  {{- fail "external.type would open the brokers to the outside without SASL or without TLS. Set sasl.enabled=true and tls.secret, or accept that with external.insecure=true." }}
{{- else if and (eq $external.type "LoadBalancer") (gt (int $broker.replicas) 1) (not (contains "{id}" $external.host)) }}
  {{- fail "Each broker has a load balancer of its own, but external.host is the same for all. Put {id} into it." }}
{{- else if and (eq $external.type "NodePort") $external.loadBalancerSourceRanges }}
  {{- fail "external.loadBalancerSourceRanges does not protect a NodePort. Remove it and use a firewall, or set external.type=LoadBalancer." }}
{{- end }}

{{- /* The other checks look at the cluster. Under "helm template" they find nothing, and pass. */}}
{{- $servers := lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-zookeeper-0" $name) | dig "metadata" "annotations" "barnabas/servers" "" }}
{{- if and $servers (not $zookeeper.external.connect) (ne $servers (toString $zookeeper.replicas)) }}
  {{- fail (printf "ZooKeeper's volumes are from an ensemble of %s. Another size could split it or lose its data. Set zookeeper.replicas=%[1]s." $servers) }}
{{- end }}
{{- $claim := printf "data-%s-broker-%v" $name $broker.replicas }}
{{- if and .Release.IsInstall (lookup "v1" "PersistentVolumeClaim" $namespace $claim) }}
  {{- fail (printf "An earlier release had more brokers, and the volume %s may have partitions. Raise broker.replicas. Or delete that claim, if you have drained its broker." $claim) }}
{{- end }}
{{- with lookup "apps/v1" "StatefulSet" $namespace (printf "%s-broker" $name) }}
  {{- $running := dig "metadata" "annotations" "barnabas/protocol" $protocol . }}
  {{- if ne $running $protocol }}
    {{- fail (printf "The brokers use %s, and could not talk to one with %s. Keep sasl.enabled and tls.secret. Or accept an outage: uninstall and install again, which keeps the data." $running $protocol) }}
  {{- end }}
{{- end }}
{{- if and $zookeeper.external.connect (lookup "apps/v1" "StatefulSet" $namespace (printf "%s-zookeeper" $name)) }}
  {{- fail "zookeeper.external.connect would remove the ZooKeeper that has this cluster's topics. Remove the value. To move them, uninstall first, and see docs/operate/backup-zookeeper.md." }}
{{- end }}

{{- /* Every namespace has this ConfigMap, so it shows that Helm can look. A parent chart may still create the Secrets. */}}
{{- if and .Chart.IsRoot (lookup "v1" "ConfigMap" $namespace "kube-root-ca.crt") }}
  {{- range list (list .Values.secret $passwords) (list .Values.tls.secret (list "tls.crt" "tls.key" "ca.crt")) }}
    {{- $secret := first . }}
    {{- if $secret }}
      {{- $data := (lookup "v1" "Secret" $namespace $secret).data | default dict }}
      {{- range last . }}
        {{- $value := get $data . | b64dec }}
        {{- if not $value }}
          {{- fail (printf "The namespace %s has no Secret %s with the key %s. Create it first, as the chart's README.md says." $namespace $secret .) }}
        {{- else if and (hasSuffix "password" .) (not (regexMatch "^[A-Za-z0-9+/=._~-]{12,}\n*$" $value)) }}
          {{- fail (printf "%s in the Secret %s must have 12 or more letters, digits, or signs of +/=._~-" . $secret) }}
        {{- else if and (eq . "tls.key") (not (contains "BEGIN PRIVATE KEY" $value)) }}
          {{- fail (printf "tls.key in the Secret %s is no unencrypted key in PKCS #8. Convert it with 'openssl pkcs8 -topk8 -nocrypt', or set privateKey.encoding: PKCS8 in cert-manager." $secret) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
