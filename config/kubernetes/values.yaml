# README.md is the guide. "image" and "secret" are required.

# The image that you have built and pushed, with a tag or a digest. broker.image and zookeeper.image override it.
image: ""
imagePullPolicy: IfNotPresent
# For example [{name: NAME}].
imagePullSecrets: []

# For all objects and pods, but not for the claims of volumes.
commonLabels: {}
commonAnnotations: {}

# The brokers' account, such as for a cloud identity.
serviceAccount:
  create: false
  # Empty for RELEASE-broker if the chart creates it, and otherwise for the default account.
  name: ""
  annotations: {}
  # The servers never call Kubernetes.
  automountServiceAccountToken: false

# The name of your Secret with the keys zookeeper-password and admin-password. The chart never creates or deletes a Secret.
secret: ""

sasl:
  # Clients log in with SCRAM-SHA-512, and need ACLs. With false, every pod that reaches a broker may do everything.
  enabled: true

tls:
  # The name of your Secret with tls.crt, tls.key (PKCS #8) and ca.crt. It turns on TLS for all ports of the brokers.
  secret: ""

metrics:
  # Opens port 8090 of the brokers, which also serves the console, and port 7000 of ZooKeeper to other pods.
  enabled: false

# Access from outside Kubernetes, with one Service for each broker. {id} stands for the broker's id.
external:
  # LoadBalancer or NodePort.
  type: ""
  # The name under which clients reach a broker, such as kafka-{id}.example.com.
  host: ""
  # With NodePort, broker N gets this port plus N. A load balancer has port 9094.
  firstNodePort: 30940
  annotations: {}
  loadBalancerSourceRanges: []
  # Allows this access without SASL or without TLS.
  insecure: false

broker:
  replicas: 3
  # For new topics, also the internal ones. From 3 on, min.insync.replicas is 2.
  replicationFactor: 3
  # Further lines of server.properties, such as "log.retention.hours: 24".
  settings: {}
  heap: 1g
  javaOptions: ""
  # There is no limit, because the page cache counts towards it. A limit must be at least twice the heap.
  # Change the request together with the heap.
  resources:
    requests: {cpu: 500m, memory: 2Gi}
  storage:
    size: 20Gi
    # Empty for the default class.
    className: ""
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
  # Entries of the container's "env". They do not become settings.
  extraEnvVars: []
  # The names of a ConfigMap and of a Secret whose keys become variables.
  extraEnvVarsCM: ""
  extraEnvVarsSecret: ""
  extraVolumes: []
  extraVolumeMounts: []
  image: ""
  # With {rollingUpdate: {partition: N}}, an upgrade restarts only the pods whose number is at least N.
  updateStrategy: {}

zookeeper:
  # 1, 3 or 5. It cannot change later.
  replicas: 3
  external:
    # HOST:PORT,HOST:PORT[/PATH] of your own ensemble. The chart then runs no ZooKeeper.
    connect: ""
    # The brokers' user there, with zookeeper-password of the Secret. Empty for no login.
    user: ""
  heap: 512m
  javaOptions: ""
  # A limit must be at least twice the heap.
  resources:
    requests: {cpu: 100m, memory: 768Mi}
  storage:
    size: 5Gi
    className: ""
  nodeSelector: {}
  tolerations: []
  # These mean the same as for the brokers.
  serviceAccount: {create: false, name: "", annotations: {}, automountServiceAccountToken: false}
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
  extraEnvVars: []
  extraEnvVarsCM: ""
  extraEnvVarsSecret: ""
  extraVolumes: []
  extraVolumeMounts: []
  image: ""
  updateStrategy: {}

# No node gets two brokers, or two ZooKeeper servers. With false, that is only preferred.
onePodPerNode: true

# On OpenShift, which chooses the user, set these three to null.
podSecurityContext:
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000

clusterDomain: cluster.local
