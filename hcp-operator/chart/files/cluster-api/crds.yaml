# Generated from the library by ChartTest. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: hcpcontrolplanes.controlplane.cluster.x-k8s.io
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
    cluster.x-k8s.io/provider: control-plane-hcp
    clusterctl.cluster.x-k8s.io: ''
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: controlplane.cluster.x-k8s.io
  scope: Namespaced
  names:
    kind: HcpControlPlane
    plural: hcpcontrolplanes
    categories:
    - cluster-api
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
      scale:
        specReplicasPath: '.spec.replicas'
        statusReplicasPath: '.status.replicas'
        labelSelectorPath: '.status.selector'
    additionalPrinterColumns:
    - name: Available
      type: string
      jsonPath: '.status.conditions[?(@.type=="Available")].status'
    - name: Version
      type: string
      jsonPath: '.status.versions[0].version'
    - name: Ready
      type: integer
      jsonPath: '.status.readyReplicas'
    - name: Tenant
      type: string
      jsonPath: '.status.tenant'
    - name: Age
      type: date
      jsonPath: '.metadata.creationTimestamp'
    schema:
      openAPIV3Schema:
        description: The control plane of a Cluster, which runs as a TenantControlPlane.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            properties:
              version:
                description: Kubernetes version, for example v1.36.3.
                maxLength: 32
                pattern: '^(?:v[0-9]+\.[0-9]+\.[0-9]+)$'
                type: string
              replicas:
                description: Number of control plane replicas. Defaults to that of
                  a tenant.
                format: int32
                minimum: 1
                type: integer
              controlPlaneEndpoint:
                description: Endpoint of the API. The provider sets it; to choose
                  one, use tenant.networkProfile.
                properties:
                  host:
                    type: string
                  port:
                    format: int32
                    type: integer
                type: object
              tenant:
                description: Spec of the TenantControlPlane, without its version and
                  its replicas.
                properties:
                  tenantId:
                    description: ID of the tenant in its datastore. If unset, it is
                      generated at creation. Cannot be changed.
                    maxLength: 63
                    pattern: '^(?:[a-z0-9][a-z0-9_-]{1,61}[a-z0-9])$'
                    type: string
                  highAvailability:
                    description: Runs at least three replicas and, for a dedicated
                      etcd, three members, spread across nodes. Not supported by the
                      local backend.
                    type: boolean
                  controlPlane:
                    description: Settings of the control plane components and their
                      pods.
                    properties:
                      performanceProfile:
                        description: Trades idle cost against throughput and quick
                          probes. Defaults to Standard at creation. If unset in an
                          older tenant, Compact applies. Not supported by the local
                          backend.
                        enum:
                        - Compact
                        - Standard
                        - Large
                        type: string
                      rebalance:
                        description: Moves a replica that shares its node with another
                          replica to a node that has returned or was added. Defaults
                          to highAvailability. Not supported by the local backend.
                        type: boolean
                      apiServer:
                        description: Settings of kube-apiserver.
                        properties:
                          extraArgs:
                            additionalProperties:
                              type: string
                            description: Additional flags of the component, without
                              leading dashes. Flags that hcp sets are rejected.
                            type: object
                          env:
                            additionalProperties:
                              type: string
                            description: Additional environment variables of the container.
                              Must not contain secrets. Not supported by the local
                              backend.
                            type: object
                          resources:
                            description: Compute resources of the container.
                            properties:
                              requests:
                                description: Minimum compute resources reserved for
                                  the container. In a TenantControlPlane, unset values
                                  get a default that depends on the container.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                              limits:
                                description: Maximum compute resources allowed. For
                                  the API server, controller manager, scheduler and
                                  etcd, the memory limit defaults to at least 10 times
                                  the memory request. Other limits are unset by default.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                            type: object
                          volumeMounts:
                            description: Mounts of additionalVolumes in the component's
                              container. Not supported by the local backend.
                            items:
                              description: A mount of a volume in a container.
                              properties:
                                name:
                                  description: Name of a volume in additionalVolumes.
                                  type: string
                                mountPath:
                                  description: Absolute path in the container at which
                                    the volume is mounted.
                                  type: string
                                subPath:
                                  description: Path within the volume to mount. Defaults
                                    to the volume's root.
                                  type: string
                                readOnly:
                                  description: Whether the volume is mounted read-only.
                                    Defaults to false.
                                  type: boolean
                              required:
                              - name
                              - mountPath
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      controllerManager:
                        description: Settings of kube-controller-manager.
                        properties:
                          extraArgs:
                            additionalProperties:
                              type: string
                            description: Additional flags of the component, without
                              leading dashes. Flags that hcp sets are rejected.
                            type: object
                          env:
                            additionalProperties:
                              type: string
                            description: Additional environment variables of the container.
                              Must not contain secrets. Not supported by the local
                              backend.
                            type: object
                          resources:
                            description: Compute resources of the container.
                            properties:
                              requests:
                                description: Minimum compute resources reserved for
                                  the container. In a TenantControlPlane, unset values
                                  get a default that depends on the container.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                              limits:
                                description: Maximum compute resources allowed. For
                                  the API server, controller manager, scheduler and
                                  etcd, the memory limit defaults to at least 10 times
                                  the memory request. Other limits are unset by default.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                            type: object
                          volumeMounts:
                            description: Mounts of additionalVolumes in the component's
                              container. Not supported by the local backend.
                            items:
                              description: A mount of a volume in a container.
                              properties:
                                name:
                                  description: Name of a volume in additionalVolumes.
                                  type: string
                                mountPath:
                                  description: Absolute path in the container at which
                                    the volume is mounted.
                                  type: string
                                subPath:
                                  description: Path within the volume to mount. Defaults
                                    to the volume's root.
                                  type: string
                                readOnly:
                                  description: Whether the volume is mounted read-only.
                                    Defaults to false.
                                  type: boolean
                              required:
                              - name
                              - mountPath
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      scheduler:
                        description: Settings of kube-scheduler.
                        properties:
                          extraArgs:
                            additionalProperties:
                              type: string
                            description: Additional flags of the component, without
                              leading dashes. Flags that hcp sets are rejected.
                            type: object
                          env:
                            additionalProperties:
                              type: string
                            description: Additional environment variables of the container.
                              Must not contain secrets. Not supported by the local
                              backend.
                            type: object
                          resources:
                            description: Compute resources of the container.
                            properties:
                              requests:
                                description: Minimum compute resources reserved for
                                  the container. In a TenantControlPlane, unset values
                                  get a default that depends on the container.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                              limits:
                                description: Maximum compute resources allowed. For
                                  the API server, controller manager, scheduler and
                                  etcd, the memory limit defaults to at least 10 times
                                  the memory request. Other limits are unset by default.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                            type: object
                          volumeMounts:
                            description: Mounts of additionalVolumes in the component's
                              container. Not supported by the local backend.
                            items:
                              description: A mount of a volume in a container.
                              properties:
                                name:
                                  description: Name of a volume in additionalVolumes.
                                  type: string
                                mountPath:
                                  description: Absolute path in the container at which
                                    the volume is mounted.
                                  type: string
                                subPath:
                                  description: Path within the volume to mount. Defaults
                                    to the volume's root.
                                  type: string
                                readOnly:
                                  description: Whether the volume is mounted read-only.
                                    Defaults to false.
                                  type: boolean
                              required:
                              - name
                              - mountPath
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      kine:
                        description: Settings of kine, which runs as a sidecar of
                          each API server if the datastore is PostgreSQL.
                        properties:
                          resources:
                            description: Compute resources of the container.
                            properties:
                              requests:
                                description: Minimum compute resources reserved for
                                  the container. In a TenantControlPlane, unset values
                                  get a default that depends on the container.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                              limits:
                                description: Maximum compute resources allowed. For
                                  the API server, controller manager, scheduler and
                                  etcd, the memory limit defaults to at least 10 times
                                  the memory request. Other limits are unset by default.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                            type: object
                          extraArgs:
                            additionalProperties:
                              type: string
                            description: Additional flags of the sidecar, without
                              leading dashes. Flags that hcp depends on are rejected.
                            type: object
                          env:
                            additionalProperties:
                              type: string
                            description: Additional environment variables of the container.
                              Must not contain secrets. Not supported by the local
                              backend.
                            type: object
                        type: object
                      konnectivityServer:
                        description: Settings of the Konnectivity server, which runs
                          as a sidecar of each API server.
                        properties:
                          resources:
                            description: Compute resources of the container.
                            properties:
                              requests:
                                description: Minimum compute resources reserved for
                                  the container. In a TenantControlPlane, unset values
                                  get a default that depends on the container.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                              limits:
                                description: Maximum compute resources allowed. For
                                  the API server, controller manager, scheduler and
                                  etcd, the memory limit defaults to at least 10 times
                                  the memory request. Other limits are unset by default.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                            type: object
                          extraArgs:
                            additionalProperties:
                              type: string
                            description: Additional flags of the sidecar, without
                              leading dashes. Flags that hcp depends on are rejected.
                            type: object
                          env:
                            additionalProperties:
                              type: string
                            description: Additional environment variables of the container.
                              Must not contain secrets. Not supported by the local
                              backend.
                            type: object
                        type: object
                      kmsPlugin:
                        description: KMS v2 plugin for encryptionAtRest.kms, which
                          runs as a sidecar of each API server.
                        properties:
                          image:
                            description: Full name of the container image.
                            type: string
                          command:
                            description: Command to run. Defaults to the image's entrypoint.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                          args:
                            description: Arguments to the command. Must not contain
                              secrets.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                          socket:
                            description: Absolute path of the socket on which the
                              plugin listens, for example /dev/shm/kms.sock.
                            type: string
                          secretName:
                            description: Name of a Secret of type hcp.io/kms whose
                              entries become environment variables of the plugin.
                            maxLength: 253
                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                            type: string
                          resources:
                            description: Compute resources of the plugin. Defaults
                              to small requests.
                            properties:
                              requests:
                                description: Minimum compute resources reserved for
                                  the container. In a TenantControlPlane, unset values
                                  get a default that depends on the container.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                              limits:
                                description: Maximum compute resources allowed. For
                                  the API server, controller manager, scheduler and
                                  etcd, the memory limit defaults to at least 10 times
                                  the memory request. Other limits are unset by default.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                            type: object
                          volumeMounts:
                            description: Mounts of additionalVolumes in the plugin's
                              container.
                            items:
                              description: A mount of a volume in a container.
                              properties:
                                name:
                                  description: Name of a volume in additionalVolumes.
                                  type: string
                                mountPath:
                                  description: Absolute path in the container at which
                                    the volume is mounted.
                                  type: string
                                subPath:
                                  description: Path within the volume to mount. Defaults
                                    to the volume's root.
                                  type: string
                                readOnly:
                                  description: Whether the volume is mounted read-only.
                                    Defaults to false.
                                  type: boolean
                              required:
                              - name
                              - mountPath
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          livenessProbe:
                            description: Probe that checks whether the plugin is alive.
                              The plugin is restarted if it fails.
                            properties:
                              httpGet:
                                description: HTTP GET request that must succeed.
                                properties:
                                  port:
                                    description: Port number to send the request to.
                                    format: int32
                                    maximum: 65535
                                    minimum: 1
                                    type: integer
                                  path:
                                    description: Path of the request. Defaults to
                                      /.
                                    type: string
                                  scheme:
                                    description: Scheme of the request. Defaults to
                                      HTTP.
                                    enum:
                                    - HTTP
                                    - HTTPS
                                    type: string
                                required:
                                - port
                                type: object
                              tcpSocket:
                                description: TCP connection that must succeed.
                                properties:
                                  port:
                                    description: Port number to connect to.
                                    format: int32
                                    maximum: 65535
                                    minimum: 1
                                    type: integer
                                type: object
                              exec:
                                description: Command to run in the container.
                                properties:
                                  command:
                                    description: Command and its arguments. The probe
                                      succeeds if it exits with status 0.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              initialDelaySeconds:
                                description: Number of seconds before the first probe.
                                  Defaults to 0.
                                format: int32
                                type: integer
                              periodSeconds:
                                description: Number of seconds between probes. Defaults
                                  to 10.
                                format: int32
                                type: integer
                              timeoutSeconds:
                                description: Number of seconds after which the probe
                                  times out. Defaults to 1.
                                format: int32
                                type: integer
                              failureThreshold:
                                description: Number of consecutive failures after
                                  which the probe is considered failed. Defaults to
                                  3.
                                format: int32
                                type: integer
                            type: object
                        required:
                        - image
                        - socket
                        type: object
                      additionalContainers:
                        description: Additional containers in each control plane pod.
                          Not supported by the local backend.
                        items:
                          description: An additional container.
                          properties:
                            name:
                              description: Name of the container. Must be unique in
                                the pod.
                              maxLength: 63
                              pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                              type: string
                            image:
                              description: Full name of the container image.
                              type: string
                            imagePullPolicy:
                              description: Image pull policy. The default is the same
                                as in Kubernetes.
                              enum:
                              - Always
                              - IfNotPresent
                              - Never
                              type: string
                            command:
                              description: Command to run. Defaults to the image's
                                entrypoint.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            args:
                              description: Arguments to the command. Must not contain
                                secrets.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            workingDir:
                              description: Working directory of the container. Defaults
                                to the image's working directory.
                              type: string
                            env:
                              description: Environment variables of the container.
                              items:
                                description: An environment variable.
                                properties:
                                  name:
                                    description: Name of the environment variable.
                                    type: string
                                  value:
                                    description: Value of the environment variable.
                                      Must not contain secrets.
                                    type: string
                                  valueFrom:
                                    description: Source of the environment variable's
                                      value.
                                    properties:
                                      fieldRef:
                                        description: Reference to a field of the pod.
                                        properties:
                                          fieldPath:
                                            description: Path of the pod's field,
                                              for example metadata.name.
                                            type: string
                                          apiVersion:
                                            description: Must be v1.
                                            enum:
                                            - v1
                                            type: string
                                        type: object
                                      configMapKeyRef:
                                        description: Reference to a key of a ConfigMap.
                                        properties:
                                          name:
                                            description: Name of the ConfigMap or
                                              Secret.
                                            maxLength: 253
                                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                            type: string
                                          key:
                                            description: Key to select.
                                            type: string
                                        required:
                                        - name
                                        - key
                                        type: object
                                      secretKeyRef:
                                        description: Reference to a key of a Secret
                                          of type hcp.io/containers.
                                        properties:
                                          name:
                                            description: Name of the ConfigMap or
                                              Secret.
                                            maxLength: 253
                                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                            type: string
                                          key:
                                            description: Key to select.
                                            type: string
                                        required:
                                        - name
                                        - key
                                        type: object
                                    type: object
                                required:
                                - name
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            envFrom:
                              description: ConfigMaps and Secrets whose entries become
                                environment variables.
                              items:
                                description: A ConfigMap or Secret whose entries become
                                  environment variables.
                                properties:
                                  prefix:
                                    description: Prefix for the name of each environment
                                      variable. Defaults to none.
                                    type: string
                                  configMapRef:
                                    description: ConfigMap to read the variables from.
                                    properties:
                                      name:
                                        description: Name of the ConfigMap.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                    type: object
                                  secretRef:
                                    description: Secret to read the variables from.
                                    properties:
                                      name:
                                        description: Name of the Secret, which must
                                          have type hcp.io/containers.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                    type: object
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            ports:
                              description: Ports on which the container listens.
                              items:
                                description: A port on which the container listens.
                                properties:
                                  containerPort:
                                    description: Port number.
                                    format: int32
                                    maximum: 65535
                                    minimum: 1
                                    type: integer
                                  name:
                                    description: Name of the port. Must be unique
                                      in the pod.
                                    type: string
                                  protocol:
                                    description: Protocol of the port. Defaults to
                                      TCP.
                                    enum:
                                    - TCP
                                    - UDP
                                    - SCTP
                                    type: string
                                required:
                                - containerPort
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            resources:
                              description: Compute resources of the container. Defaults
                                to small requests.
                              properties:
                                requests:
                                  description: Minimum compute resources reserved
                                    for the container. In a TenantControlPlane, unset
                                    values get a default that depends on the container.
                                  properties:
                                    cpu:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: Amount of CPU, for example 250m.
                                      maxLength: 30
                                      maximum: 999999
                                      minimum: 0
                                      pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                      x-kubernetes-int-or-string: true
                                    memory:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: Amount of memory, for example 512Mi.
                                      exclusiveMaximum: true
                                      maxLength: 30
                                      maximum: 1000000000000000000
                                      minimum: 0
                                      pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                      x-kubernetes-int-or-string: true
                                  type: object
                                limits:
                                  description: Maximum compute resources allowed.
                                    For the API server, controller manager, scheduler
                                    and etcd, the memory limit defaults to at least
                                    10 times the memory request. Other limits are
                                    unset by default.
                                  properties:
                                    cpu:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: Amount of CPU, for example 250m.
                                      maxLength: 30
                                      maximum: 999999
                                      minimum: 0
                                      pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                      x-kubernetes-int-or-string: true
                                    memory:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: Amount of memory, for example 512Mi.
                                      exclusiveMaximum: true
                                      maxLength: 30
                                      maximum: 1000000000000000000
                                      minimum: 0
                                      pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                      x-kubernetes-int-or-string: true
                                  type: object
                              type: object
                            volumeMounts:
                              description: Mounts of additionalVolumes in the container.
                              items:
                                description: A mount of a volume in a container.
                                properties:
                                  name:
                                    description: Name of a volume in additionalVolumes.
                                    type: string
                                  mountPath:
                                    description: Absolute path in the container at
                                      which the volume is mounted.
                                    type: string
                                  subPath:
                                    description: Path within the volume to mount.
                                      Defaults to the volume's root.
                                    type: string
                                  readOnly:
                                    description: Whether the volume is mounted read-only.
                                      Defaults to false.
                                    type: boolean
                                required:
                                - name
                                - mountPath
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            securityContext:
                              description: Security settings of the container.
                              properties:
                                runAsUser:
                                  description: UID of the container's process. Must
                                    not be 0. Defaults to the pod's UID.
                                  format: int64
                                  type: integer
                                runAsGroup:
                                  description: GID of the container's process. Defaults
                                    to the pod's GID.
                                  format: int64
                                  type: integer
                                readOnlyRootFilesystem:
                                  description: Whether the root filesystem is read-only.
                                    Defaults to true.
                                  type: boolean
                                capabilities:
                                  description: Linux capabilities of the container.
                                  properties:
                                    add:
                                      description: Capabilities to add. Only NET_BIND_SERVICE
                                        is allowed.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    drop:
                                      description: Must be [ALL].
                                      enum:
                                      - - ALL
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                privileged:
                                  description: Must be false.
                                  enum:
                                  - false
                                  type: boolean
                                allowPrivilegeEscalation:
                                  description: Must be false.
                                  enum:
                                  - false
                                  type: boolean
                                runAsNonRoot:
                                  description: Must be true.
                                  enum:
                                  - true
                                  type: boolean
                                seccompProfile:
                                  description: Seccomp profile of the container.
                                  properties:
                                    type:
                                      description: Must be RuntimeDefault.
                                      enum:
                                      - RuntimeDefault
                                      type: string
                                  type: object
                              type: object
                            restartPolicy:
                              description: Restart policy of an init container. Set
                                it to Always to keep the container running as a sidecar.
                              enum:
                              - Always
                              type: string
                            startupProbe:
                              description: Probe that checks whether the container
                                has started.
                              properties:
                                httpGet:
                                  description: HTTP GET request that must succeed.
                                  properties:
                                    port:
                                      description: Port number to send the request
                                        to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                    path:
                                      description: Path of the request. Defaults to
                                        /.
                                      type: string
                                    scheme:
                                      description: Scheme of the request. Defaults
                                        to HTTP.
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      type: string
                                  required:
                                  - port
                                  type: object
                                tcpSocket:
                                  description: TCP connection that must succeed.
                                  properties:
                                    port:
                                      description: Port number to connect to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                  type: object
                                exec:
                                  description: Command to run in the container.
                                  properties:
                                    command:
                                      description: Command and its arguments. The
                                        probe succeeds if it exits with status 0.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                initialDelaySeconds:
                                  description: Number of seconds before the first
                                    probe. Defaults to 0.
                                  format: int32
                                  type: integer
                                periodSeconds:
                                  description: Number of seconds between probes. Defaults
                                    to 10.
                                  format: int32
                                  type: integer
                                timeoutSeconds:
                                  description: Number of seconds after which the probe
                                    times out. Defaults to 1.
                                  format: int32
                                  type: integer
                                failureThreshold:
                                  description: Number of consecutive failures after
                                    which the probe is considered failed. Defaults
                                    to 3.
                                  format: int32
                                  type: integer
                              type: object
                            readinessProbe:
                              description: Probe that checks whether the container
                                is ready.
                              properties:
                                httpGet:
                                  description: HTTP GET request that must succeed.
                                  properties:
                                    port:
                                      description: Port number to send the request
                                        to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                    path:
                                      description: Path of the request. Defaults to
                                        /.
                                      type: string
                                    scheme:
                                      description: Scheme of the request. Defaults
                                        to HTTP.
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      type: string
                                  required:
                                  - port
                                  type: object
                                tcpSocket:
                                  description: TCP connection that must succeed.
                                  properties:
                                    port:
                                      description: Port number to connect to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                  type: object
                                exec:
                                  description: Command to run in the container.
                                  properties:
                                    command:
                                      description: Command and its arguments. The
                                        probe succeeds if it exits with status 0.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                initialDelaySeconds:
                                  description: Number of seconds before the first
                                    probe. Defaults to 0.
                                  format: int32
                                  type: integer
                                periodSeconds:
                                  description: Number of seconds between probes. Defaults
                                    to 10.
                                  format: int32
                                  type: integer
                                timeoutSeconds:
                                  description: Number of seconds after which the probe
                                    times out. Defaults to 1.
                                  format: int32
                                  type: integer
                                failureThreshold:
                                  description: Number of consecutive failures after
                                    which the probe is considered failed. Defaults
                                    to 3.
                                  format: int32
                                  type: integer
                              type: object
                            livenessProbe:
                              description: Probe that checks whether the container
                                is alive. The container is restarted if it fails.
                              properties:
                                httpGet:
                                  description: HTTP GET request that must succeed.
                                  properties:
                                    port:
                                      description: Port number to send the request
                                        to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                    path:
                                      description: Path of the request. Defaults to
                                        /.
                                      type: string
                                    scheme:
                                      description: Scheme of the request. Defaults
                                        to HTTP.
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      type: string
                                  required:
                                  - port
                                  type: object
                                tcpSocket:
                                  description: TCP connection that must succeed.
                                  properties:
                                    port:
                                      description: Port number to connect to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                  type: object
                                exec:
                                  description: Command to run in the container.
                                  properties:
                                    command:
                                      description: Command and its arguments. The
                                        probe succeeds if it exits with status 0.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                initialDelaySeconds:
                                  description: Number of seconds before the first
                                    probe. Defaults to 0.
                                  format: int32
                                  type: integer
                                periodSeconds:
                                  description: Number of seconds between probes. Defaults
                                    to 10.
                                  format: int32
                                  type: integer
                                timeoutSeconds:
                                  description: Number of seconds after which the probe
                                    times out. Defaults to 1.
                                  format: int32
                                  type: integer
                                failureThreshold:
                                  description: Number of consecutive failures after
                                    which the probe is considered failed. Defaults
                                    to 3.
                                  format: int32
                                  type: integer
                              type: object
                          required:
                          - name
                          - image
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      additionalInitContainers:
                        description: Additional init containers, which start before
                          the control plane components. Not supported by the local
                          backend.
                        items:
                          description: An additional container.
                          properties:
                            name:
                              description: Name of the container. Must be unique in
                                the pod.
                              maxLength: 63
                              pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                              type: string
                            image:
                              description: Full name of the container image.
                              type: string
                            imagePullPolicy:
                              description: Image pull policy. The default is the same
                                as in Kubernetes.
                              enum:
                              - Always
                              - IfNotPresent
                              - Never
                              type: string
                            command:
                              description: Command to run. Defaults to the image's
                                entrypoint.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            args:
                              description: Arguments to the command. Must not contain
                                secrets.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            workingDir:
                              description: Working directory of the container. Defaults
                                to the image's working directory.
                              type: string
                            env:
                              description: Environment variables of the container.
                              items:
                                description: An environment variable.
                                properties:
                                  name:
                                    description: Name of the environment variable.
                                    type: string
                                  value:
                                    description: Value of the environment variable.
                                      Must not contain secrets.
                                    type: string
                                  valueFrom:
                                    description: Source of the environment variable's
                                      value.
                                    properties:
                                      fieldRef:
                                        description: Reference to a field of the pod.
                                        properties:
                                          fieldPath:
                                            description: Path of the pod's field,
                                              for example metadata.name.
                                            type: string
                                          apiVersion:
                                            description: Must be v1.
                                            enum:
                                            - v1
                                            type: string
                                        type: object
                                      configMapKeyRef:
                                        description: Reference to a key of a ConfigMap.
                                        properties:
                                          name:
                                            description: Name of the ConfigMap or
                                              Secret.
                                            maxLength: 253
                                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                            type: string
                                          key:
                                            description: Key to select.
                                            type: string
                                        required:
                                        - name
                                        - key
                                        type: object
                                      secretKeyRef:
                                        description: Reference to a key of a Secret
                                          of type hcp.io/containers.
                                        properties:
                                          name:
                                            description: Name of the ConfigMap or
                                              Secret.
                                            maxLength: 253
                                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                            type: string
                                          key:
                                            description: Key to select.
                                            type: string
                                        required:
                                        - name
                                        - key
                                        type: object
                                    type: object
                                required:
                                - name
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            envFrom:
                              description: ConfigMaps and Secrets whose entries become
                                environment variables.
                              items:
                                description: A ConfigMap or Secret whose entries become
                                  environment variables.
                                properties:
                                  prefix:
                                    description: Prefix for the name of each environment
                                      variable. Defaults to none.
                                    type: string
                                  configMapRef:
                                    description: ConfigMap to read the variables from.
                                    properties:
                                      name:
                                        description: Name of the ConfigMap.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                    type: object
                                  secretRef:
                                    description: Secret to read the variables from.
                                    properties:
                                      name:
                                        description: Name of the Secret, which must
                                          have type hcp.io/containers.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                    type: object
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            ports:
                              description: Ports on which the container listens.
                              items:
                                description: A port on which the container listens.
                                properties:
                                  containerPort:
                                    description: Port number.
                                    format: int32
                                    maximum: 65535
                                    minimum: 1
                                    type: integer
                                  name:
                                    description: Name of the port. Must be unique
                                      in the pod.
                                    type: string
                                  protocol:
                                    description: Protocol of the port. Defaults to
                                      TCP.
                                    enum:
                                    - TCP
                                    - UDP
                                    - SCTP
                                    type: string
                                required:
                                - containerPort
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            resources:
                              description: Compute resources of the container. Defaults
                                to small requests.
                              properties:
                                requests:
                                  description: Minimum compute resources reserved
                                    for the container. In a TenantControlPlane, unset
                                    values get a default that depends on the container.
                                  properties:
                                    cpu:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: Amount of CPU, for example 250m.
                                      maxLength: 30
                                      maximum: 999999
                                      minimum: 0
                                      pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                      x-kubernetes-int-or-string: true
                                    memory:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: Amount of memory, for example 512Mi.
                                      exclusiveMaximum: true
                                      maxLength: 30
                                      maximum: 1000000000000000000
                                      minimum: 0
                                      pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                      x-kubernetes-int-or-string: true
                                  type: object
                                limits:
                                  description: Maximum compute resources allowed.
                                    For the API server, controller manager, scheduler
                                    and etcd, the memory limit defaults to at least
                                    10 times the memory request. Other limits are
                                    unset by default.
                                  properties:
                                    cpu:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: Amount of CPU, for example 250m.
                                      maxLength: 30
                                      maximum: 999999
                                      minimum: 0
                                      pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                      x-kubernetes-int-or-string: true
                                    memory:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: Amount of memory, for example 512Mi.
                                      exclusiveMaximum: true
                                      maxLength: 30
                                      maximum: 1000000000000000000
                                      minimum: 0
                                      pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                      x-kubernetes-int-or-string: true
                                  type: object
                              type: object
                            volumeMounts:
                              description: Mounts of additionalVolumes in the container.
                              items:
                                description: A mount of a volume in a container.
                                properties:
                                  name:
                                    description: Name of a volume in additionalVolumes.
                                    type: string
                                  mountPath:
                                    description: Absolute path in the container at
                                      which the volume is mounted.
                                    type: string
                                  subPath:
                                    description: Path within the volume to mount.
                                      Defaults to the volume's root.
                                    type: string
                                  readOnly:
                                    description: Whether the volume is mounted read-only.
                                      Defaults to false.
                                    type: boolean
                                required:
                                - name
                                - mountPath
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            securityContext:
                              description: Security settings of the container.
                              properties:
                                runAsUser:
                                  description: UID of the container's process. Must
                                    not be 0. Defaults to the pod's UID.
                                  format: int64
                                  type: integer
                                runAsGroup:
                                  description: GID of the container's process. Defaults
                                    to the pod's GID.
                                  format: int64
                                  type: integer
                                readOnlyRootFilesystem:
                                  description: Whether the root filesystem is read-only.
                                    Defaults to true.
                                  type: boolean
                                capabilities:
                                  description: Linux capabilities of the container.
                                  properties:
                                    add:
                                      description: Capabilities to add. Only NET_BIND_SERVICE
                                        is allowed.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    drop:
                                      description: Must be [ALL].
                                      enum:
                                      - - ALL
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                privileged:
                                  description: Must be false.
                                  enum:
                                  - false
                                  type: boolean
                                allowPrivilegeEscalation:
                                  description: Must be false.
                                  enum:
                                  - false
                                  type: boolean
                                runAsNonRoot:
                                  description: Must be true.
                                  enum:
                                  - true
                                  type: boolean
                                seccompProfile:
                                  description: Seccomp profile of the container.
                                  properties:
                                    type:
                                      description: Must be RuntimeDefault.
                                      enum:
                                      - RuntimeDefault
                                      type: string
                                  type: object
                              type: object
                            restartPolicy:
                              description: Restart policy of an init container. Set
                                it to Always to keep the container running as a sidecar.
                              enum:
                              - Always
                              type: string
                            startupProbe:
                              description: Probe that checks whether the container
                                has started.
                              properties:
                                httpGet:
                                  description: HTTP GET request that must succeed.
                                  properties:
                                    port:
                                      description: Port number to send the request
                                        to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                    path:
                                      description: Path of the request. Defaults to
                                        /.
                                      type: string
                                    scheme:
                                      description: Scheme of the request. Defaults
                                        to HTTP.
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      type: string
                                  required:
                                  - port
                                  type: object
                                tcpSocket:
                                  description: TCP connection that must succeed.
                                  properties:
                                    port:
                                      description: Port number to connect to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                  type: object
                                exec:
                                  description: Command to run in the container.
                                  properties:
                                    command:
                                      description: Command and its arguments. The
                                        probe succeeds if it exits with status 0.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                initialDelaySeconds:
                                  description: Number of seconds before the first
                                    probe. Defaults to 0.
                                  format: int32
                                  type: integer
                                periodSeconds:
                                  description: Number of seconds between probes. Defaults
                                    to 10.
                                  format: int32
                                  type: integer
                                timeoutSeconds:
                                  description: Number of seconds after which the probe
                                    times out. Defaults to 1.
                                  format: int32
                                  type: integer
                                failureThreshold:
                                  description: Number of consecutive failures after
                                    which the probe is considered failed. Defaults
                                    to 3.
                                  format: int32
                                  type: integer
                              type: object
                            readinessProbe:
                              description: Probe that checks whether the container
                                is ready.
                              properties:
                                httpGet:
                                  description: HTTP GET request that must succeed.
                                  properties:
                                    port:
                                      description: Port number to send the request
                                        to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                    path:
                                      description: Path of the request. Defaults to
                                        /.
                                      type: string
                                    scheme:
                                      description: Scheme of the request. Defaults
                                        to HTTP.
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      type: string
                                  required:
                                  - port
                                  type: object
                                tcpSocket:
                                  description: TCP connection that must succeed.
                                  properties:
                                    port:
                                      description: Port number to connect to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                  type: object
                                exec:
                                  description: Command to run in the container.
                                  properties:
                                    command:
                                      description: Command and its arguments. The
                                        probe succeeds if it exits with status 0.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                initialDelaySeconds:
                                  description: Number of seconds before the first
                                    probe. Defaults to 0.
                                  format: int32
                                  type: integer
                                periodSeconds:
                                  description: Number of seconds between probes. Defaults
                                    to 10.
                                  format: int32
                                  type: integer
                                timeoutSeconds:
                                  description: Number of seconds after which the probe
                                    times out. Defaults to 1.
                                  format: int32
                                  type: integer
                                failureThreshold:
                                  description: Number of consecutive failures after
                                    which the probe is considered failed. Defaults
                                    to 3.
                                  format: int32
                                  type: integer
                              type: object
                            livenessProbe:
                              description: Probe that checks whether the container
                                is alive. The container is restarted if it fails.
                              properties:
                                httpGet:
                                  description: HTTP GET request that must succeed.
                                  properties:
                                    port:
                                      description: Port number to send the request
                                        to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                    path:
                                      description: Path of the request. Defaults to
                                        /.
                                      type: string
                                    scheme:
                                      description: Scheme of the request. Defaults
                                        to HTTP.
                                      enum:
                                      - HTTP
                                      - HTTPS
                                      type: string
                                  required:
                                  - port
                                  type: object
                                tcpSocket:
                                  description: TCP connection that must succeed.
                                  properties:
                                    port:
                                      description: Port number to connect to.
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                  type: object
                                exec:
                                  description: Command to run in the container.
                                  properties:
                                    command:
                                      description: Command and its arguments. The
                                        probe succeeds if it exits with status 0.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                initialDelaySeconds:
                                  description: Number of seconds before the first
                                    probe. Defaults to 0.
                                  format: int32
                                  type: integer
                                periodSeconds:
                                  description: Number of seconds between probes. Defaults
                                    to 10.
                                  format: int32
                                  type: integer
                                timeoutSeconds:
                                  description: Number of seconds after which the probe
                                    times out. Defaults to 1.
                                  format: int32
                                  type: integer
                                failureThreshold:
                                  description: Number of consecutive failures after
                                    which the probe is considered failed. Defaults
                                    to 3.
                                  format: int32
                                  type: integer
                              type: object
                          required:
                          - name
                          - image
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      additionalVolumes:
                        description: Additional volumes in each control plane pod.
                          Not supported by the local backend.
                        items:
                          description: An additional volume, with exactly one source.
                          properties:
                            name:
                              description: Name of the volume, which volumeMounts
                                refer to.
                              maxLength: 63
                              pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                              type: string
                            configMap:
                              description: ConfigMap that populates the volume.
                              properties:
                                name:
                                  description: Name of the ConfigMap.
                                  maxLength: 253
                                  pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                  type: string
                                items:
                                  description: Keys to project as files. By default,
                                    each key becomes a file with the same name.
                                  items:
                                    description: A mapping from a key to a file in
                                      the volume.
                                    properties:
                                      key:
                                        description: Key to project.
                                        type: string
                                      path:
                                        description: Path of the file, relative to
                                          the volume.
                                        type: string
                                    required:
                                    - key
                                    - path
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                defaultMode:
                                  description: Mode bits of the files, from 0 to 511
                                    in decimal. Defaults to 420 (octal 0644).
                                  format: int32
                                  maximum: 511
                                  minimum: 0
                                  type: integer
                                optional:
                                  description: Whether the pods may start if the ConfigMap
                                    does not exist. Defaults to false.
                                  type: boolean
                              required:
                              - name
                              type: object
                            secret:
                              description: Secret that populates the volume.
                              properties:
                                secretName:
                                  description: Name of the Secret, which must have
                                    type hcp.io/containers.
                                  maxLength: 253
                                  pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                  type: string
                                items:
                                  description: Keys to project as files. By default,
                                    each key becomes a file with the same name.
                                  items:
                                    description: A mapping from a key to a file in
                                      the volume.
                                    properties:
                                      key:
                                        description: Key to project.
                                        type: string
                                      path:
                                        description: Path of the file, relative to
                                          the volume.
                                        type: string
                                    required:
                                    - key
                                    - path
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                defaultMode:
                                  description: Mode bits of the files, from 0 to 511
                                    in decimal. Defaults to 420 (octal 0644).
                                  format: int32
                                  maximum: 511
                                  minimum: 0
                                  type: integer
                                optional:
                                  description: Must be false.
                                  enum:
                                  - false
                                  type: boolean
                              required:
                              - secretName
                              type: object
                            emptyDir:
                              description: Temporary directory that shares the pod's
                                lifetime.
                              properties:
                                medium:
                                  description: Storage medium of the directory. Set
                                    it to Memory for a tmpfs. Defaults to the node's
                                    disk.
                                  enum:
                                  - Memory
                                  type: string
                                sizeLimit:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Maximum size of the directory. Defaults
                                    to no limit.
                                  exclusiveMaximum: true
                                  maxLength: 30
                                  maximum: 1000000000000000000
                                  minimum: 0
                                  pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                  x-kubernetes-int-or-string: true
                              type: object
                          required:
                          - name
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      deploymentLabels:
                        additionalProperties:
                          type: string
                        description: Additional labels of the Deployment, not of its
                          pods. Not supported by the local backend.
                        type: object
                      deploymentAnnotations:
                        additionalProperties:
                          type: string
                        description: Additional annotations of the Deployment, not
                          of its pods. Not supported by the local backend.
                        type: object
                      pods:
                        description: Scheduling settings and metadata of the pods.
                          By default, the pods are spread across nodes.
                        properties:
                          nodeSelector:
                            additionalProperties:
                              type: string
                            description: Labels that a node must have to run the pods.
                            type: object
                          tolerations:
                            description: Tolerations of the pods.
                            items:
                              description: A toleration for matching node taints.
                              properties:
                                key:
                                  description: Taint key to match. If unset, all keys
                                    match, and the operator must be Exists.
                                  type: string
                                operator:
                                  description: Operator that relates the key to the
                                    value. Defaults to Equal.
                                  enum:
                                  - Equal
                                  - Exists
                                  type: string
                                value:
                                  description: Taint value to match. Not allowed with
                                    operator Exists.
                                  type: string
                                effect:
                                  description: Taint effect to match. Defaults to
                                    all effects.
                                  enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                                  type: string
                                tolerationSeconds:
                                  description: Number of seconds for which the taint
                                    is tolerated. Defaults to forever. Allowed only
                                    with effect NoExecute.
                                  format: int64
                                  type: integer
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          affinity:
                            description: Node affinity, pod affinity and pod anti-affinity
                              rules of the pods.
                            properties:
                              nodeAffinity:
                                description: Node affinity scheduling rules.
                                properties:
                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    description: Requirements that a node must meet
                                      for the pod to be scheduled on it.
                                    properties:
                                      nodeSelectorTerms:
                                        description: Node selector terms. A node must
                                          match at least one.
                                        items:
                                          description: A node selector term, which
                                            matches nodes that meet all of its requirements.
                                          properties:
                                            matchExpressions:
                                              description: Requirements on the node's
                                                labels.
                                              items:
                                                description: A selector requirement.
                                                properties:
                                                  key:
                                                    description: Label key that the
                                                      requirement applies to.
                                                    type: string
                                                  operator:
                                                    description: Operator that relates
                                                      the key to the values.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: Values to compare
                                                      with. Must be empty if the operator
                                                      is Exists or DoesNotExist.
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            matchFields:
                                              description: Requirements on the node's
                                                fields. Only metadata.name is supported.
                                              items:
                                                description: A selector requirement.
                                                properties:
                                                  key:
                                                    description: Label key that the
                                                      requirement applies to.
                                                    type: string
                                                  operator:
                                                    description: Operator that relates
                                                      the key to the values.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: Values to compare
                                                      with. Must be empty if the operator
                                                      is Exists or DoesNotExist.
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    type: object
                                  preferredDuringSchedulingIgnoredDuringExecution:
                                    description: Weighted node selector terms. The
                                      scheduler prefers nodes that match them.
                                    items:
                                      description: A weighted preference for nodes.
                                      properties:
                                        weight:
                                          description: Weight of the term, from 1
                                            to 100.
                                          format: int32
                                          maximum: 100
                                          minimum: 1
                                          type: integer
                                        preference:
                                          description: Node selector term that the
                                            weight applies to.
                                          properties:
                                            matchExpressions:
                                              description: Requirements on the node's
                                                labels.
                                              items:
                                                description: A selector requirement.
                                                properties:
                                                  key:
                                                    description: Label key that the
                                                      requirement applies to.
                                                    type: string
                                                  operator:
                                                    description: Operator that relates
                                                      the key to the values.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: Values to compare
                                                      with. Must be empty if the operator
                                                      is Exists or DoesNotExist.
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            matchFields:
                                              description: Requirements on the node's
                                                fields. Only metadata.name is supported.
                                              items:
                                                description: A selector requirement.
                                                properties:
                                                  key:
                                                    description: Label key that the
                                                      requirement applies to.
                                                    type: string
                                                  operator:
                                                    description: Operator that relates
                                                      the key to the values.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: Values to compare
                                                      with. Must be empty if the operator
                                                      is Exists or DoesNotExist.
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                      required:
                                      - weight
                                      - preference
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              podAffinity:
                                description: Pod affinity scheduling rules, for co-locating
                                  the pods with other pods.
                                properties:
                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    description: Terms that must all be satisfied
                                      for the pod to be scheduled.
                                    items:
                                      description: A pod affinity term, which matches
                                        the topology domains in which the selected
                                        pods run.
                                      properties:
                                        topologyKey:
                                          description: Key of the node label whose
                                            values define the topology domains.
                                          type: string
                                        labelSelector:
                                          description: Label selector for the pods
                                            that the term refers to. If unset, no
                                            pods match.
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels that must have exactly
                                                these values.
                                              type: object
                                            matchExpressions:
                                              description: Label selector requirements,
                                                all of which must be met.
                                              items:
                                                description: A selector requirement.
                                                properties:
                                                  key:
                                                    description: Label key that the
                                                      requirement applies to.
                                                    type: string
                                                  operator:
                                                    description: Operator that relates
                                                      the key to the values.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: Values to compare
                                                      with. Must be empty if the operator
                                                      is Exists or DoesNotExist.
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        namespaces:
                                          description: Namespaces of the selected
                                            pods. If both this and namespaceSelector
                                            are unset, the tenant's namespace is used.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        namespaceSelector:
                                          description: Label selector for additional
                                            namespaces of the selected pods.
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels that must have exactly
                                                these values.
                                              type: object
                                            matchExpressions:
                                              description: Label selector requirements,
                                                all of which must be met.
                                              items:
                                                description: A selector requirement.
                                                properties:
                                                  key:
                                                    description: Label key that the
                                                      requirement applies to.
                                                    type: string
                                                  operator:
                                                    description: Operator that relates
                                                      the key to the values.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: Values to compare
                                                      with. Must be empty if the operator
                                                      is Exists or DoesNotExist.
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        matchLabelKeys:
                                          description: Keys of labels that must have
                                            the same value on the selected pods as
                                            on the pod being scheduled.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        mismatchLabelKeys:
                                          description: Keys of labels that must have
                                            a different value on the selected pods
                                            than on the pod being scheduled.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      required:
                                      - topologyKey
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  preferredDuringSchedulingIgnoredDuringExecution:
                                    description: Weighted terms that the scheduler
                                      tries to satisfy.
                                    items:
                                      description: A weighted pod affinity or anti-affinity
                                        term.
                                      properties:
                                        weight:
                                          description: Weight of the term, from 1
                                            to 100.
                                          format: int32
                                          maximum: 100
                                          minimum: 1
                                          type: integer
                                        podAffinityTerm:
                                          description: Pod affinity term that the
                                            weight applies to.
                                          properties:
                                            topologyKey:
                                              description: Key of the node label whose
                                                values define the topology domains.
                                              type: string
                                            labelSelector:
                                              description: Label selector for the
                                                pods that the term refers to. If unset,
                                                no pods match.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels that must have
                                                    exactly these values.
                                                  type: object
                                                matchExpressions:
                                                  description: Label selector requirements,
                                                    all of which must be met.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            namespaces:
                                              description: Namespaces of the selected
                                                pods. If both this and namespaceSelector
                                                are unset, the tenant's namespace
                                                is used.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            namespaceSelector:
                                              description: Label selector for additional
                                                namespaces of the selected pods.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels that must have
                                                    exactly these values.
                                                  type: object
                                                matchExpressions:
                                                  description: Label selector requirements,
                                                    all of which must be met.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            matchLabelKeys:
                                              description: Keys of labels that must
                                                have the same value on the selected
                                                pods as on the pod being scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            mismatchLabelKeys:
                                              description: Keys of labels that must
                                                have a different value on the selected
                                                pods than on the pod being scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                          - topologyKey
                                          type: object
                                      required:
                                      - weight
                                      - podAffinityTerm
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              podAntiAffinity:
                                description: Pod anti-affinity scheduling rules, for
                                  separating the pods from other pods.
                                properties:
                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    description: Terms that must all be satisfied
                                      for the pod to be scheduled.
                                    items:
                                      description: A pod affinity term, which matches
                                        the topology domains in which the selected
                                        pods run.
                                      properties:
                                        topologyKey:
                                          description: Key of the node label whose
                                            values define the topology domains.
                                          type: string
                                        labelSelector:
                                          description: Label selector for the pods
                                            that the term refers to. If unset, no
                                            pods match.
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels that must have exactly
                                                these values.
                                              type: object
                                            matchExpressions:
                                              description: Label selector requirements,
                                                all of which must be met.
                                              items:
                                                description: A selector requirement.
                                                properties:
                                                  key:
                                                    description: Label key that the
                                                      requirement applies to.
                                                    type: string
                                                  operator:
                                                    description: Operator that relates
                                                      the key to the values.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: Values to compare
                                                      with. Must be empty if the operator
                                                      is Exists or DoesNotExist.
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        namespaces:
                                          description: Namespaces of the selected
                                            pods. If both this and namespaceSelector
                                            are unset, the tenant's namespace is used.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        namespaceSelector:
                                          description: Label selector for additional
                                            namespaces of the selected pods.
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels that must have exactly
                                                these values.
                                              type: object
                                            matchExpressions:
                                              description: Label selector requirements,
                                                all of which must be met.
                                              items:
                                                description: A selector requirement.
                                                properties:
                                                  key:
                                                    description: Label key that the
                                                      requirement applies to.
                                                    type: string
                                                  operator:
                                                    description: Operator that relates
                                                      the key to the values.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: Values to compare
                                                      with. Must be empty if the operator
                                                      is Exists or DoesNotExist.
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        matchLabelKeys:
                                          description: Keys of labels that must have
                                            the same value on the selected pods as
                                            on the pod being scheduled.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        mismatchLabelKeys:
                                          description: Keys of labels that must have
                                            a different value on the selected pods
                                            than on the pod being scheduled.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      required:
                                      - topologyKey
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  preferredDuringSchedulingIgnoredDuringExecution:
                                    description: Weighted terms that the scheduler
                                      tries to satisfy.
                                    items:
                                      description: A weighted pod affinity or anti-affinity
                                        term.
                                      properties:
                                        weight:
                                          description: Weight of the term, from 1
                                            to 100.
                                          format: int32
                                          maximum: 100
                                          minimum: 1
                                          type: integer
                                        podAffinityTerm:
                                          description: Pod affinity term that the
                                            weight applies to.
                                          properties:
                                            topologyKey:
                                              description: Key of the node label whose
                                                values define the topology domains.
                                              type: string
                                            labelSelector:
                                              description: Label selector for the
                                                pods that the term refers to. If unset,
                                                no pods match.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels that must have
                                                    exactly these values.
                                                  type: object
                                                matchExpressions:
                                                  description: Label selector requirements,
                                                    all of which must be met.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            namespaces:
                                              description: Namespaces of the selected
                                                pods. If both this and namespaceSelector
                                                are unset, the tenant's namespace
                                                is used.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            namespaceSelector:
                                              description: Label selector for additional
                                                namespaces of the selected pods.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels that must have
                                                    exactly these values.
                                                  type: object
                                                matchExpressions:
                                                  description: Label selector requirements,
                                                    all of which must be met.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            matchLabelKeys:
                                              description: Keys of labels that must
                                                have the same value on the selected
                                                pods as on the pod being scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            mismatchLabelKeys:
                                              description: Keys of labels that must
                                                have a different value on the selected
                                                pods than on the pod being scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                          - topologyKey
                                          type: object
                                      required:
                                      - weight
                                      - podAffinityTerm
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                            type: object
                          topologySpreadConstraints:
                            description: Topology spread constraints of the pods.
                              Each replaces the default constraint with the same topologyKey.
                            items:
                              description: A constraint on how pods are spread across
                                topology domains.
                              properties:
                                maxSkew:
                                  description: Maximum difference in the number of
                                    matching pods between topology domains, at least
                                    1.
                                  format: int32
                                  minimum: 1
                                  type: integer
                                topologyKey:
                                  description: Key of the node label whose values
                                    define the topology domains.
                                  type: string
                                whenUnsatisfiable:
                                  description: Action to take if a pod cannot satisfy
                                    the constraint.
                                  enum:
                                  - DoNotSchedule
                                  - ScheduleAnyway
                                  type: string
                                labelSelector:
                                  description: Label selector for the pods to count.
                                    Defaults to the pods that this constraint is set
                                    on.
                                  properties:
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: Labels that must have exactly these
                                        values.
                                      type: object
                                    matchExpressions:
                                      description: Label selector requirements, all
                                        of which must be met.
                                      items:
                                        description: A selector requirement.
                                        properties:
                                          key:
                                            description: Label key that the requirement
                                              applies to.
                                            type: string
                                          operator:
                                            description: Operator that relates the
                                              key to the values.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: Values to compare with. Must
                                              be empty if the operator is Exists or
                                              DoesNotExist.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                minDomains:
                                  description: Minimum number of eligible topology
                                    domains. Allowed only with DoNotSchedule.
                                  format: int32
                                  minimum: 1
                                  type: integer
                                matchLabelKeys:
                                  description: Keys of labels that must have the same
                                    value on the counted pods as on the pod being
                                    scheduled.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                nodeAffinityPolicy:
                                  description: Whether the pod's node selector and
                                    node affinity are honored when calculating the
                                    skew. Defaults to Honor.
                                  enum:
                                  - Honor
                                  - Ignore
                                  type: string
                                nodeTaintsPolicy:
                                  description: Whether node taints are honored when
                                    calculating the skew. Defaults to Ignore.
                                  enum:
                                  - Honor
                                  - Ignore
                                  type: string
                              required:
                              - maxSkew
                              - topologyKey
                              - whenUnsatisfiable
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          priorityClassName:
                            description: Name of the PriorityClass of the pods.
                            type: string
                          runtimeClassName:
                            description: Name of the RuntimeClass of the pods.
                            type: string
                          labels:
                            additionalProperties:
                              type: string
                            description: Additional labels of the pods.
                            type: object
                          annotations:
                            additionalProperties:
                              type: string
                            description: Additional annotations of the pods.
                            type: object
                          userIds:
                            description: Source of the pods' user and group IDs. Defaults
                              at creation to FromNamespace on OpenShift, and to Fixed
                              elsewhere.
                            enum:
                            - Fixed
                            - FromNamespace
                            type: string
                        type: object
                      registrySettings:
                        description: Registry and pull settings for the component
                          images.
                        properties:
                          registry:
                            description: Image registry, optionally with a path prefix.
                              Defaults to registry.k8s.io.
                            type: string
                          imagePullPolicy:
                            description: Image pull policy. Defaults to IfNotPresent.
                            enum:
                            - Always
                            - IfNotPresent
                            - Never
                            type: string
                          images:
                            additionalProperties:
                              description: An override of an image's repository or
                                tag.
                              properties:
                                repository:
                                  description: Full image name without a tag, for
                                    example registry.example.com/k8s/apiserver. Defaults
                                    to the standard name in the configured registry.
                                  type: string
                                tagSuffix:
                                  description: Suffix appended to the version in the
                                    tag, for example -fips. Defaults to none.
                                  type: string
                                tag:
                                  description: Complete image tag. Allowed only for
                                    images whose version hcp does not depend on, such
                                    as CoreDNS.
                                  type: string
                              type: object
                            description: Image overrides, keyed by the standard image
                              name without registry and tag, such as kube-apiserver
                              or coredns/coredns.
                            type: object
                          imageDigests:
                            additionalProperties:
                              maxLength: 71
                              pattern: '^(?:sha256:[0-9a-f]{64})$'
                              type: string
                            description: Digests (sha256:...) to pin images to, keyed
                              by image name and tag, such as kube-apiserver:v1.36.3.
                            type: object
                          imagePullSecrets:
                            description: Names of the Secrets used to pull images.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      startupTimeout:
                        description: Time that a component may take to start before
                          it is restarted. Defaults to 5m.
                        maxLength: 100
                        pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                        type: string
                        x-kubernetes-validations:
                        - rule: duration(self) >= duration('1m') && duration(self)
                            <= duration('1h')
                          message: use a duration from 1m to 1h
                        - rule: duration(self).getMilliseconds() % 1000 == 0
                          message: use whole seconds
                    type: object
                  kubernetes:
                    description: Kubernetes version and configuration of the tenant
                      cluster.
                    properties:
                      featureGates:
                        additionalProperties:
                          type: boolean
                        description: Feature gates of all components, by name.
                        type: object
                      admissionPlugins:
                        description: Changes to the API server's default admission
                          plugins.
                        properties:
                          enabled:
                            description: Admission plugins to enable, for example
                              AlwaysPullImages.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: set
                          disabled:
                            description: Default admission plugins to disable.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: set
                        type: object
                      kubelet:
                        description: Kubelet configuration, and settings for connections
                          from the API servers to kubelets.
                        properties:
                          cgroupDriver:
                            description: Cgroup driver of the kubelets. Defaults to
                              systemd.
                            enum:
                            - systemd
                            - cgroupfs
                            type: string
                          preferredAddressTypes:
                            description: Node address types that the API servers use
                              to reach kubelets, in order of preference. Defaults
                              to InternalIP, ExternalIP, Hostname.
                            items:
                              enum:
                              - InternalIP
                              - ExternalIP
                              - Hostname
                              - InternalDNS
                              - ExternalDNS
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                          configuration:
                            description: Additional KubeletConfiguration fields, merged
                              into kubeadm's defaults. Fields that hcp sets are rejected.
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        type: object
                      authentication:
                        description: Authentication settings of the API server.
                        properties:
                          jwt:
                            description: JWT authenticators for external issuers,
                              whose tokens are accepted in addition to the tenant's
                              own.
                            items:
                              description: A JWT authenticator.
                              properties:
                                issuer:
                                  description: OIDC provider that issues the tokens.
                                  properties:
                                    url:
                                      description: Issuer URL, which must match the
                                        iss claim. Must use https, and have no query
                                        or fragment.
                                      maxLength: 2048
                                      pattern: '^(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)$'
                                      type: string
                                    discoveryURL:
                                      description: URL of the discovery document,
                                        if it is not served under the issuer URL.
                                      maxLength: 2048
                                      pattern: '^(?:(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)?)$'
                                      type: string
                                    audiences:
                                      description: Accepted audiences. The aud claim
                                        must match at least one of them.
                                      items:
                                        minLength: 1
                                        type: string
                                      minItems: 1
                                      type: array
                                      x-kubernetes-list-type: set
                                    certificateAuthority:
                                      description: PEM-encoded CA certificates that
                                        verify the issuer's TLS certificate.
                                      type: string
                                  required:
                                  - url
                                  - audiences
                                  type: object
                                  x-kubernetes-validations:
                                  - rule: '!has(self.discoveryURL) || self.discoveryURL
                                      != self.url'
                                    message: 'remove discoveryURL: it must differ
                                      from url, which is used by default'
                                claimMappings:
                                  description: Mappings from token claims to user
                                    attributes.
                                  properties:
                                    username:
                                      description: 'Mapping for the user name. Defaults
                                        to the sub claim, prefixed with the issuer
                                        URL and #.'
                                      properties:
                                        claim:
                                          description: Name of the JWT claim to use,
                                            for example email.
                                          type: string
                                        prefix:
                                          description: Prefix for the claim's value.
                                            Required if claim is set; may be empty.
                                          type: string
                                        expression:
                                          description: CEL expression that produces
                                            the value, for example 'oidc:' + claims.email.
                                          type: string
                                      type: object
                                      x-kubernetes-validations:
                                      - rule: '(has(self.claim) && self.claim != '''')
                                          != (has(self.expression) && self.expression
                                          != '''')'
                                        message: set claim or expression, and not
                                          both
                                      - rule: '(has(self.claim) && self.claim != '''')
                                          == has(self.prefix)'
                                        message: set prefix if claim is set (an empty
                                          string means no prefix), and omit it if
                                          expression is set
                                    groups:
                                      description: Mapping for the user's groups.
                                        Defaults to no groups.
                                      properties:
                                        claim:
                                          description: Name of the JWT claim to use,
                                            for example email.
                                          type: string
                                        prefix:
                                          description: Prefix for the claim's value.
                                            Required if claim is set; may be empty.
                                          type: string
                                        expression:
                                          description: CEL expression that produces
                                            the value, for example 'oidc:' + claims.email.
                                          type: string
                                      type: object
                                      x-kubernetes-validations:
                                      - rule: '(has(self.claim) && self.claim != '''')
                                          != (has(self.expression) && self.expression
                                          != '''')'
                                        message: set claim or expression, and not
                                          both
                                      - rule: '(has(self.claim) && self.claim != '''')
                                          == has(self.prefix)'
                                        message: set prefix if claim is set (an empty
                                          string means no prefix), and omit it if
                                          expression is set
                                    uid:
                                      description: Mapping for the user's UID. Defaults
                                        to no UID.
                                      properties:
                                        claim:
                                          description: Name of the JWT claim to use,
                                            for example sub.
                                          type: string
                                        expression:
                                          description: CEL expression that produces
                                            the value, for example claims.sub.
                                          type: string
                                      type: object
                                      x-kubernetes-validations:
                                      - rule: '(has(self.claim) && self.claim != '''')
                                          != (has(self.expression) && self.expression
                                          != '''')'
                                        message: set claim or expression, and not
                                          both
                                    extra:
                                      description: Mappings for extra user attributes.
                                        Defaults to none.
                                      items:
                                        description: An extra user attribute.
                                        properties:
                                          key:
                                            description: Key of the attribute, in
                                              lower case and prefixed with a domain,
                                              for example example.com/tenant.
                                            type: string
                                          valueExpression:
                                            description: CEL expression that produces
                                              the attribute's values, for example
                                              claims.tenant.
                                            type: string
                                        required:
                                        - key
                                        - valueExpression
                                        type: object
                                      maxItems: 32
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                claimValidationRules:
                                  description: Rules that the claims of every token
                                    must satisfy.
                                  items:
                                    description: 'A claim validation rule: either
                                      a claim with its required value, or an expression.'
                                    properties:
                                      claim:
                                        description: Name of the required claim.
                                        type: string
                                      requiredValue:
                                        description: Value that the claim must have.
                                        type: string
                                      expression:
                                        description: CEL expression that must evaluate
                                          to true.
                                        type: string
                                      message:
                                        description: Message that the API server logs
                                          if the expression is false.
                                        type: string
                                    type: object
                                    x-kubernetes-validations:
                                    - rule: '(has(self.claim) && self.claim != '''')
                                        != (has(self.expression) && self.expression
                                        != '''')'
                                      message: set claim or expression, and not both
                                    - rule: '(has(self.claim) && self.claim != '''')
                                        == has(self.requiredValue)'
                                      message: set requiredValue if claim is set,
                                        and omit it if expression is set
                                    - rule: '!(has(self.claim) && self.claim != '''')
                                        || !(has(self.message) && self.message !=
                                        '''')'
                                      message: 'remove message: it is allowed only
                                        with expression'
                                  type: array
                                  x-kubernetes-list-type: atomic
                                userValidationRules:
                                  description: Rules that every authenticated user
                                    must satisfy.
                                  items:
                                    description: A user validation rule.
                                    properties:
                                      expression:
                                        description: CEL expression that must evaluate
                                          to true.
                                        minLength: 1
                                        type: string
                                      message:
                                        description: Message that the API server logs
                                          if the expression is false.
                                        type: string
                                    required:
                                    - expression
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                              required:
                              - issuer
                              type: object
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                          anonymousAccess:
                            description: Paths on which anonymous requests are accepted;
                              RBAC still applies. Defaults to Everywhere.
                            enum:
                            - Everywhere
                            - HealthAndJoining
                            type: string
                        type: object
                      authorization:
                        description: Authorization settings of the API server.
                        properties:
                          webhooks:
                            description: Webhooks that authorize requests beside Node
                              and RBAC, in the order of their calls.
                            items:
                              description: An authorization webhook.
                              properties:
                                name:
                                  description: Name of the webhook in the API server's
                                    metrics. Must be unique, and neither node nor
                                    rbac.
                                  maxLength: 253
                                  pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                  type: string
                                secretName:
                                  description: Name of a Secret of type hcp.io/authorization
                                    with the key kubeconfig. Set either this or kubeconfigFile.
                                  maxLength: 253
                                  pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                  type: string
                                kubeconfigFile:
                                  description: Absolute path of the webhook's kubeconfig
                                    in a volume that the API server mounts.
                                  type: string
                                position:
                                  description: Whether the webhook is called before
                                    RBAC, where it can deny requests, or after it.
                                    Defaults to AfterRBAC.
                                  enum:
                                  - AfterRBAC
                                  - BeforeRBAC
                                  type: string
                                failurePolicy:
                                  description: 'Decision if the webhook fails or does
                                    not answer. Defaults to NoOpinion: the next authorizer
                                    decides.'
                                  enum:
                                  - NoOpinion
                                  - Deny
                                  type: string
                                timeout:
                                  description: Time limit of a call. Defaults to 3s.
                                  maxLength: 100
                                  pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                  type: string
                                  x-kubernetes-validations:
                                  - rule: duration(self) >= duration('1ms') && duration(self)
                                      <= duration('30s')
                                    message: use a duration from 1ms to 30s
                                authorizedTTL:
                                  description: How long an answer that allows a request
                                    is cached. Defaults to 5m; 0s disables the cache.
                                  maxLength: 100
                                  pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                  type: string
                                  x-kubernetes-validations:
                                  - rule: duration(self) >= duration('0s') && duration(self)
                                      <= duration('24h')
                                    message: use a duration from 0s to 24h
                                unauthorizedTTL:
                                  description: How long any other answer is cached.
                                    Defaults to 30s; 0s disables the cache.
                                  maxLength: 100
                                  pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                  type: string
                                  x-kubernetes-validations:
                                  - rule: duration(self) >= duration('0s') && duration(self)
                                      <= duration('24h')
                                    message: use a duration from 0s to 24h
                                subjectAccessReviewVersion:
                                  description: API version of the SubjectAccessReview
                                    that is sent. Defaults to v1.
                                  enum:
                                  - v1
                                  - v1beta1
                                  type: string
                                matchConditions:
                                  description: CEL expressions over the variable request.
                                    The webhook is called only if all are true.
                                  items:
                                    type: string
                                  maxItems: 63
                                  type: array
                                  x-kubernetes-list-type: atomic
                              required:
                              - name
                              type: object
                            maxItems: 8
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      serviceAccountIssuer:
                        description: Issuer of ServiceAccount tokens, as an https
                          URL. Defaults to https://kubernetes.default.svc. followed
                          by the cluster domain.
                        maxLength: 2048
                        pattern: '^(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)$'
                        type: string
                      acceptedServiceAccountIssuers:
                        description: Additional issuers whose ServiceAccount tokens
                          are accepted. When serviceAccountIssuer changes, hcp adds
                          the previous issuer.
                        items:
                          maxLength: 2048
                          pattern: '^(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)$'
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      auditPolicy:
                        description: Audit policy of the API server. If unset, audit
                          logging is disabled.
                        properties:
                          omitStages:
                            description: Stages that are not logged.
                            items:
                              enum:
                              - RequestReceived
                              - ResponseStarted
                              - ResponseComplete
                              - Panic
                              type: string
                            type: array
                            x-kubernetes-list-type: set
                          omitManagedFields:
                            description: Whether to omit the managed fields of objects
                              from the audit log.
                            type: boolean
                          rules:
                            description: Audit rules. The first rule that matches
                              a request applies.
                            items:
                              description: An audit rule. An unset field matches all
                                requests.
                              properties:
                                level:
                                  description: Audit level at which matching requests
                                    are logged.
                                  enum:
                                  - None
                                  - Metadata
                                  - Request
                                  - RequestResponse
                                  type: string
                                users:
                                  description: Users to match.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: set
                                userGroups:
                                  description: User groups to match. A user matches
                                    if it is a member of any of them.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: set
                                verbs:
                                  description: Verbs to match, for example create.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: set
                                resources:
                                  description: Resources to match. Cannot be combined
                                    with nonResourceURLs.
                                  items:
                                    description: Resources of one API group.
                                    properties:
                                      group:
                                        description: Name of the API group. Defaults
                                          to the core group.
                                        maxLength: 253
                                        pattern: '^(?:|\*|[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                      resources:
                                        description: Resources to match, for example
                                          pods, pods/log or pods/*. Defaults to all
                                          resources of the group.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: set
                                      resourceNames:
                                        description: Names of the objects to match.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: set
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaces:
                                  description: Namespaces to match. The empty string
                                    matches cluster-scoped resources.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: set
                                nonResourceURLs:
                                  description: Non-resource URL paths to match, for
                                    example /healthz*.
                                  items:
                                    pattern: '^(?:\*|/[^*]*\*?)$'
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: set
                                omitStages:
                                  description: Stages that are not logged, in addition
                                    to the policy's omitStages.
                                  items:
                                    enum:
                                    - RequestReceived
                                    - ResponseStarted
                                    - ResponseComplete
                                    - Panic
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: set
                                omitManagedFields:
                                  description: Whether to omit managed fields from
                                    the audit log. Defaults to the policy's omitManagedFields.
                                  type: boolean
                              required:
                              - level
                              type: object
                              x-kubernetes-validations:
                              - rule: '!has(self.nonResourceURLs) || self.nonResourceURLs.size()
                                  == 0 || ((!has(self.resources) || self.resources.size()
                                  == 0) && (!has(self.namespaces) || self.namespaces.size()
                                  == 0))'
                                message: 'move nonResourceURLs to a separate rule:
                                  it cannot be combined with resources or namespaces'
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      encryptionAtRest:
                        description: Encryption of resources in the datastore. If
                          unset, nothing is encrypted.
                        properties:
                          provider:
                            description: Encryption provider. Defaults to secretbox.
                            enum:
                            - secretbox
                            - aesgcm
                            - aescbc
                            type: string
                          kms:
                            description: Whether to encrypt with controlPlane.kmsPlugin
                              instead of the provider.
                            type: boolean
                          resources:
                            description: Resources to encrypt, for example configmaps
                              or widgets.example.com. Defaults to secrets.
                            items:
                              pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\..*)?|\*\..*)$'
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-list-type: set
                        type: object
                    type: object
                  networkProfile:
                    description: 'Network settings: the API server''s endpoint, the
                      tenant cluster''s CIDRs, and the control plane''s egress.'
                    properties:
                      exposure:
                        description: Type of the API server's Service.
                        enum:
                        - LoadBalancer
                        - NodePort
                        - ClusterIP
                        type: string
                      loadBalancerClass:
                        description: Load balancer class of the Service. Allowed only
                          with exposure LoadBalancer.
                        maxLength: 317
                        pattern: '^(?:(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)$'
                        type: string
                      loadBalancerSourceRanges:
                        description: Client CIDRs from which the load balancer accepts
                          connections. Defaults to all clients. Allowed only with
                          exposure LoadBalancer.
                        items:
                          maxLength: 43
                          type: string
                          x-kubernetes-validations:
                          - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                            message: use a CIDR with no host bits set, for example
                              10.96.0.0/12
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      externalTrafficPolicy:
                        description: External traffic policy of the API server's Service.
                          Defaults to Cluster. Allowed only with exposure LoadBalancer.
                        enum:
                        - Cluster
                        - Local
                        type: string
                      ipFamilies:
                        description: IP families of the Services of the API server
                          and Konnectivity. Two require a dual-stack under cluster.
                          The first cannot be changed. Defaults to the under cluster's
                          primary family.
                        items:
                          enum:
                          - IPv4
                          - IPv6
                          type: string
                        maxItems: 2
                        type: array
                        x-kubernetes-list-type: atomic
                      serviceLabels:
                        additionalProperties:
                          type: string
                        description: Additional labels of the API server's Service.
                        type: object
                      serviceAnnotations:
                        additionalProperties:
                          type: string
                        description: Additional annotations of the API server's Service,
                          for example for the load balancer. If an annotation requests
                          an address, loadBalancerIP is not set.
                        type: object
                      address:
                        description: IP address at which clients reach the API server.
                          If unset, it is assigned at creation.
                        maxLength: 39
                        type: string
                        x-kubernetes-validations:
                        - rule: isIP(self)
                          message: write an IPv4 or IPv6 address, for example 192.0.2.1
                            or 2001:db8::1
                        - rule: '!isIP(self) || !ip(self).isUnspecified()'
                          message: 'use a specific IP address, not 0.0.0.0 or ::'
                      hostname:
                        description: DNS name at which clients reach the API server.
                          Defaults to the load balancer's host name, if it has no
                          IP address.
                        type: string
                      port:
                        description: Port at which clients reach the API server. If
                          unset, it is chosen at creation.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      nodePort:
                        description: Node port of the Service, if it differs from
                          the port that clients use. Allowed only with exposure NodePort.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      certSANs:
                        description: Additional DNS names and IP addresses (SANs)
                          for the API server's certificate.
                        items:
                          maxLength: 255
                          pattern: '^(?:(?:\*\.)?[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*|[0-9a-fA-F:]+)$'
                          type: string
                        type: array
                        x-kubernetes-list-type: set
                      namedCertificates:
                        description: Names of Secrets with additional serving certificates,
                          which the API server selects by SNI.
                        items:
                          maxLength: 253
                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                          type: string
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      serviceCidrs:
                        description: 'CIDRs for Service IPs: one, or one per IP family.
                          Cannot be changed.'
                        items:
                          maxLength: 43
                          type: string
                          x-kubernetes-validations:
                          - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                            message: use a CIDR with no host bits set, for example
                              10.96.0.0/12
                        maxItems: 2
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - rule: self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family()
                            != cidr(self[1]).ip().family()
                          message: use one CIDR, or one per IP family
                      podCidrs:
                        description: CIDRs for pod IPs, with the same IP families
                          as serviceCidrs. Cannot be changed.
                        items:
                          maxLength: 43
                          type: string
                          x-kubernetes-validations:
                          - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                            message: use a CIDR with no host bits set, for example
                              10.96.0.0/12
                        maxItems: 2
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - rule: self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family()
                            != cidr(self[1]).ip().family()
                          message: use one CIDR, or one per IP family
                      allocateNodeCidrs:
                        description: Whether the controller manager gives each node
                          a part of podCidrs. Defaults to true.
                        type: boolean
                      clusterDomain:
                        description: DNS domain of the tenant cluster. Defaults to
                          cluster.local. Cannot be changed.
                        maxLength: 230
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                        type: string
                      dnsServiceIPs:
                        description: IP addresses of the tenant cluster's DNS Service.
                          Defaults to the tenth address of each Service CIDR.
                        items:
                          maxLength: 39
                          type: string
                          x-kubernetes-validations:
                          - rule: isIP(self)
                            message: write an IPv4 or IPv6 address, for example 192.0.2.1
                              or 2001:db8::1
                        maxItems: 2
                        type: array
                        x-kubernetes-list-type: atomic
                      egressPolicy:
                        description: Egress policy of the control plane pods. Restricted
                          blocks connections to the nodes and pods of the under cluster
                          (management cluster).
                        enum:
                        - Restricted
                        - Unrestricted
                        type: string
                      egressExceptions:
                        description: CIDRs in the under cluster (management cluster)
                          that the control plane pods may connect to even if egressPolicy
                          is Restricted.
                        items:
                          maxLength: 43
                          type: string
                          x-kubernetes-validations:
                          - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                            message: use a CIDR with no host bits set, for example
                              10.96.0.0/12
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      underClusterCidrs:
                        description: Node and pod CIDRs of the under cluster (management
                          cluster). If unset, they are detected when egress is first
                          restricted.
                        items:
                          maxLength: 43
                          type: string
                          x-kubernetes-validations:
                          - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                            message: use a CIDR with no host bits set, for example
                              10.96.0.0/12
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      sharesAddress:
                        description: Shares the load balancer's address with other
                          tenants. The API server and Konnectivity each get their
                          Service's node port as their port.
                        type: boolean
                      gateway:
                        description: Gateway through which clients reach the tenant,
                          at hostname and port, by TLS passthrough.
                        properties:
                          name:
                            description: Name of the Gateway.
                            maxLength: 253
                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                            type: string
                          namespace:
                            description: Namespace of the Gateway. Defaults to the
                              tenant's namespace.
                            maxLength: 253
                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                            type: string
                          sectionName:
                            description: Name of the listener. Defaults to all listeners
                              that accept the tenant's names.
                            maxLength: 253
                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                            type: string
                        required:
                        - name
                        type: object
                      ownRoutes:
                        description: Like gateway, for a proxy whose routes you create
                          yourself, such as an Ingress controller with TLS passthrough.
                        type: boolean
                    type: object
                    x-kubernetes-validations:
                    - rule: '!has(self.address) || !(has(self.gateway) || self.?ownRoutes.orValue(false))
                        || self.address in [''198.18.0.2'', ''198.19.255.2'', ''192.88.99.2'',
                        ''2001:2::2'', ''2001:2:0:ffff::2'']'
                      message: 'remove address: clients reach the tenant at its hostname'
                    - rule: '!has(self.loadBalancerClass) || (!has(self.exposure)
                        || self.exposure == ''LoadBalancer'')'
                      message: remove loadBalancerClass, or set exposure to LoadBalancer
                    - rule: '!has(self.externalTrafficPolicy) || (!has(self.exposure)
                        || self.exposure == ''LoadBalancer'')'
                      message: remove externalTrafficPolicy, or set exposure to LoadBalancer
                    - rule: '!has(self.loadBalancerSourceRanges) || self.loadBalancerSourceRanges.size()
                        == 0 || (!has(self.exposure) || self.exposure == ''LoadBalancer'')'
                      message: remove loadBalancerSourceRanges, or set exposure to
                        LoadBalancer
                    - rule: '!has(self.serviceCidrs) || !has(self.podCidrs) || self.serviceCidrs.size()
                        == 0 || self.podCidrs.size() == 0 || !self.serviceCidrs.all(c,
                        isCIDR(c)) || !self.podCidrs.all(c, isCIDR(c)) || self.podCidrs.map(c,
                        cidr(c).ip().family()) == self.serviceCidrs.map(c, cidr(c).ip().family())'
                      message: use the same IP families in podCidrs as in serviceCidrs,
                        in the same order
                  dataStore:
                    description: Datastore for the tenant's API objects.
                    properties:
                      name:
                        description: Name of a shared DataStore in the same namespace.
                          If unset, the tenant gets a dedicated etcd. Can be changed
                          only together with moveFrom.
                        maxLength: 40
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                        type: string
                      moveFrom:
                        description: 'Datastore that has the tenant''s data: the name
                          of a DataStore, or DedicatedEtcd. Setting it permits a change
                          of name, which moves the data. Removing it after the move
                          deletes the former copy.'
                        maxLength: 40
                        pattern: '^(?:(?:DedicatedEtcd|[a-z0-9](?:[-a-z0-9]*[a-z0-9])?))$'
                        type: string
                      quota:
                        anyOf:
                        - type: integer
                        - type: string
                        description: Storage quota, at least 16Mi. A tenant over its
                          quota cannot create objects. Defaults to no quota.
                        exclusiveMaximum: true
                        maxLength: 30
                        maximum: 1000000000000000000
                        minimum: 0
                        pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                            < 0
                          message: use a size below 8192Pi
                        - rule: quantity(string(self)).compareTo(quantity('16Mi'))
                            >= 0
                          message: use at least 16Mi
                      etcd:
                        description: Settings of the tenant's dedicated etcd.
                        properties:
                          members:
                            description: 'Number of etcd members: 1 or 3. Can be increased
                              from 1 to 3. Defaults to 1.'
                            format: int32
                            type: integer
                          quotaBackendBytes:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Maximum size of the etcd database, from 64Mi
                              to 16Gi. Defaults to 2Gi.
                            exclusiveMaximum: true
                            maxLength: 30
                            maximum: 1000000000000000000
                            minimum: 0
                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                < 0
                              message: use a size below 8192Pi
                            - rule: quantity(string(self)).compareTo(quantity('64Mi'))
                                >= 0 && quantity(string(self)).compareTo(quantity('16Gi'))
                                <= 0
                              message: use a size from 64Mi to 16Gi
                          heartbeatInterval:
                            description: Interval between the leader's heartbeats,
                              from 10ms to 10s. Defaults to 100ms.
                            maxLength: 100
                            pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                            type: string
                            x-kubernetes-validations:
                            - rule: duration(self) >= duration('10ms') && duration(self)
                                <= duration('10s')
                              message: use a duration from 10ms to 10s
                          electionTimeout:
                            description: Time without a heartbeat after which a member
                              starts an election, from 5 times heartbeatInterval to
                              50s. Defaults to 1s.
                            maxLength: 100
                            pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                            type: string
                            x-kubernetes-validations:
                            - rule: duration(self) >= duration('0s') && duration(self)
                                <= duration('50s')
                              message: use a duration from 0s to 50s
                          snapshotCount:
                            description: Number of committed transactions that trigger
                              a Raft snapshot. Defaults to 10000.
                            format: int64
                            minimum: 1
                            type: integer
                          extraArgs:
                            additionalProperties:
                              type: string
                            description: Additional flags of etcd, without leading
                              dashes. Flags that hcp sets are rejected.
                            type: object
                          env:
                            additionalProperties:
                              type: string
                            description: Additional environment variables of the container.
                              Must not contain secrets. Not supported by the local
                              backend.
                            type: object
                          resources:
                            description: Compute resources of the container.
                            properties:
                              requests:
                                description: Minimum compute resources reserved for
                                  the container. In a TenantControlPlane, unset values
                                  get a default that depends on the container.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                              limits:
                                description: Maximum compute resources allowed. For
                                  the API server, controller manager, scheduler and
                                  etcd, the memory limit defaults to at least 10 times
                                  the memory request. Other limits are unset by default.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of CPU, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Amount of memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                type: object
                            type: object
                          storage:
                            description: Persistent volume of each member.
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Size of the volume, at least twice quotaBackendBytes.
                                  Defaults to three times quotaBackendBytes plus 2Gi.
                                  Can be increased if the StorageClass allows volume
                                  expansion.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: use a size below 8192Pi
                              storageClassName:
                                description: Name of the StorageClass of the volume.
                                type: string
                            type: object
                          pods:
                            description: Scheduling settings and metadata of the pods.
                              By default, the pods are spread across nodes.
                            properties:
                              nodeSelector:
                                additionalProperties:
                                  type: string
                                description: Labels that a node must have to run the
                                  pods.
                                type: object
                              tolerations:
                                description: Tolerations of the pods.
                                items:
                                  description: A toleration for matching node taints.
                                  properties:
                                    key:
                                      description: Taint key to match. If unset, all
                                        keys match, and the operator must be Exists.
                                      type: string
                                    operator:
                                      description: Operator that relates the key to
                                        the value. Defaults to Equal.
                                      enum:
                                      - Equal
                                      - Exists
                                      type: string
                                    value:
                                      description: Taint value to match. Not allowed
                                        with operator Exists.
                                      type: string
                                    effect:
                                      description: Taint effect to match. Defaults
                                        to all effects.
                                      enum:
                                      - NoSchedule
                                      - PreferNoSchedule
                                      - NoExecute
                                      type: string
                                    tolerationSeconds:
                                      description: Number of seconds for which the
                                        taint is tolerated. Defaults to forever. Allowed
                                        only with effect NoExecute.
                                      format: int64
                                      type: integer
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                              affinity:
                                description: Node affinity, pod affinity and pod anti-affinity
                                  rules of the pods.
                                properties:
                                  nodeAffinity:
                                    description: Node affinity scheduling rules.
                                    properties:
                                      requiredDuringSchedulingIgnoredDuringExecution:
                                        description: Requirements that a node must
                                          meet for the pod to be scheduled on it.
                                        properties:
                                          nodeSelectorTerms:
                                            description: Node selector terms. A node
                                              must match at least one.
                                            items:
                                              description: A node selector term, which
                                                matches nodes that meet all of its
                                                requirements.
                                              properties:
                                                matchExpressions:
                                                  description: Requirements on the
                                                    node's labels.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                matchFields:
                                                  description: Requirements on the
                                                    node's fields. Only metadata.name
                                                    is supported.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      preferredDuringSchedulingIgnoredDuringExecution:
                                        description: Weighted node selector terms.
                                          The scheduler prefers nodes that match them.
                                        items:
                                          description: A weighted preference for nodes.
                                          properties:
                                            weight:
                                              description: Weight of the term, from
                                                1 to 100.
                                              format: int32
                                              maximum: 100
                                              minimum: 1
                                              type: integer
                                            preference:
                                              description: Node selector term that
                                                the weight applies to.
                                              properties:
                                                matchExpressions:
                                                  description: Requirements on the
                                                    node's labels.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                matchFields:
                                                  description: Requirements on the
                                                    node's fields. Only metadata.name
                                                    is supported.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                          required:
                                          - weight
                                          - preference
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    type: object
                                  podAffinity:
                                    description: Pod affinity scheduling rules, for
                                      co-locating the pods with other pods.
                                    properties:
                                      requiredDuringSchedulingIgnoredDuringExecution:
                                        description: Terms that must all be satisfied
                                          for the pod to be scheduled.
                                        items:
                                          description: A pod affinity term, which
                                            matches the topology domains in which
                                            the selected pods run.
                                          properties:
                                            topologyKey:
                                              description: Key of the node label whose
                                                values define the topology domains.
                                              type: string
                                            labelSelector:
                                              description: Label selector for the
                                                pods that the term refers to. If unset,
                                                no pods match.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels that must have
                                                    exactly these values.
                                                  type: object
                                                matchExpressions:
                                                  description: Label selector requirements,
                                                    all of which must be met.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            namespaces:
                                              description: Namespaces of the selected
                                                pods. If both this and namespaceSelector
                                                are unset, the tenant's namespace
                                                is used.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            namespaceSelector:
                                              description: Label selector for additional
                                                namespaces of the selected pods.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels that must have
                                                    exactly these values.
                                                  type: object
                                                matchExpressions:
                                                  description: Label selector requirements,
                                                    all of which must be met.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            matchLabelKeys:
                                              description: Keys of labels that must
                                                have the same value on the selected
                                                pods as on the pod being scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            mismatchLabelKeys:
                                              description: Keys of labels that must
                                                have a different value on the selected
                                                pods than on the pod being scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                          - topologyKey
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      preferredDuringSchedulingIgnoredDuringExecution:
                                        description: Weighted terms that the scheduler
                                          tries to satisfy.
                                        items:
                                          description: A weighted pod affinity or
                                            anti-affinity term.
                                          properties:
                                            weight:
                                              description: Weight of the term, from
                                                1 to 100.
                                              format: int32
                                              maximum: 100
                                              minimum: 1
                                              type: integer
                                            podAffinityTerm:
                                              description: Pod affinity term that
                                                the weight applies to.
                                              properties:
                                                topologyKey:
                                                  description: Key of the node label
                                                    whose values define the topology
                                                    domains.
                                                  type: string
                                                labelSelector:
                                                  description: Label selector for
                                                    the pods that the term refers
                                                    to. If unset, no pods match.
                                                  properties:
                                                    matchLabels:
                                                      additionalProperties:
                                                        type: string
                                                      description: Labels that must
                                                        have exactly these values.
                                                      type: object
                                                    matchExpressions:
                                                      description: Label selector
                                                        requirements, all of which
                                                        must be met.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                                namespaces:
                                                  description: Namespaces of the selected
                                                    pods. If both this and namespaceSelector
                                                    are unset, the tenant's namespace
                                                    is used.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                namespaceSelector:
                                                  description: Label selector for
                                                    additional namespaces of the selected
                                                    pods.
                                                  properties:
                                                    matchLabels:
                                                      additionalProperties:
                                                        type: string
                                                      description: Labels that must
                                                        have exactly these values.
                                                      type: object
                                                    matchExpressions:
                                                      description: Label selector
                                                        requirements, all of which
                                                        must be met.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                                matchLabelKeys:
                                                  description: Keys of labels that
                                                    must have the same value on the
                                                    selected pods as on the pod being
                                                    scheduled.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                mismatchLabelKeys:
                                                  description: Keys of labels that
                                                    must have a different value on
                                                    the selected pods than on the
                                                    pod being scheduled.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                              - topologyKey
                                              type: object
                                          required:
                                          - weight
                                          - podAffinityTerm
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    type: object
                                  podAntiAffinity:
                                    description: Pod anti-affinity scheduling rules,
                                      for separating the pods from other pods.
                                    properties:
                                      requiredDuringSchedulingIgnoredDuringExecution:
                                        description: Terms that must all be satisfied
                                          for the pod to be scheduled.
                                        items:
                                          description: A pod affinity term, which
                                            matches the topology domains in which
                                            the selected pods run.
                                          properties:
                                            topologyKey:
                                              description: Key of the node label whose
                                                values define the topology domains.
                                              type: string
                                            labelSelector:
                                              description: Label selector for the
                                                pods that the term refers to. If unset,
                                                no pods match.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels that must have
                                                    exactly these values.
                                                  type: object
                                                matchExpressions:
                                                  description: Label selector requirements,
                                                    all of which must be met.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            namespaces:
                                              description: Namespaces of the selected
                                                pods. If both this and namespaceSelector
                                                are unset, the tenant's namespace
                                                is used.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            namespaceSelector:
                                              description: Label selector for additional
                                                namespaces of the selected pods.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels that must have
                                                    exactly these values.
                                                  type: object
                                                matchExpressions:
                                                  description: Label selector requirements,
                                                    all of which must be met.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            matchLabelKeys:
                                              description: Keys of labels that must
                                                have the same value on the selected
                                                pods as on the pod being scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            mismatchLabelKeys:
                                              description: Keys of labels that must
                                                have a different value on the selected
                                                pods than on the pod being scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                          - topologyKey
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      preferredDuringSchedulingIgnoredDuringExecution:
                                        description: Weighted terms that the scheduler
                                          tries to satisfy.
                                        items:
                                          description: A weighted pod affinity or
                                            anti-affinity term.
                                          properties:
                                            weight:
                                              description: Weight of the term, from
                                                1 to 100.
                                              format: int32
                                              maximum: 100
                                              minimum: 1
                                              type: integer
                                            podAffinityTerm:
                                              description: Pod affinity term that
                                                the weight applies to.
                                              properties:
                                                topologyKey:
                                                  description: Key of the node label
                                                    whose values define the topology
                                                    domains.
                                                  type: string
                                                labelSelector:
                                                  description: Label selector for
                                                    the pods that the term refers
                                                    to. If unset, no pods match.
                                                  properties:
                                                    matchLabels:
                                                      additionalProperties:
                                                        type: string
                                                      description: Labels that must
                                                        have exactly these values.
                                                      type: object
                                                    matchExpressions:
                                                      description: Label selector
                                                        requirements, all of which
                                                        must be met.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                                namespaces:
                                                  description: Namespaces of the selected
                                                    pods. If both this and namespaceSelector
                                                    are unset, the tenant's namespace
                                                    is used.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                namespaceSelector:
                                                  description: Label selector for
                                                    additional namespaces of the selected
                                                    pods.
                                                  properties:
                                                    matchLabels:
                                                      additionalProperties:
                                                        type: string
                                                      description: Labels that must
                                                        have exactly these values.
                                                      type: object
                                                    matchExpressions:
                                                      description: Label selector
                                                        requirements, all of which
                                                        must be met.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                                matchLabelKeys:
                                                  description: Keys of labels that
                                                    must have the same value on the
                                                    selected pods as on the pod being
                                                    scheduled.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                mismatchLabelKeys:
                                                  description: Keys of labels that
                                                    must have a different value on
                                                    the selected pods than on the
                                                    pod being scheduled.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                              - topologyKey
                                              type: object
                                          required:
                                          - weight
                                          - podAffinityTerm
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    type: object
                                type: object
                              topologySpreadConstraints:
                                description: Topology spread constraints of the pods.
                                  Each replaces the default constraint with the same
                                  topologyKey.
                                items:
                                  description: A constraint on how pods are spread
                                    across topology domains.
                                  properties:
                                    maxSkew:
                                      description: Maximum difference in the number
                                        of matching pods between topology domains,
                                        at least 1.
                                      format: int32
                                      minimum: 1
                                      type: integer
                                    topologyKey:
                                      description: Key of the node label whose values
                                        define the topology domains.
                                      type: string
                                    whenUnsatisfiable:
                                      description: Action to take if a pod cannot
                                        satisfy the constraint.
                                      enum:
                                      - DoNotSchedule
                                      - ScheduleAnyway
                                      type: string
                                    labelSelector:
                                      description: Label selector for the pods to
                                        count. Defaults to the pods that this constraint
                                        is set on.
                                      properties:
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: Labels that must have exactly
                                            these values.
                                          type: object
                                        matchExpressions:
                                          description: Label selector requirements,
                                            all of which must be met.
                                          items:
                                            description: A selector requirement.
                                            properties:
                                              key:
                                                description: Label key that the requirement
                                                  applies to.
                                                type: string
                                              operator:
                                                description: Operator that relates
                                                  the key to the values.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: Values to compare with.
                                                  Must be empty if the operator is
                                                  Exists or DoesNotExist.
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      type: object
                                    minDomains:
                                      description: Minimum number of eligible topology
                                        domains. Allowed only with DoNotSchedule.
                                      format: int32
                                      minimum: 1
                                      type: integer
                                    matchLabelKeys:
                                      description: Keys of labels that must have the
                                        same value on the counted pods as on the pod
                                        being scheduled.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    nodeAffinityPolicy:
                                      description: Whether the pod's node selector
                                        and node affinity are honored when calculating
                                        the skew. Defaults to Honor.
                                      enum:
                                      - Honor
                                      - Ignore
                                      type: string
                                    nodeTaintsPolicy:
                                      description: Whether node taints are honored
                                        when calculating the skew. Defaults to Ignore.
                                      enum:
                                      - Honor
                                      - Ignore
                                      type: string
                                  required:
                                  - maxSkew
                                  - topologyKey
                                  - whenUnsatisfiable
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                              priorityClassName:
                                description: Name of the PriorityClass of the pods.
                                type: string
                              runtimeClassName:
                                description: Name of the RuntimeClass of the pods.
                                type: string
                              labels:
                                additionalProperties:
                                  type: string
                                description: Additional labels of the pods.
                                type: object
                              annotations:
                                additionalProperties:
                                  type: string
                                description: Additional annotations of the pods.
                                type: object
                              userIds:
                                description: Source of the pods' user and group IDs.
                                  Defaults at creation to FromNamespace on OpenShift,
                                  and to Fixed elsewhere.
                                enum:
                                - Fixed
                                - FromNamespace
                                type: string
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - rule: duration(self.?heartbeatInterval.orValue('100ms'))
                            + duration(self.?heartbeatInterval.orValue('100ms')) +
                            duration(self.?heartbeatInterval.orValue('100ms')) + duration(self.?heartbeatInterval.orValue('100ms'))
                            + duration(self.?heartbeatInterval.orValue('100ms')) <=
                            duration(self.?electionTimeout.orValue('1s'))
                          message: use an electionTimeout of at least 5 times the
                            heartbeatInterval
                    type: object
                  pki:
                    description: Settings of the tenant's CAs, certificates and keys.
                    properties:
                      keyAlgorithm:
                        description: Algorithm of new keys. Defaults to ECDSA-P256.
                        enum:
                        - ECDSA-P256
                        - RSA-2048
                        - RSA-3072
                        - RSA-4096
                        type: string
                      leafValidity:
                        description: Validity period of new leaf certificates, from
                          1h to 8760h (365 days). Defaults to 8760h.
                        maxLength: 100
                        pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                        type: string
                        x-kubernetes-validations:
                        - rule: duration(self) >= duration('1h') && duration(self)
                            <= duration('8760h')
                          message: use a duration from 1h to 8760h
                      authorityValidity:
                        description: Validity period of new CAs, from 720h to 262992h
                          (30 years). Defaults to 87600h. Cannot be changed.
                        maxLength: 100
                        pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                        type: string
                        x-kubernetes-validations:
                        - rule: duration(self) >= duration('720h') && duration(self)
                            <= duration('262992h')
                          message: use a duration from 720h to 262992h
                      authorities:
                        description: User-provided CAs, as Secrets of type kubernetes.io/tls.
                        properties:
                          cluster:
                            description: Cluster CA, which signs the certificates
                              of the API server and its clients.
                            properties:
                              secretName:
                                description: Name of the Secret with the CA, in the
                                  tenant's namespace. Cannot be changed.
                                maxLength: 253
                                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                type: string
                            type: object
                          frontProxy:
                            description: Front-proxy CA, which signs the client certificate
                              for requests to extension API servers.
                            properties:
                              secretName:
                                description: Name of the Secret with the CA, in the
                                  tenant's namespace. Cannot be changed.
                                maxLength: 253
                                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                type: string
                            type: object
                          etcd:
                            description: CA that signs the etcd certificates.
                            properties:
                              secretName:
                                description: Name of the Secret with the CA, in the
                                  tenant's namespace. Cannot be changed.
                                maxLength: 253
                                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                type: string
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - rule: '!has(self.cluster) || !has(self.cluster.secretName)
                            || !has(self.frontProxy) || !has(self.frontProxy.secretName)
                            || self.cluster.secretName != self.frontProxy.secretName'
                          message: 'use a different Secret for each CA: a certificate
                            signed by one CA must not be trusted by the others'
                        - rule: '!has(self.cluster) || !has(self.cluster.secretName)
                            || !has(self.etcd) || !has(self.etcd.secretName) || self.cluster.secretName
                            != self.etcd.secretName'
                          message: 'use a different Secret for each CA: a certificate
                            signed by one CA must not be trusted by the others'
                        - rule: '!has(self.frontProxy) || !has(self.frontProxy.secretName)
                            || !has(self.etcd) || !has(self.etcd.secretName) || self.frontProxy.secretName
                            != self.etcd.secretName'
                          message: 'use a different Secret for each CA: a certificate
                            signed by one CA must not be trusted by the others'
                      rotation:
                        description: Policy for automatic key rotation. If unset,
                          keys are rotated only on request.
                        properties:
                          interval:
                            description: Age at which a key is rotated, from 24h to
                              87600h.
                            maxLength: 100
                            pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                            type: string
                            x-kubernetes-validations:
                            - rule: duration(self) >= duration('24h') && duration(self)
                                <= duration('87600h')
                              message: use a duration from 24h to 87600h
                          keys:
                            description: CAs and keys to rotate. Defaults to all that
                              the tenant has, except user-provided CAs.
                            items:
                              enum:
                              - ClusterAuthority
                              - EtcdAuthority
                              - FrontProxyAuthority
                              - ServiceAccountKey
                              - EncryptionKeys
                              type: string
                            type: array
                            x-kubernetes-list-type: set
                          overlap:
                            description: Period during which the old cluster CA and
                              ServiceAccount key remain valid, at most 8760h. Defaults
                              to 24h.
                            maxLength: 100
                            pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                            type: string
                            x-kubernetes-validations:
                            - rule: duration(self) >= duration('0s') && duration(self)
                                <= duration('8760h')
                              message: use a duration from 0s to 8760h
                          nodeJobs:
                            description: Whether hcp may run privileged Jobs to update
                              the nodes. Defaults to true.
                            type: boolean
                        required:
                        - interval
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - rule: '!has(self.leafValidity) || !has(self.authorityValidity)
                        || duration(self.leafValidity) < duration(self.authorityValidity)'
                      message: 'use a leafValidity shorter than authorityValidity:
                        a certificate cannot outlive its CA'
                  addons:
                    description: Add-ons and manifests that hcp installs in the tenant
                      cluster.
                    properties:
                      coreDNS:
                        description: CoreDNS add-on, which provides DNS for Services
                          and pods.
                        properties:
                          enabled:
                            description: Whether CoreDNS runs in the tenant cluster.
                              Defaults to false.
                            type: boolean
                          tolerations:
                            description: Taints that CoreDNS tolerates, in addition
                              to CriticalAddonsOnly.
                            items:
                              description: A toleration for matching node taints.
                              properties:
                                key:
                                  description: Taint key to match. If unset, all keys
                                    match, and the operator must be Exists.
                                  type: string
                                operator:
                                  description: Operator that relates the key to the
                                    value. Defaults to Equal.
                                  enum:
                                  - Equal
                                  - Exists
                                  type: string
                                value:
                                  description: Taint value to match. Not allowed with
                                    operator Exists.
                                  type: string
                                effect:
                                  description: Taint effect to match. Defaults to
                                    all effects.
                                  enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                                  type: string
                                tolerationSeconds:
                                  description: Number of seconds for which the taint
                                    is tolerated. Defaults to forever. Allowed only
                                    with effect NoExecute.
                                  format: int64
                                  type: integer
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      kubeProxy:
                        description: kube-proxy add-on, which routes Service traffic
                          on the nodes.
                        properties:
                          enabled:
                            description: Whether kube-proxy runs on every node. Defaults
                              to false.
                            type: boolean
                          tolerations:
                            description: Tolerations of kube-proxy. By default, all
                              taints are tolerated.
                            items:
                              description: A toleration for matching node taints.
                              properties:
                                key:
                                  description: Taint key to match. If unset, all keys
                                    match, and the operator must be Exists.
                                  type: string
                                operator:
                                  description: Operator that relates the key to the
                                    value. Defaults to Equal.
                                  enum:
                                  - Equal
                                  - Exists
                                  type: string
                                value:
                                  description: Taint value to match. Not allowed with
                                    operator Exists.
                                  type: string
                                effect:
                                  description: Taint effect to match. Defaults to
                                    all effects.
                                  enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                                  type: string
                                tolerationSeconds:
                                  description: Number of seconds for which the taint
                                    is tolerated. Defaults to forever. Allowed only
                                    with effect NoExecute.
                                  format: int64
                                  type: integer
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      metricsServer:
                        description: metrics-server add-on, which provides pod and
                          node metrics for kubectl top and autoscalers.
                        properties:
                          enabled:
                            description: Whether metrics-server runs in the tenant
                              cluster. Defaults to false.
                            type: boolean
                          tolerations:
                            description: Tolerations of metrics-server.
                            items:
                              description: A toleration for matching node taints.
                              properties:
                                key:
                                  description: Taint key to match. If unset, all keys
                                    match, and the operator must be Exists.
                                  type: string
                                operator:
                                  description: Operator that relates the key to the
                                    value. Defaults to Equal.
                                  enum:
                                  - Equal
                                  - Exists
                                  type: string
                                value:
                                  description: Taint value to match. Not allowed with
                                    operator Exists.
                                  type: string
                                effect:
                                  description: Taint effect to match. Defaults to
                                    all effects.
                                  enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                                  type: string
                                tolerationSeconds:
                                  description: Number of seconds for which the taint
                                    is tolerated. Defaults to forever. Allowed only
                                    with effect NoExecute.
                                  format: int64
                                  type: integer
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      konnectivity:
                        description: Konnectivity add-on, a tunnel from the API servers
                          to nodes that they cannot reach directly.
                        properties:
                          enabled:
                            description: 'Whether Konnectivity is enabled. Defaults
                              to false: the API servers connect to nodes directly.'
                            type: boolean
                          address:
                            description: IP address at which the agents reach the
                              Konnectivity servers. If unset, it is assigned when
                              the tenant is exposed.
                            maxLength: 39
                            type: string
                            x-kubernetes-validations:
                            - rule: isIP(self)
                              message: write an IPv4 or IPv6 address, for example
                                192.0.2.1 or 2001:db8::1
                          hostname:
                            description: Host name of the load balancer that the agents
                              connect to, if it has no IP address.
                            type: string
                          port:
                            description: Port at which the agents reach the Konnectivity
                              servers. Defaults to 8132, or to an assigned node port
                              with exposure NodePort.
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          sharesService:
                            description: Whether the agents connect through the API
                              server's Service and address. Defaults to false.
                            type: boolean
                          serviceAnnotations:
                            additionalProperties:
                              type: string
                            description: Annotations of the separate Konnectivity
                              Service. Defaults to the annotations of the API server's
                              Service, except those that request an address.
                            type: object
                          agent:
                            description: Settings of the Konnectivity agents on the
                              nodes.
                            properties:
                              extraArgs:
                                additionalProperties:
                                  type: string
                                description: Additional flags of the agents, without
                                  leading dashes. Flags that hcp depends on are rejected.
                                type: object
                              resources:
                                description: Compute resources of each agent. Defaults
                                  to small requests.
                                properties:
                                  requests:
                                    description: Minimum compute resources reserved
                                      for the container. In a TenantControlPlane,
                                      unset values get a default that depends on the
                                      container.
                                    properties:
                                      cpu:
                                        anyOf:
                                        - type: integer
                                        - type: string
                                        description: Amount of CPU, for example 250m.
                                        maxLength: 30
                                        maximum: 999999
                                        minimum: 0
                                        pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                        x-kubernetes-int-or-string: true
                                      memory:
                                        anyOf:
                                        - type: integer
                                        - type: string
                                        description: Amount of memory, for example
                                          512Mi.
                                        exclusiveMaximum: true
                                        maxLength: 30
                                        maximum: 1000000000000000000
                                        minimum: 0
                                        pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                        x-kubernetes-int-or-string: true
                                        x-kubernetes-validations:
                                        - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                            < 0
                                          message: use a size below 8192Pi
                                    type: object
                                  limits:
                                    description: Maximum compute resources allowed.
                                      For the API server, controller manager, scheduler
                                      and etcd, the memory limit defaults to at least
                                      10 times the memory request. Other limits are
                                      unset by default.
                                    properties:
                                      cpu:
                                        anyOf:
                                        - type: integer
                                        - type: string
                                        description: Amount of CPU, for example 250m.
                                        maxLength: 30
                                        maximum: 999999
                                        minimum: 0
                                        pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                        x-kubernetes-int-or-string: true
                                      memory:
                                        anyOf:
                                        - type: integer
                                        - type: string
                                        description: Amount of memory, for example
                                          512Mi.
                                        exclusiveMaximum: true
                                        maxLength: 30
                                        maximum: 1000000000000000000
                                        minimum: 0
                                        pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                        x-kubernetes-int-or-string: true
                                        x-kubernetes-validations:
                                        - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                            < 0
                                          message: use a size below 8192Pi
                                    type: object
                                type: object
                              tolerations:
                                description: Tolerations of the agent pods. By default,
                                  all taints are tolerated.
                                items:
                                  description: A toleration for matching node taints.
                                  properties:
                                    key:
                                      description: Taint key to match. If unset, all
                                        keys match, and the operator must be Exists.
                                      type: string
                                    operator:
                                      description: Operator that relates the key to
                                        the value. Defaults to Equal.
                                      enum:
                                      - Equal
                                      - Exists
                                      type: string
                                    value:
                                      description: Taint value to match. Not allowed
                                        with operator Exists.
                                      type: string
                                    effect:
                                      description: Taint effect to match. Defaults
                                        to all effects.
                                      enum:
                                      - NoSchedule
                                      - PreferNoSchedule
                                      - NoExecute
                                      type: string
                                    tolerationSeconds:
                                      description: Number of seconds for which the
                                        taint is tolerated. Defaults to forever. Allowed
                                        only with effect NoExecute.
                                      format: int64
                                      type: integer
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                            type: object
                        type: object
                      imagePullSecrets:
                        description: Names of the Secrets in namespace kube-system
                          of the tenant cluster with which nodes pull the images of
                          all add-ons.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      manifests:
                        description: Additional manifests to apply to the tenant cluster,
                          in this order, once its API server is available.
                        items:
                          description: A ConfigMap or Secret with manifests, in the
                            tenant's namespace in the under cluster (management cluster).
                          properties:
                            configMapName:
                              description: Name of the ConfigMap that contains the
                                manifests. Set either this or secretName.
                              maxLength: 253
                              pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                              type: string
                            secretName:
                              description: Name of the Secret of type hcp.io/manifests
                                that contains the manifests.
                              maxLength: 253
                              pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                              type: string
                            policy:
                              description: Sync policy. Reconcile keeps the objects
                                in sync with the manifests; ApplyOnce applies them
                                only once. Defaults to ApplyOnce.
                              enum:
                              - ApplyOnce
                              - Reconcile
                              type: string
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  lifecycle:
                    description: Deletion policy and maintenance window of the tenant.
                    properties:
                      deletionPolicy:
                        description: Policy for the tenant's data when the tenant
                          is deleted. Defaults to Delete.
                        enum:
                        - Delete
                        - Retain
                        - Snapshot
                        type: string
                      snapshotRecipient:
                        description: Public key (age recipient) for the final snapshot,
                          and for the snapshot before an upgrade by several minor
                          versions. Required if deletionPolicy is Snapshot, or with
                          allowMultiMinorUpgrade.
                        type: string
                      maintenanceWindow:
                        description: Time window in which requested upgrades and automatic
                          key rotations may start. If unset, they may start at any
                          time.
                        properties:
                          days:
                            description: Days of the week on which the window opens.
                              Defaults to every day.
                            items:
                              enum:
                              - MONDAY
                              - TUESDAY
                              - WEDNESDAY
                              - THURSDAY
                              - FRIDAY
                              - SATURDAY
                              - SUNDAY
                              type: string
                            type: array
                            x-kubernetes-list-type: set
                          start:
                            description: Time of day at which the window opens, for
                              example 02:00.
                            maxLength: 5
                            pattern: '^(?:(?:[01][0-9]|2[0-3]):[0-5][0-9])$'
                            type: string
                          duration:
                            description: Length of the window, from 30m to 24h.
                            maxLength: 100
                            pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                            type: string
                            x-kubernetes-validations:
                            - rule: duration(self) >= duration('30m') && duration(self)
                                <= duration('24h')
                              message: use a duration from 30m to 24h
                          timeZone:
                            description: IANA time zone of the window, for example
                              Europe/Berlin. Defaults to UTC.
                            type: string
                        required:
                        - start
                        - duration
                        type: object
                      allowMultiMinorUpgrade:
                        description: Allows kubernetes.version to rise by several
                          minor versions at once. The tenant passes through each of
                          them, after a snapshot for snapshotRecipient.
                        type: boolean
                      ignoreKubeletSkew:
                        description: Allows kubernetes.version to rise although kubelets
                          would then be more than three minor versions behind.
                        type: boolean
                      hibernated:
                        description: If true, none of the tenant's components run,
                          and its address, data and keys stay. Both values override
                          awakeHours.
                        type: boolean
                      awakeHours:
                        description: Hours in which the tenant runs. It hibernates
                          at all other times.
                        properties:
                          days:
                            description: Days of the week on which the tenant wakes.
                              Defaults to every day.
                            items:
                              enum:
                              - MONDAY
                              - TUESDAY
                              - WEDNESDAY
                              - THURSDAY
                              - FRIDAY
                              - SATURDAY
                              - SUNDAY
                              type: string
                            type: array
                            x-kubernetes-list-type: set
                          start:
                            description: Time of day at which the tenant wakes, for
                              example 07:00.
                            maxLength: 5
                            pattern: '^(?:(?:[01][0-9]|2[0-3]):[0-5][0-9])$'
                            type: string
                          end:
                            description: Time of day at which the tenant falls asleep.
                              If it is not after start, it is on the next day.
                            maxLength: 5
                            pattern: '^(?:(?:[01][0-9]|2[0-3]):[0-5][0-9])$'
                            type: string
                          timeZone:
                            description: IANA time zone of the days and times, for
                              example Europe/Berlin. Defaults to UTC.
                            type: string
                        required:
                        - start
                        - end
                        type: object
                    type: object
                type: object
            required:
            - version
            type: object
          status:
            properties:
              observedGeneration:
                type: integer
              tenant:
                description: Namespace and name of the TenantControlPlane in its under
                  cluster.
                type: string
              initialization:
                properties:
                  controlPlaneInitialized:
                    type: boolean
                type: object
              externalManagedControlPlane:
                type: boolean
              versions:
                description: The version that all replicas serve.
                items:
                  properties:
                    version:
                      type: string
                    replicas:
                      format: int32
                      type: integer
                  type: object
                type: array
              selector:
                type: string
              replicas:
                format: int32
                type: integer
              readyReplicas:
                format: int32
                type: integer
              availableReplicas:
                format: int32
                type: integer
              upToDateReplicas:
                format: int32
                type: integer
              conditions:
                items:
                  properties:
                    type:
                      type: string
                    status:
                      type: string
                    reason:
                      type: string
                    message:
                      type: string
                    lastTransitionTime:
                      format: date-time
                      type: string
                    observedGeneration:
                      type: integer
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
            type: object
        required:
        - spec
        type: object
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: hcpcontrolplanetemplates.controlplane.cluster.x-k8s.io
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
    cluster.x-k8s.io/provider: control-plane-hcp
    clusterctl.cluster.x-k8s.io: ''
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: controlplane.cluster.x-k8s.io
  scope: Namespaced
  names:
    kind: HcpControlPlaneTemplate
    plural: hcpcontrolplanetemplates
    categories:
    - cluster-api
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        description: The template from which a ClusterClass creates an HcpControlPlane.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            properties:
              template:
                properties:
                  metadata:
                    properties:
                      labels:
                        additionalProperties:
                          type: string
                        type: object
                      annotations:
                        additionalProperties:
                          type: string
                        type: object
                    type: object
                  spec:
                    properties:
                      tenant:
                        description: Spec of the TenantControlPlane, without its version
                          and its replicas.
                        properties:
                          tenantId:
                            description: ID of the tenant in its datastore. If unset,
                              it is generated at creation. Cannot be changed.
                            maxLength: 63
                            pattern: '^(?:[a-z0-9][a-z0-9_-]{1,61}[a-z0-9])$'
                            type: string
                          highAvailability:
                            description: Runs at least three replicas and, for a dedicated
                              etcd, three members, spread across nodes. Not supported
                              by the local backend.
                            type: boolean
                          controlPlane:
                            description: Settings of the control plane components
                              and their pods.
                            properties:
                              performanceProfile:
                                description: Trades idle cost against throughput and
                                  quick probes. Defaults to Standard at creation.
                                  If unset in an older tenant, Compact applies. Not
                                  supported by the local backend.
                                enum:
                                - Compact
                                - Standard
                                - Large
                                type: string
                              rebalance:
                                description: Moves a replica that shares its node
                                  with another replica to a node that has returned
                                  or was added. Defaults to highAvailability. Not
                                  supported by the local backend.
                                type: boolean
                              apiServer:
                                description: Settings of kube-apiserver.
                                properties:
                                  extraArgs:
                                    additionalProperties:
                                      type: string
                                    description: Additional flags of the component,
                                      without leading dashes. Flags that hcp sets
                                      are rejected.
                                    type: object
                                  env:
                                    additionalProperties:
                                      type: string
                                    description: Additional environment variables
                                      of the container. Must not contain secrets.
                                      Not supported by the local backend.
                                    type: object
                                  resources:
                                    description: Compute resources of the container.
                                    properties:
                                      requests:
                                        description: Minimum compute resources reserved
                                          for the container. In a TenantControlPlane,
                                          unset values get a default that depends
                                          on the container.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                      limits:
                                        description: Maximum compute resources allowed.
                                          For the API server, controller manager,
                                          scheduler and etcd, the memory limit defaults
                                          to at least 10 times the memory request.
                                          Other limits are unset by default.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                    type: object
                                  volumeMounts:
                                    description: Mounts of additionalVolumes in the
                                      component's container. Not supported by the
                                      local backend.
                                    items:
                                      description: A mount of a volume in a container.
                                      properties:
                                        name:
                                          description: Name of a volume in additionalVolumes.
                                          type: string
                                        mountPath:
                                          description: Absolute path in the container
                                            at which the volume is mounted.
                                          type: string
                                        subPath:
                                          description: Path within the volume to mount.
                                            Defaults to the volume's root.
                                          type: string
                                        readOnly:
                                          description: Whether the volume is mounted
                                            read-only. Defaults to false.
                                          type: boolean
                                      required:
                                      - name
                                      - mountPath
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              controllerManager:
                                description: Settings of kube-controller-manager.
                                properties:
                                  extraArgs:
                                    additionalProperties:
                                      type: string
                                    description: Additional flags of the component,
                                      without leading dashes. Flags that hcp sets
                                      are rejected.
                                    type: object
                                  env:
                                    additionalProperties:
                                      type: string
                                    description: Additional environment variables
                                      of the container. Must not contain secrets.
                                      Not supported by the local backend.
                                    type: object
                                  resources:
                                    description: Compute resources of the container.
                                    properties:
                                      requests:
                                        description: Minimum compute resources reserved
                                          for the container. In a TenantControlPlane,
                                          unset values get a default that depends
                                          on the container.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                      limits:
                                        description: Maximum compute resources allowed.
                                          For the API server, controller manager,
                                          scheduler and etcd, the memory limit defaults
                                          to at least 10 times the memory request.
                                          Other limits are unset by default.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                    type: object
                                  volumeMounts:
                                    description: Mounts of additionalVolumes in the
                                      component's container. Not supported by the
                                      local backend.
                                    items:
                                      description: A mount of a volume in a container.
                                      properties:
                                        name:
                                          description: Name of a volume in additionalVolumes.
                                          type: string
                                        mountPath:
                                          description: Absolute path in the container
                                            at which the volume is mounted.
                                          type: string
                                        subPath:
                                          description: Path within the volume to mount.
                                            Defaults to the volume's root.
                                          type: string
                                        readOnly:
                                          description: Whether the volume is mounted
                                            read-only. Defaults to false.
                                          type: boolean
                                      required:
                                      - name
                                      - mountPath
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              scheduler:
                                description: Settings of kube-scheduler.
                                properties:
                                  extraArgs:
                                    additionalProperties:
                                      type: string
                                    description: Additional flags of the component,
                                      without leading dashes. Flags that hcp sets
                                      are rejected.
                                    type: object
                                  env:
                                    additionalProperties:
                                      type: string
                                    description: Additional environment variables
                                      of the container. Must not contain secrets.
                                      Not supported by the local backend.
                                    type: object
                                  resources:
                                    description: Compute resources of the container.
                                    properties:
                                      requests:
                                        description: Minimum compute resources reserved
                                          for the container. In a TenantControlPlane,
                                          unset values get a default that depends
                                          on the container.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                      limits:
                                        description: Maximum compute resources allowed.
                                          For the API server, controller manager,
                                          scheduler and etcd, the memory limit defaults
                                          to at least 10 times the memory request.
                                          Other limits are unset by default.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                    type: object
                                  volumeMounts:
                                    description: Mounts of additionalVolumes in the
                                      component's container. Not supported by the
                                      local backend.
                                    items:
                                      description: A mount of a volume in a container.
                                      properties:
                                        name:
                                          description: Name of a volume in additionalVolumes.
                                          type: string
                                        mountPath:
                                          description: Absolute path in the container
                                            at which the volume is mounted.
                                          type: string
                                        subPath:
                                          description: Path within the volume to mount.
                                            Defaults to the volume's root.
                                          type: string
                                        readOnly:
                                          description: Whether the volume is mounted
                                            read-only. Defaults to false.
                                          type: boolean
                                      required:
                                      - name
                                      - mountPath
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              kine:
                                description: Settings of kine, which runs as a sidecar
                                  of each API server if the datastore is PostgreSQL.
                                properties:
                                  resources:
                                    description: Compute resources of the container.
                                    properties:
                                      requests:
                                        description: Minimum compute resources reserved
                                          for the container. In a TenantControlPlane,
                                          unset values get a default that depends
                                          on the container.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                      limits:
                                        description: Maximum compute resources allowed.
                                          For the API server, controller manager,
                                          scheduler and etcd, the memory limit defaults
                                          to at least 10 times the memory request.
                                          Other limits are unset by default.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                    type: object
                                  extraArgs:
                                    additionalProperties:
                                      type: string
                                    description: Additional flags of the sidecar,
                                      without leading dashes. Flags that hcp depends
                                      on are rejected.
                                    type: object
                                  env:
                                    additionalProperties:
                                      type: string
                                    description: Additional environment variables
                                      of the container. Must not contain secrets.
                                      Not supported by the local backend.
                                    type: object
                                type: object
                              konnectivityServer:
                                description: Settings of the Konnectivity server,
                                  which runs as a sidecar of each API server.
                                properties:
                                  resources:
                                    description: Compute resources of the container.
                                    properties:
                                      requests:
                                        description: Minimum compute resources reserved
                                          for the container. In a TenantControlPlane,
                                          unset values get a default that depends
                                          on the container.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                      limits:
                                        description: Maximum compute resources allowed.
                                          For the API server, controller manager,
                                          scheduler and etcd, the memory limit defaults
                                          to at least 10 times the memory request.
                                          Other limits are unset by default.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                    type: object
                                  extraArgs:
                                    additionalProperties:
                                      type: string
                                    description: Additional flags of the sidecar,
                                      without leading dashes. Flags that hcp depends
                                      on are rejected.
                                    type: object
                                  env:
                                    additionalProperties:
                                      type: string
                                    description: Additional environment variables
                                      of the container. Must not contain secrets.
                                      Not supported by the local backend.
                                    type: object
                                type: object
                              kmsPlugin:
                                description: KMS v2 plugin for encryptionAtRest.kms,
                                  which runs as a sidecar of each API server.
                                properties:
                                  image:
                                    description: Full name of the container image.
                                    type: string
                                  command:
                                    description: Command to run. Defaults to the image's
                                      entrypoint.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  args:
                                    description: Arguments to the command. Must not
                                      contain secrets.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  socket:
                                    description: Absolute path of the socket on which
                                      the plugin listens, for example /dev/shm/kms.sock.
                                    type: string
                                  secretName:
                                    description: Name of a Secret of type hcp.io/kms
                                      whose entries become environment variables of
                                      the plugin.
                                    maxLength: 253
                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                    type: string
                                  resources:
                                    description: Compute resources of the plugin.
                                      Defaults to small requests.
                                    properties:
                                      requests:
                                        description: Minimum compute resources reserved
                                          for the container. In a TenantControlPlane,
                                          unset values get a default that depends
                                          on the container.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                      limits:
                                        description: Maximum compute resources allowed.
                                          For the API server, controller manager,
                                          scheduler and etcd, the memory limit defaults
                                          to at least 10 times the memory request.
                                          Other limits are unset by default.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                    type: object
                                  volumeMounts:
                                    description: Mounts of additionalVolumes in the
                                      plugin's container.
                                    items:
                                      description: A mount of a volume in a container.
                                      properties:
                                        name:
                                          description: Name of a volume in additionalVolumes.
                                          type: string
                                        mountPath:
                                          description: Absolute path in the container
                                            at which the volume is mounted.
                                          type: string
                                        subPath:
                                          description: Path within the volume to mount.
                                            Defaults to the volume's root.
                                          type: string
                                        readOnly:
                                          description: Whether the volume is mounted
                                            read-only. Defaults to false.
                                          type: boolean
                                      required:
                                      - name
                                      - mountPath
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  livenessProbe:
                                    description: Probe that checks whether the plugin
                                      is alive. The plugin is restarted if it fails.
                                    properties:
                                      httpGet:
                                        description: HTTP GET request that must succeed.
                                        properties:
                                          port:
                                            description: Port number to send the request
                                              to.
                                            format: int32
                                            maximum: 65535
                                            minimum: 1
                                            type: integer
                                          path:
                                            description: Path of the request. Defaults
                                              to /.
                                            type: string
                                          scheme:
                                            description: Scheme of the request. Defaults
                                              to HTTP.
                                            enum:
                                            - HTTP
                                            - HTTPS
                                            type: string
                                        required:
                                        - port
                                        type: object
                                      tcpSocket:
                                        description: TCP connection that must succeed.
                                        properties:
                                          port:
                                            description: Port number to connect to.
                                            format: int32
                                            maximum: 65535
                                            minimum: 1
                                            type: integer
                                        type: object
                                      exec:
                                        description: Command to run in the container.
                                        properties:
                                          command:
                                            description: Command and its arguments.
                                              The probe succeeds if it exits with
                                              status 0.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      initialDelaySeconds:
                                        description: Number of seconds before the
                                          first probe. Defaults to 0.
                                        format: int32
                                        type: integer
                                      periodSeconds:
                                        description: Number of seconds between probes.
                                          Defaults to 10.
                                        format: int32
                                        type: integer
                                      timeoutSeconds:
                                        description: Number of seconds after which
                                          the probe times out. Defaults to 1.
                                        format: int32
                                        type: integer
                                      failureThreshold:
                                        description: Number of consecutive failures
                                          after which the probe is considered failed.
                                          Defaults to 3.
                                        format: int32
                                        type: integer
                                    type: object
                                required:
                                - image
                                - socket
                                type: object
                              additionalContainers:
                                description: Additional containers in each control
                                  plane pod. Not supported by the local backend.
                                items:
                                  description: An additional container.
                                  properties:
                                    name:
                                      description: Name of the container. Must be
                                        unique in the pod.
                                      maxLength: 63
                                      pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                                      type: string
                                    image:
                                      description: Full name of the container image.
                                      type: string
                                    imagePullPolicy:
                                      description: Image pull policy. The default
                                        is the same as in Kubernetes.
                                      enum:
                                      - Always
                                      - IfNotPresent
                                      - Never
                                      type: string
                                    command:
                                      description: Command to run. Defaults to the
                                        image's entrypoint.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    args:
                                      description: Arguments to the command. Must
                                        not contain secrets.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    workingDir:
                                      description: Working directory of the container.
                                        Defaults to the image's working directory.
                                      type: string
                                    env:
                                      description: Environment variables of the container.
                                      items:
                                        description: An environment variable.
                                        properties:
                                          name:
                                            description: Name of the environment variable.
                                            type: string
                                          value:
                                            description: Value of the environment
                                              variable. Must not contain secrets.
                                            type: string
                                          valueFrom:
                                            description: Source of the environment
                                              variable's value.
                                            properties:
                                              fieldRef:
                                                description: Reference to a field
                                                  of the pod.
                                                properties:
                                                  fieldPath:
                                                    description: Path of the pod's
                                                      field, for example metadata.name.
                                                    type: string
                                                  apiVersion:
                                                    description: Must be v1.
                                                    enum:
                                                    - v1
                                                    type: string
                                                type: object
                                              configMapKeyRef:
                                                description: Reference to a key of
                                                  a ConfigMap.
                                                properties:
                                                  name:
                                                    description: Name of the ConfigMap
                                                      or Secret.
                                                    maxLength: 253
                                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                                    type: string
                                                  key:
                                                    description: Key to select.
                                                    type: string
                                                required:
                                                - name
                                                - key
                                                type: object
                                              secretKeyRef:
                                                description: Reference to a key of
                                                  a Secret of type hcp.io/containers.
                                                properties:
                                                  name:
                                                    description: Name of the ConfigMap
                                                      or Secret.
                                                    maxLength: 253
                                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                                    type: string
                                                  key:
                                                    description: Key to select.
                                                    type: string
                                                required:
                                                - name
                                                - key
                                                type: object
                                            type: object
                                        required:
                                        - name
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    envFrom:
                                      description: ConfigMaps and Secrets whose entries
                                        become environment variables.
                                      items:
                                        description: A ConfigMap or Secret whose entries
                                          become environment variables.
                                        properties:
                                          prefix:
                                            description: Prefix for the name of each
                                              environment variable. Defaults to none.
                                            type: string
                                          configMapRef:
                                            description: ConfigMap to read the variables
                                              from.
                                            properties:
                                              name:
                                                description: Name of the ConfigMap.
                                                maxLength: 253
                                                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                                type: string
                                            type: object
                                          secretRef:
                                            description: Secret to read the variables
                                              from.
                                            properties:
                                              name:
                                                description: Name of the Secret, which
                                                  must have type hcp.io/containers.
                                                maxLength: 253
                                                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                                type: string
                                            type: object
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    ports:
                                      description: Ports on which the container listens.
                                      items:
                                        description: A port on which the container
                                          listens.
                                        properties:
                                          containerPort:
                                            description: Port number.
                                            format: int32
                                            maximum: 65535
                                            minimum: 1
                                            type: integer
                                          name:
                                            description: Name of the port. Must be
                                              unique in the pod.
                                            type: string
                                          protocol:
                                            description: Protocol of the port. Defaults
                                              to TCP.
                                            enum:
                                            - TCP
                                            - UDP
                                            - SCTP
                                            type: string
                                        required:
                                        - containerPort
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    resources:
                                      description: Compute resources of the container.
                                        Defaults to small requests.
                                      properties:
                                        requests:
                                          description: Minimum compute resources reserved
                                            for the container. In a TenantControlPlane,
                                            unset values get a default that depends
                                            on the container.
                                          properties:
                                            cpu:
                                              anyOf:
                                              - type: integer
                                              - type: string
                                              description: Amount of CPU, for example
                                                250m.
                                              maxLength: 30
                                              maximum: 999999
                                              minimum: 0
                                              pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                              x-kubernetes-int-or-string: true
                                            memory:
                                              anyOf:
                                              - type: integer
                                              - type: string
                                              description: Amount of memory, for example
                                                512Mi.
                                              exclusiveMaximum: true
                                              maxLength: 30
                                              maximum: 1000000000000000000
                                              minimum: 0
                                              pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                              x-kubernetes-int-or-string: true
                                          type: object
                                        limits:
                                          description: Maximum compute resources allowed.
                                            For the API server, controller manager,
                                            scheduler and etcd, the memory limit defaults
                                            to at least 10 times the memory request.
                                            Other limits are unset by default.
                                          properties:
                                            cpu:
                                              anyOf:
                                              - type: integer
                                              - type: string
                                              description: Amount of CPU, for example
                                                250m.
                                              maxLength: 30
                                              maximum: 999999
                                              minimum: 0
                                              pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                              x-kubernetes-int-or-string: true
                                            memory:
                                              anyOf:
                                              - type: integer
                                              - type: string
                                              description: Amount of memory, for example
                                                512Mi.
                                              exclusiveMaximum: true
                                              maxLength: 30
                                              maximum: 1000000000000000000
                                              minimum: 0
                                              pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                              x-kubernetes-int-or-string: true
                                          type: object
                                      type: object
                                    volumeMounts:
                                      description: Mounts of additionalVolumes in
                                        the container.
                                      items:
                                        description: A mount of a volume in a container.
                                        properties:
                                          name:
                                            description: Name of a volume in additionalVolumes.
                                            type: string
                                          mountPath:
                                            description: Absolute path in the container
                                              at which the volume is mounted.
                                            type: string
                                          subPath:
                                            description: Path within the volume to
                                              mount. Defaults to the volume's root.
                                            type: string
                                          readOnly:
                                            description: Whether the volume is mounted
                                              read-only. Defaults to false.
                                            type: boolean
                                        required:
                                        - name
                                        - mountPath
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    securityContext:
                                      description: Security settings of the container.
                                      properties:
                                        runAsUser:
                                          description: UID of the container's process.
                                            Must not be 0. Defaults to the pod's UID.
                                          format: int64
                                          type: integer
                                        runAsGroup:
                                          description: GID of the container's process.
                                            Defaults to the pod's GID.
                                          format: int64
                                          type: integer
                                        readOnlyRootFilesystem:
                                          description: Whether the root filesystem
                                            is read-only. Defaults to true.
                                          type: boolean
                                        capabilities:
                                          description: Linux capabilities of the container.
                                          properties:
                                            add:
                                              description: Capabilities to add. Only
                                                NET_BIND_SERVICE is allowed.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            drop:
                                              description: Must be [ALL].
                                              enum:
                                              - - ALL
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        privileged:
                                          description: Must be false.
                                          enum:
                                          - false
                                          type: boolean
                                        allowPrivilegeEscalation:
                                          description: Must be false.
                                          enum:
                                          - false
                                          type: boolean
                                        runAsNonRoot:
                                          description: Must be true.
                                          enum:
                                          - true
                                          type: boolean
                                        seccompProfile:
                                          description: Seccomp profile of the container.
                                          properties:
                                            type:
                                              description: Must be RuntimeDefault.
                                              enum:
                                              - RuntimeDefault
                                              type: string
                                          type: object
                                      type: object
                                    restartPolicy:
                                      description: Restart policy of an init container.
                                        Set it to Always to keep the container running
                                        as a sidecar.
                                      enum:
                                      - Always
                                      type: string
                                    startupProbe:
                                      description: Probe that checks whether the container
                                        has started.
                                      properties:
                                        httpGet:
                                          description: HTTP GET request that must
                                            succeed.
                                          properties:
                                            port:
                                              description: Port number to send the
                                                request to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                            path:
                                              description: Path of the request. Defaults
                                                to /.
                                              type: string
                                            scheme:
                                              description: Scheme of the request.
                                                Defaults to HTTP.
                                              enum:
                                              - HTTP
                                              - HTTPS
                                              type: string
                                          required:
                                          - port
                                          type: object
                                        tcpSocket:
                                          description: TCP connection that must succeed.
                                          properties:
                                            port:
                                              description: Port number to connect
                                                to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                          type: object
                                        exec:
                                          description: Command to run in the container.
                                          properties:
                                            command:
                                              description: Command and its arguments.
                                                The probe succeeds if it exits with
                                                status 0.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        initialDelaySeconds:
                                          description: Number of seconds before the
                                            first probe. Defaults to 0.
                                          format: int32
                                          type: integer
                                        periodSeconds:
                                          description: Number of seconds between probes.
                                            Defaults to 10.
                                          format: int32
                                          type: integer
                                        timeoutSeconds:
                                          description: Number of seconds after which
                                            the probe times out. Defaults to 1.
                                          format: int32
                                          type: integer
                                        failureThreshold:
                                          description: Number of consecutive failures
                                            after which the probe is considered failed.
                                            Defaults to 3.
                                          format: int32
                                          type: integer
                                      type: object
                                    readinessProbe:
                                      description: Probe that checks whether the container
                                        is ready.
                                      properties:
                                        httpGet:
                                          description: HTTP GET request that must
                                            succeed.
                                          properties:
                                            port:
                                              description: Port number to send the
                                                request to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                            path:
                                              description: Path of the request. Defaults
                                                to /.
                                              type: string
                                            scheme:
                                              description: Scheme of the request.
                                                Defaults to HTTP.
                                              enum:
                                              - HTTP
                                              - HTTPS
                                              type: string
                                          required:
                                          - port
                                          type: object
                                        tcpSocket:
                                          description: TCP connection that must succeed.
                                          properties:
                                            port:
                                              description: Port number to connect
                                                to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                          type: object
                                        exec:
                                          description: Command to run in the container.
                                          properties:
                                            command:
                                              description: Command and its arguments.
                                                The probe succeeds if it exits with
                                                status 0.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        initialDelaySeconds:
                                          description: Number of seconds before the
                                            first probe. Defaults to 0.
                                          format: int32
                                          type: integer
                                        periodSeconds:
                                          description: Number of seconds between probes.
                                            Defaults to 10.
                                          format: int32
                                          type: integer
                                        timeoutSeconds:
                                          description: Number of seconds after which
                                            the probe times out. Defaults to 1.
                                          format: int32
                                          type: integer
                                        failureThreshold:
                                          description: Number of consecutive failures
                                            after which the probe is considered failed.
                                            Defaults to 3.
                                          format: int32
                                          type: integer
                                      type: object
                                    livenessProbe:
                                      description: Probe that checks whether the container
                                        is alive. The container is restarted if it
                                        fails.
                                      properties:
                                        httpGet:
                                          description: HTTP GET request that must
                                            succeed.
                                          properties:
                                            port:
                                              description: Port number to send the
                                                request to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                            path:
                                              description: Path of the request. Defaults
                                                to /.
                                              type: string
                                            scheme:
                                              description: Scheme of the request.
                                                Defaults to HTTP.
                                              enum:
                                              - HTTP
                                              - HTTPS
                                              type: string
                                          required:
                                          - port
                                          type: object
                                        tcpSocket:
                                          description: TCP connection that must succeed.
                                          properties:
                                            port:
                                              description: Port number to connect
                                                to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                          type: object
                                        exec:
                                          description: Command to run in the container.
                                          properties:
                                            command:
                                              description: Command and its arguments.
                                                The probe succeeds if it exits with
                                                status 0.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        initialDelaySeconds:
                                          description: Number of seconds before the
                                            first probe. Defaults to 0.
                                          format: int32
                                          type: integer
                                        periodSeconds:
                                          description: Number of seconds between probes.
                                            Defaults to 10.
                                          format: int32
                                          type: integer
                                        timeoutSeconds:
                                          description: Number of seconds after which
                                            the probe times out. Defaults to 1.
                                          format: int32
                                          type: integer
                                        failureThreshold:
                                          description: Number of consecutive failures
                                            after which the probe is considered failed.
                                            Defaults to 3.
                                          format: int32
                                          type: integer
                                      type: object
                                  required:
                                  - name
                                  - image
                                  type: object
                                maxItems: 32
                                type: array
                                x-kubernetes-list-type: atomic
                              additionalInitContainers:
                                description: Additional init containers, which start
                                  before the control plane components. Not supported
                                  by the local backend.
                                items:
                                  description: An additional container.
                                  properties:
                                    name:
                                      description: Name of the container. Must be
                                        unique in the pod.
                                      maxLength: 63
                                      pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                                      type: string
                                    image:
                                      description: Full name of the container image.
                                      type: string
                                    imagePullPolicy:
                                      description: Image pull policy. The default
                                        is the same as in Kubernetes.
                                      enum:
                                      - Always
                                      - IfNotPresent
                                      - Never
                                      type: string
                                    command:
                                      description: Command to run. Defaults to the
                                        image's entrypoint.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    args:
                                      description: Arguments to the command. Must
                                        not contain secrets.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    workingDir:
                                      description: Working directory of the container.
                                        Defaults to the image's working directory.
                                      type: string
                                    env:
                                      description: Environment variables of the container.
                                      items:
                                        description: An environment variable.
                                        properties:
                                          name:
                                            description: Name of the environment variable.
                                            type: string
                                          value:
                                            description: Value of the environment
                                              variable. Must not contain secrets.
                                            type: string
                                          valueFrom:
                                            description: Source of the environment
                                              variable's value.
                                            properties:
                                              fieldRef:
                                                description: Reference to a field
                                                  of the pod.
                                                properties:
                                                  fieldPath:
                                                    description: Path of the pod's
                                                      field, for example metadata.name.
                                                    type: string
                                                  apiVersion:
                                                    description: Must be v1.
                                                    enum:
                                                    - v1
                                                    type: string
                                                type: object
                                              configMapKeyRef:
                                                description: Reference to a key of
                                                  a ConfigMap.
                                                properties:
                                                  name:
                                                    description: Name of the ConfigMap
                                                      or Secret.
                                                    maxLength: 253
                                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                                    type: string
                                                  key:
                                                    description: Key to select.
                                                    type: string
                                                required:
                                                - name
                                                - key
                                                type: object
                                              secretKeyRef:
                                                description: Reference to a key of
                                                  a Secret of type hcp.io/containers.
                                                properties:
                                                  name:
                                                    description: Name of the ConfigMap
                                                      or Secret.
                                                    maxLength: 253
                                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                                    type: string
                                                  key:
                                                    description: Key to select.
                                                    type: string
                                                required:
                                                - name
                                                - key
                                                type: object
                                            type: object
                                        required:
                                        - name
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    envFrom:
                                      description: ConfigMaps and Secrets whose entries
                                        become environment variables.
                                      items:
                                        description: A ConfigMap or Secret whose entries
                                          become environment variables.
                                        properties:
                                          prefix:
                                            description: Prefix for the name of each
                                              environment variable. Defaults to none.
                                            type: string
                                          configMapRef:
                                            description: ConfigMap to read the variables
                                              from.
                                            properties:
                                              name:
                                                description: Name of the ConfigMap.
                                                maxLength: 253
                                                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                                type: string
                                            type: object
                                          secretRef:
                                            description: Secret to read the variables
                                              from.
                                            properties:
                                              name:
                                                description: Name of the Secret, which
                                                  must have type hcp.io/containers.
                                                maxLength: 253
                                                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                                type: string
                                            type: object
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    ports:
                                      description: Ports on which the container listens.
                                      items:
                                        description: A port on which the container
                                          listens.
                                        properties:
                                          containerPort:
                                            description: Port number.
                                            format: int32
                                            maximum: 65535
                                            minimum: 1
                                            type: integer
                                          name:
                                            description: Name of the port. Must be
                                              unique in the pod.
                                            type: string
                                          protocol:
                                            description: Protocol of the port. Defaults
                                              to TCP.
                                            enum:
                                            - TCP
                                            - UDP
                                            - SCTP
                                            type: string
                                        required:
                                        - containerPort
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    resources:
                                      description: Compute resources of the container.
                                        Defaults to small requests.
                                      properties:
                                        requests:
                                          description: Minimum compute resources reserved
                                            for the container. In a TenantControlPlane,
                                            unset values get a default that depends
                                            on the container.
                                          properties:
                                            cpu:
                                              anyOf:
                                              - type: integer
                                              - type: string
                                              description: Amount of CPU, for example
                                                250m.
                                              maxLength: 30
                                              maximum: 999999
                                              minimum: 0
                                              pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                              x-kubernetes-int-or-string: true
                                            memory:
                                              anyOf:
                                              - type: integer
                                              - type: string
                                              description: Amount of memory, for example
                                                512Mi.
                                              exclusiveMaximum: true
                                              maxLength: 30
                                              maximum: 1000000000000000000
                                              minimum: 0
                                              pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                              x-kubernetes-int-or-string: true
                                          type: object
                                        limits:
                                          description: Maximum compute resources allowed.
                                            For the API server, controller manager,
                                            scheduler and etcd, the memory limit defaults
                                            to at least 10 times the memory request.
                                            Other limits are unset by default.
                                          properties:
                                            cpu:
                                              anyOf:
                                              - type: integer
                                              - type: string
                                              description: Amount of CPU, for example
                                                250m.
                                              maxLength: 30
                                              maximum: 999999
                                              minimum: 0
                                              pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                              x-kubernetes-int-or-string: true
                                            memory:
                                              anyOf:
                                              - type: integer
                                              - type: string
                                              description: Amount of memory, for example
                                                512Mi.
                                              exclusiveMaximum: true
                                              maxLength: 30
                                              maximum: 1000000000000000000
                                              minimum: 0
                                              pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                              x-kubernetes-int-or-string: true
                                          type: object
                                      type: object
                                    volumeMounts:
                                      description: Mounts of additionalVolumes in
                                        the container.
                                      items:
                                        description: A mount of a volume in a container.
                                        properties:
                                          name:
                                            description: Name of a volume in additionalVolumes.
                                            type: string
                                          mountPath:
                                            description: Absolute path in the container
                                              at which the volume is mounted.
                                            type: string
                                          subPath:
                                            description: Path within the volume to
                                              mount. Defaults to the volume's root.
                                            type: string
                                          readOnly:
                                            description: Whether the volume is mounted
                                              read-only. Defaults to false.
                                            type: boolean
                                        required:
                                        - name
                                        - mountPath
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    securityContext:
                                      description: Security settings of the container.
                                      properties:
                                        runAsUser:
                                          description: UID of the container's process.
                                            Must not be 0. Defaults to the pod's UID.
                                          format: int64
                                          type: integer
                                        runAsGroup:
                                          description: GID of the container's process.
                                            Defaults to the pod's GID.
                                          format: int64
                                          type: integer
                                        readOnlyRootFilesystem:
                                          description: Whether the root filesystem
                                            is read-only. Defaults to true.
                                          type: boolean
                                        capabilities:
                                          description: Linux capabilities of the container.
                                          properties:
                                            add:
                                              description: Capabilities to add. Only
                                                NET_BIND_SERVICE is allowed.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            drop:
                                              description: Must be [ALL].
                                              enum:
                                              - - ALL
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        privileged:
                                          description: Must be false.
                                          enum:
                                          - false
                                          type: boolean
                                        allowPrivilegeEscalation:
                                          description: Must be false.
                                          enum:
                                          - false
                                          type: boolean
                                        runAsNonRoot:
                                          description: Must be true.
                                          enum:
                                          - true
                                          type: boolean
                                        seccompProfile:
                                          description: Seccomp profile of the container.
                                          properties:
                                            type:
                                              description: Must be RuntimeDefault.
                                              enum:
                                              - RuntimeDefault
                                              type: string
                                          type: object
                                      type: object
                                    restartPolicy:
                                      description: Restart policy of an init container.
                                        Set it to Always to keep the container running
                                        as a sidecar.
                                      enum:
                                      - Always
                                      type: string
                                    startupProbe:
                                      description: Probe that checks whether the container
                                        has started.
                                      properties:
                                        httpGet:
                                          description: HTTP GET request that must
                                            succeed.
                                          properties:
                                            port:
                                              description: Port number to send the
                                                request to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                            path:
                                              description: Path of the request. Defaults
                                                to /.
                                              type: string
                                            scheme:
                                              description: Scheme of the request.
                                                Defaults to HTTP.
                                              enum:
                                              - HTTP
                                              - HTTPS
                                              type: string
                                          required:
                                          - port
                                          type: object
                                        tcpSocket:
                                          description: TCP connection that must succeed.
                                          properties:
                                            port:
                                              description: Port number to connect
                                                to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                          type: object
                                        exec:
                                          description: Command to run in the container.
                                          properties:
                                            command:
                                              description: Command and its arguments.
                                                The probe succeeds if it exits with
                                                status 0.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        initialDelaySeconds:
                                          description: Number of seconds before the
                                            first probe. Defaults to 0.
                                          format: int32
                                          type: integer
                                        periodSeconds:
                                          description: Number of seconds between probes.
                                            Defaults to 10.
                                          format: int32
                                          type: integer
                                        timeoutSeconds:
                                          description: Number of seconds after which
                                            the probe times out. Defaults to 1.
                                          format: int32
                                          type: integer
                                        failureThreshold:
                                          description: Number of consecutive failures
                                            after which the probe is considered failed.
                                            Defaults to 3.
                                          format: int32
                                          type: integer
                                      type: object
                                    readinessProbe:
                                      description: Probe that checks whether the container
                                        is ready.
                                      properties:
                                        httpGet:
                                          description: HTTP GET request that must
                                            succeed.
                                          properties:
                                            port:
                                              description: Port number to send the
                                                request to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                            path:
                                              description: Path of the request. Defaults
                                                to /.
                                              type: string
                                            scheme:
                                              description: Scheme of the request.
                                                Defaults to HTTP.
                                              enum:
                                              - HTTP
                                              - HTTPS
                                              type: string
                                          required:
                                          - port
                                          type: object
                                        tcpSocket:
                                          description: TCP connection that must succeed.
                                          properties:
                                            port:
                                              description: Port number to connect
                                                to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                          type: object
                                        exec:
                                          description: Command to run in the container.
                                          properties:
                                            command:
                                              description: Command and its arguments.
                                                The probe succeeds if it exits with
                                                status 0.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        initialDelaySeconds:
                                          description: Number of seconds before the
                                            first probe. Defaults to 0.
                                          format: int32
                                          type: integer
                                        periodSeconds:
                                          description: Number of seconds between probes.
                                            Defaults to 10.
                                          format: int32
                                          type: integer
                                        timeoutSeconds:
                                          description: Number of seconds after which
                                            the probe times out. Defaults to 1.
                                          format: int32
                                          type: integer
                                        failureThreshold:
                                          description: Number of consecutive failures
                                            after which the probe is considered failed.
                                            Defaults to 3.
                                          format: int32
                                          type: integer
                                      type: object
                                    livenessProbe:
                                      description: Probe that checks whether the container
                                        is alive. The container is restarted if it
                                        fails.
                                      properties:
                                        httpGet:
                                          description: HTTP GET request that must
                                            succeed.
                                          properties:
                                            port:
                                              description: Port number to send the
                                                request to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                            path:
                                              description: Path of the request. Defaults
                                                to /.
                                              type: string
                                            scheme:
                                              description: Scheme of the request.
                                                Defaults to HTTP.
                                              enum:
                                              - HTTP
                                              - HTTPS
                                              type: string
                                          required:
                                          - port
                                          type: object
                                        tcpSocket:
                                          description: TCP connection that must succeed.
                                          properties:
                                            port:
                                              description: Port number to connect
                                                to.
                                              format: int32
                                              maximum: 65535
                                              minimum: 1
                                              type: integer
                                          type: object
                                        exec:
                                          description: Command to run in the container.
                                          properties:
                                            command:
                                              description: Command and its arguments.
                                                The probe succeeds if it exits with
                                                status 0.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        initialDelaySeconds:
                                          description: Number of seconds before the
                                            first probe. Defaults to 0.
                                          format: int32
                                          type: integer
                                        periodSeconds:
                                          description: Number of seconds between probes.
                                            Defaults to 10.
                                          format: int32
                                          type: integer
                                        timeoutSeconds:
                                          description: Number of seconds after which
                                            the probe times out. Defaults to 1.
                                          format: int32
                                          type: integer
                                        failureThreshold:
                                          description: Number of consecutive failures
                                            after which the probe is considered failed.
                                            Defaults to 3.
                                          format: int32
                                          type: integer
                                      type: object
                                  required:
                                  - name
                                  - image
                                  type: object
                                maxItems: 32
                                type: array
                                x-kubernetes-list-type: atomic
                              additionalVolumes:
                                description: Additional volumes in each control plane
                                  pod. Not supported by the local backend.
                                items:
                                  description: An additional volume, with exactly
                                    one source.
                                  properties:
                                    name:
                                      description: Name of the volume, which volumeMounts
                                        refer to.
                                      maxLength: 63
                                      pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                                      type: string
                                    configMap:
                                      description: ConfigMap that populates the volume.
                                      properties:
                                        name:
                                          description: Name of the ConfigMap.
                                          maxLength: 253
                                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                          type: string
                                        items:
                                          description: Keys to project as files. By
                                            default, each key becomes a file with
                                            the same name.
                                          items:
                                            description: A mapping from a key to a
                                              file in the volume.
                                            properties:
                                              key:
                                                description: Key to project.
                                                type: string
                                              path:
                                                description: Path of the file, relative
                                                  to the volume.
                                                type: string
                                            required:
                                            - key
                                            - path
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        defaultMode:
                                          description: Mode bits of the files, from
                                            0 to 511 in decimal. Defaults to 420 (octal
                                            0644).
                                          format: int32
                                          maximum: 511
                                          minimum: 0
                                          type: integer
                                        optional:
                                          description: Whether the pods may start
                                            if the ConfigMap does not exist. Defaults
                                            to false.
                                          type: boolean
                                      required:
                                      - name
                                      type: object
                                    secret:
                                      description: Secret that populates the volume.
                                      properties:
                                        secretName:
                                          description: Name of the Secret, which must
                                            have type hcp.io/containers.
                                          maxLength: 253
                                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                          type: string
                                        items:
                                          description: Keys to project as files. By
                                            default, each key becomes a file with
                                            the same name.
                                          items:
                                            description: A mapping from a key to a
                                              file in the volume.
                                            properties:
                                              key:
                                                description: Key to project.
                                                type: string
                                              path:
                                                description: Path of the file, relative
                                                  to the volume.
                                                type: string
                                            required:
                                            - key
                                            - path
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        defaultMode:
                                          description: Mode bits of the files, from
                                            0 to 511 in decimal. Defaults to 420 (octal
                                            0644).
                                          format: int32
                                          maximum: 511
                                          minimum: 0
                                          type: integer
                                        optional:
                                          description: Must be false.
                                          enum:
                                          - false
                                          type: boolean
                                      required:
                                      - secretName
                                      type: object
                                    emptyDir:
                                      description: Temporary directory that shares
                                        the pod's lifetime.
                                      properties:
                                        medium:
                                          description: Storage medium of the directory.
                                            Set it to Memory for a tmpfs. Defaults
                                            to the node's disk.
                                          enum:
                                          - Memory
                                          type: string
                                        sizeLimit:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          description: Maximum size of the directory.
                                            Defaults to no limit.
                                          exclusiveMaximum: true
                                          maxLength: 30
                                          maximum: 1000000000000000000
                                          minimum: 0
                                          pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                          x-kubernetes-int-or-string: true
                                      type: object
                                  required:
                                  - name
                                  type: object
                                maxItems: 32
                                type: array
                                x-kubernetes-list-type: atomic
                              deploymentLabels:
                                additionalProperties:
                                  type: string
                                description: Additional labels of the Deployment,
                                  not of its pods. Not supported by the local backend.
                                type: object
                              deploymentAnnotations:
                                additionalProperties:
                                  type: string
                                description: Additional annotations of the Deployment,
                                  not of its pods. Not supported by the local backend.
                                type: object
                              pods:
                                description: Scheduling settings and metadata of the
                                  pods. By default, the pods are spread across nodes.
                                properties:
                                  nodeSelector:
                                    additionalProperties:
                                      type: string
                                    description: Labels that a node must have to run
                                      the pods.
                                    type: object
                                  tolerations:
                                    description: Tolerations of the pods.
                                    items:
                                      description: A toleration for matching node
                                        taints.
                                      properties:
                                        key:
                                          description: Taint key to match. If unset,
                                            all keys match, and the operator must
                                            be Exists.
                                          type: string
                                        operator:
                                          description: Operator that relates the key
                                            to the value. Defaults to Equal.
                                          enum:
                                          - Equal
                                          - Exists
                                          type: string
                                        value:
                                          description: Taint value to match. Not allowed
                                            with operator Exists.
                                          type: string
                                        effect:
                                          description: Taint effect to match. Defaults
                                            to all effects.
                                          enum:
                                          - NoSchedule
                                          - PreferNoSchedule
                                          - NoExecute
                                          type: string
                                        tolerationSeconds:
                                          description: Number of seconds for which
                                            the taint is tolerated. Defaults to forever.
                                            Allowed only with effect NoExecute.
                                          format: int64
                                          type: integer
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  affinity:
                                    description: Node affinity, pod affinity and pod
                                      anti-affinity rules of the pods.
                                    properties:
                                      nodeAffinity:
                                        description: Node affinity scheduling rules.
                                        properties:
                                          requiredDuringSchedulingIgnoredDuringExecution:
                                            description: Requirements that a node
                                              must meet for the pod to be scheduled
                                              on it.
                                            properties:
                                              nodeSelectorTerms:
                                                description: Node selector terms.
                                                  A node must match at least one.
                                                items:
                                                  description: A node selector term,
                                                    which matches nodes that meet
                                                    all of its requirements.
                                                  properties:
                                                    matchExpressions:
                                                      description: Requirements on
                                                        the node's labels.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    matchFields:
                                                      description: Requirements on
                                                        the node's fields. Only metadata.name
                                                        is supported.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          preferredDuringSchedulingIgnoredDuringExecution:
                                            description: Weighted node selector terms.
                                              The scheduler prefers nodes that match
                                              them.
                                            items:
                                              description: A weighted preference for
                                                nodes.
                                              properties:
                                                weight:
                                                  description: Weight of the term,
                                                    from 1 to 100.
                                                  format: int32
                                                  maximum: 100
                                                  minimum: 1
                                                  type: integer
                                                preference:
                                                  description: Node selector term
                                                    that the weight applies to.
                                                  properties:
                                                    matchExpressions:
                                                      description: Requirements on
                                                        the node's labels.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    matchFields:
                                                      description: Requirements on
                                                        the node's fields. Only metadata.name
                                                        is supported.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                              required:
                                              - weight
                                              - preference
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      podAffinity:
                                        description: Pod affinity scheduling rules,
                                          for co-locating the pods with other pods.
                                        properties:
                                          requiredDuringSchedulingIgnoredDuringExecution:
                                            description: Terms that must all be satisfied
                                              for the pod to be scheduled.
                                            items:
                                              description: A pod affinity term, which
                                                matches the topology domains in which
                                                the selected pods run.
                                              properties:
                                                topologyKey:
                                                  description: Key of the node label
                                                    whose values define the topology
                                                    domains.
                                                  type: string
                                                labelSelector:
                                                  description: Label selector for
                                                    the pods that the term refers
                                                    to. If unset, no pods match.
                                                  properties:
                                                    matchLabels:
                                                      additionalProperties:
                                                        type: string
                                                      description: Labels that must
                                                        have exactly these values.
                                                      type: object
                                                    matchExpressions:
                                                      description: Label selector
                                                        requirements, all of which
                                                        must be met.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                                namespaces:
                                                  description: Namespaces of the selected
                                                    pods. If both this and namespaceSelector
                                                    are unset, the tenant's namespace
                                                    is used.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                namespaceSelector:
                                                  description: Label selector for
                                                    additional namespaces of the selected
                                                    pods.
                                                  properties:
                                                    matchLabels:
                                                      additionalProperties:
                                                        type: string
                                                      description: Labels that must
                                                        have exactly these values.
                                                      type: object
                                                    matchExpressions:
                                                      description: Label selector
                                                        requirements, all of which
                                                        must be met.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                                matchLabelKeys:
                                                  description: Keys of labels that
                                                    must have the same value on the
                                                    selected pods as on the pod being
                                                    scheduled.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                mismatchLabelKeys:
                                                  description: Keys of labels that
                                                    must have a different value on
                                                    the selected pods than on the
                                                    pod being scheduled.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                              - topologyKey
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                          preferredDuringSchedulingIgnoredDuringExecution:
                                            description: Weighted terms that the scheduler
                                              tries to satisfy.
                                            items:
                                              description: A weighted pod affinity
                                                or anti-affinity term.
                                              properties:
                                                weight:
                                                  description: Weight of the term,
                                                    from 1 to 100.
                                                  format: int32
                                                  maximum: 100
                                                  minimum: 1
                                                  type: integer
                                                podAffinityTerm:
                                                  description: Pod affinity term that
                                                    the weight applies to.
                                                  properties:
                                                    topologyKey:
                                                      description: Key of the node
                                                        label whose values define
                                                        the topology domains.
                                                      type: string
                                                    labelSelector:
                                                      description: Label selector
                                                        for the pods that the term
                                                        refers to. If unset, no pods
                                                        match.
                                                      properties:
                                                        matchLabels:
                                                          additionalProperties:
                                                            type: string
                                                          description: Labels that
                                                            must have exactly these
                                                            values.
                                                          type: object
                                                        matchExpressions:
                                                          description: Label selector
                                                            requirements, all of which
                                                            must be met.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                    namespaces:
                                                      description: Namespaces of the
                                                        selected pods. If both this
                                                        and namespaceSelector are
                                                        unset, the tenant's namespace
                                                        is used.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    namespaceSelector:
                                                      description: Label selector
                                                        for additional namespaces
                                                        of the selected pods.
                                                      properties:
                                                        matchLabels:
                                                          additionalProperties:
                                                            type: string
                                                          description: Labels that
                                                            must have exactly these
                                                            values.
                                                          type: object
                                                        matchExpressions:
                                                          description: Label selector
                                                            requirements, all of which
                                                            must be met.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                    matchLabelKeys:
                                                      description: Keys of labels
                                                        that must have the same value
                                                        on the selected pods as on
                                                        the pod being scheduled.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    mismatchLabelKeys:
                                                      description: Keys of labels
                                                        that must have a different
                                                        value on the selected pods
                                                        than on the pod being scheduled.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  required:
                                                  - topologyKey
                                                  type: object
                                              required:
                                              - weight
                                              - podAffinityTerm
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                      podAntiAffinity:
                                        description: Pod anti-affinity scheduling
                                          rules, for separating the pods from other
                                          pods.
                                        properties:
                                          requiredDuringSchedulingIgnoredDuringExecution:
                                            description: Terms that must all be satisfied
                                              for the pod to be scheduled.
                                            items:
                                              description: A pod affinity term, which
                                                matches the topology domains in which
                                                the selected pods run.
                                              properties:
                                                topologyKey:
                                                  description: Key of the node label
                                                    whose values define the topology
                                                    domains.
                                                  type: string
                                                labelSelector:
                                                  description: Label selector for
                                                    the pods that the term refers
                                                    to. If unset, no pods match.
                                                  properties:
                                                    matchLabels:
                                                      additionalProperties:
                                                        type: string
                                                      description: Labels that must
                                                        have exactly these values.
                                                      type: object
                                                    matchExpressions:
                                                      description: Label selector
                                                        requirements, all of which
                                                        must be met.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                                namespaces:
                                                  description: Namespaces of the selected
                                                    pods. If both this and namespaceSelector
                                                    are unset, the tenant's namespace
                                                    is used.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                namespaceSelector:
                                                  description: Label selector for
                                                    additional namespaces of the selected
                                                    pods.
                                                  properties:
                                                    matchLabels:
                                                      additionalProperties:
                                                        type: string
                                                      description: Labels that must
                                                        have exactly these values.
                                                      type: object
                                                    matchExpressions:
                                                      description: Label selector
                                                        requirements, all of which
                                                        must be met.
                                                      items:
                                                        description: A selector requirement.
                                                        properties:
                                                          key:
                                                            description: Label key
                                                              that the requirement
                                                              applies to.
                                                            type: string
                                                          operator:
                                                            description: Operator
                                                              that relates the key
                                                              to the values.
                                                            enum:
                                                            - In
                                                            - NotIn
                                                            - Exists
                                                            - DoesNotExist
                                                            - Gt
                                                            - Lt
                                                            type: string
                                                          values:
                                                            description: Values to
                                                              compare with. Must be
                                                              empty if the operator
                                                              is Exists or DoesNotExist.
                                                            items:
                                                              type: string
                                                            type: array
                                                            x-kubernetes-list-type: atomic
                                                        required:
                                                        - key
                                                        - operator
                                                        type: object
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  type: object
                                                matchLabelKeys:
                                                  description: Keys of labels that
                                                    must have the same value on the
                                                    selected pods as on the pod being
                                                    scheduled.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                                mismatchLabelKeys:
                                                  description: Keys of labels that
                                                    must have a different value on
                                                    the selected pods than on the
                                                    pod being scheduled.
                                                  items:
                                                    type: string
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              required:
                                              - topologyKey
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                          preferredDuringSchedulingIgnoredDuringExecution:
                                            description: Weighted terms that the scheduler
                                              tries to satisfy.
                                            items:
                                              description: A weighted pod affinity
                                                or anti-affinity term.
                                              properties:
                                                weight:
                                                  description: Weight of the term,
                                                    from 1 to 100.
                                                  format: int32
                                                  maximum: 100
                                                  minimum: 1
                                                  type: integer
                                                podAffinityTerm:
                                                  description: Pod affinity term that
                                                    the weight applies to.
                                                  properties:
                                                    topologyKey:
                                                      description: Key of the node
                                                        label whose values define
                                                        the topology domains.
                                                      type: string
                                                    labelSelector:
                                                      description: Label selector
                                                        for the pods that the term
                                                        refers to. If unset, no pods
                                                        match.
                                                      properties:
                                                        matchLabels:
                                                          additionalProperties:
                                                            type: string
                                                          description: Labels that
                                                            must have exactly these
                                                            values.
                                                          type: object
                                                        matchExpressions:
                                                          description: Label selector
                                                            requirements, all of which
                                                            must be met.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                    namespaces:
                                                      description: Namespaces of the
                                                        selected pods. If both this
                                                        and namespaceSelector are
                                                        unset, the tenant's namespace
                                                        is used.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    namespaceSelector:
                                                      description: Label selector
                                                        for additional namespaces
                                                        of the selected pods.
                                                      properties:
                                                        matchLabels:
                                                          additionalProperties:
                                                            type: string
                                                          description: Labels that
                                                            must have exactly these
                                                            values.
                                                          type: object
                                                        matchExpressions:
                                                          description: Label selector
                                                            requirements, all of which
                                                            must be met.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                    matchLabelKeys:
                                                      description: Keys of labels
                                                        that must have the same value
                                                        on the selected pods as on
                                                        the pod being scheduled.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    mismatchLabelKeys:
                                                      description: Keys of labels
                                                        that must have a different
                                                        value on the selected pods
                                                        than on the pod being scheduled.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  required:
                                                  - topologyKey
                                                  type: object
                                              required:
                                              - weight
                                              - podAffinityTerm
                                              type: object
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        type: object
                                    type: object
                                  topologySpreadConstraints:
                                    description: Topology spread constraints of the
                                      pods. Each replaces the default constraint with
                                      the same topologyKey.
                                    items:
                                      description: A constraint on how pods are spread
                                        across topology domains.
                                      properties:
                                        maxSkew:
                                          description: Maximum difference in the number
                                            of matching pods between topology domains,
                                            at least 1.
                                          format: int32
                                          minimum: 1
                                          type: integer
                                        topologyKey:
                                          description: Key of the node label whose
                                            values define the topology domains.
                                          type: string
                                        whenUnsatisfiable:
                                          description: Action to take if a pod cannot
                                            satisfy the constraint.
                                          enum:
                                          - DoNotSchedule
                                          - ScheduleAnyway
                                          type: string
                                        labelSelector:
                                          description: Label selector for the pods
                                            to count. Defaults to the pods that this
                                            constraint is set on.
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels that must have exactly
                                                these values.
                                              type: object
                                            matchExpressions:
                                              description: Label selector requirements,
                                                all of which must be met.
                                              items:
                                                description: A selector requirement.
                                                properties:
                                                  key:
                                                    description: Label key that the
                                                      requirement applies to.
                                                    type: string
                                                  operator:
                                                    description: Operator that relates
                                                      the key to the values.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: Values to compare
                                                      with. Must be empty if the operator
                                                      is Exists or DoesNotExist.
                                                    items:
                                                      type: string
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        minDomains:
                                          description: Minimum number of eligible
                                            topology domains. Allowed only with DoNotSchedule.
                                          format: int32
                                          minimum: 1
                                          type: integer
                                        matchLabelKeys:
                                          description: Keys of labels that must have
                                            the same value on the counted pods as
                                            on the pod being scheduled.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        nodeAffinityPolicy:
                                          description: Whether the pod's node selector
                                            and node affinity are honored when calculating
                                            the skew. Defaults to Honor.
                                          enum:
                                          - Honor
                                          - Ignore
                                          type: string
                                        nodeTaintsPolicy:
                                          description: Whether node taints are honored
                                            when calculating the skew. Defaults to
                                            Ignore.
                                          enum:
                                          - Honor
                                          - Ignore
                                          type: string
                                      required:
                                      - maxSkew
                                      - topologyKey
                                      - whenUnsatisfiable
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  priorityClassName:
                                    description: Name of the PriorityClass of the
                                      pods.
                                    type: string
                                  runtimeClassName:
                                    description: Name of the RuntimeClass of the pods.
                                    type: string
                                  labels:
                                    additionalProperties:
                                      type: string
                                    description: Additional labels of the pods.
                                    type: object
                                  annotations:
                                    additionalProperties:
                                      type: string
                                    description: Additional annotations of the pods.
                                    type: object
                                  userIds:
                                    description: Source of the pods' user and group
                                      IDs. Defaults at creation to FromNamespace on
                                      OpenShift, and to Fixed elsewhere.
                                    enum:
                                    - Fixed
                                    - FromNamespace
                                    type: string
                                type: object
                              registrySettings:
                                description: Registry and pull settings for the component
                                  images.
                                properties:
                                  registry:
                                    description: Image registry, optionally with a
                                      path prefix. Defaults to registry.k8s.io.
                                    type: string
                                  imagePullPolicy:
                                    description: Image pull policy. Defaults to IfNotPresent.
                                    enum:
                                    - Always
                                    - IfNotPresent
                                    - Never
                                    type: string
                                  images:
                                    additionalProperties:
                                      description: An override of an image's repository
                                        or tag.
                                      properties:
                                        repository:
                                          description: Full image name without a tag,
                                            for example registry.example.com/k8s/apiserver.
                                            Defaults to the standard name in the configured
                                            registry.
                                          type: string
                                        tagSuffix:
                                          description: Suffix appended to the version
                                            in the tag, for example -fips. Defaults
                                            to none.
                                          type: string
                                        tag:
                                          description: Complete image tag. Allowed
                                            only for images whose version hcp does
                                            not depend on, such as CoreDNS.
                                          type: string
                                      type: object
                                    description: Image overrides, keyed by the standard
                                      image name without registry and tag, such as
                                      kube-apiserver or coredns/coredns.
                                    type: object
                                  imageDigests:
                                    additionalProperties:
                                      maxLength: 71
                                      pattern: '^(?:sha256:[0-9a-f]{64})$'
                                      type: string
                                    description: Digests (sha256:...) to pin images
                                      to, keyed by image name and tag, such as kube-apiserver:v1.36.3.
                                    type: object
                                  imagePullSecrets:
                                    description: Names of the Secrets used to pull
                                      images.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              startupTimeout:
                                description: Time that a component may take to start
                                  before it is restarted. Defaults to 5m.
                                maxLength: 100
                                pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                type: string
                                x-kubernetes-validations:
                                - rule: duration(self) >= duration('1m') && duration(self)
                                    <= duration('1h')
                                  message: use a duration from 1m to 1h
                                - rule: duration(self).getMilliseconds() % 1000 ==
                                    0
                                  message: use whole seconds
                            type: object
                          kubernetes:
                            description: Kubernetes version and configuration of the
                              tenant cluster.
                            properties:
                              featureGates:
                                additionalProperties:
                                  type: boolean
                                description: Feature gates of all components, by name.
                                type: object
                              admissionPlugins:
                                description: Changes to the API server's default admission
                                  plugins.
                                properties:
                                  enabled:
                                    description: Admission plugins to enable, for
                                      example AlwaysPullImages.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: set
                                  disabled:
                                    description: Default admission plugins to disable.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: set
                                type: object
                              kubelet:
                                description: Kubelet configuration, and settings for
                                  connections from the API servers to kubelets.
                                properties:
                                  cgroupDriver:
                                    description: Cgroup driver of the kubelets. Defaults
                                      to systemd.
                                    enum:
                                    - systemd
                                    - cgroupfs
                                    type: string
                                  preferredAddressTypes:
                                    description: Node address types that the API servers
                                      use to reach kubelets, in order of preference.
                                      Defaults to InternalIP, ExternalIP, Hostname.
                                    items:
                                      enum:
                                      - InternalIP
                                      - ExternalIP
                                      - Hostname
                                      - InternalDNS
                                      - ExternalDNS
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  configuration:
                                    description: Additional KubeletConfiguration fields,
                                      merged into kubeadm's defaults. Fields that
                                      hcp sets are rejected.
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                type: object
                              authentication:
                                description: Authentication settings of the API server.
                                properties:
                                  jwt:
                                    description: JWT authenticators for external issuers,
                                      whose tokens are accepted in addition to the
                                      tenant's own.
                                    items:
                                      description: A JWT authenticator.
                                      properties:
                                        issuer:
                                          description: OIDC provider that issues the
                                            tokens.
                                          properties:
                                            url:
                                              description: Issuer URL, which must
                                                match the iss claim. Must use https,
                                                and have no query or fragment.
                                              maxLength: 2048
                                              pattern: '^(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)$'
                                              type: string
                                            discoveryURL:
                                              description: URL of the discovery document,
                                                if it is not served under the issuer
                                                URL.
                                              maxLength: 2048
                                              pattern: '^(?:(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)?)$'
                                              type: string
                                            audiences:
                                              description: Accepted audiences. The
                                                aud claim must match at least one
                                                of them.
                                              items:
                                                minLength: 1
                                                type: string
                                              minItems: 1
                                              type: array
                                              x-kubernetes-list-type: set
                                            certificateAuthority:
                                              description: PEM-encoded CA certificates
                                                that verify the issuer's TLS certificate.
                                              type: string
                                          required:
                                          - url
                                          - audiences
                                          type: object
                                          x-kubernetes-validations:
                                          - rule: '!has(self.discoveryURL) || self.discoveryURL
                                              != self.url'
                                            message: 'remove discoveryURL: it must
                                              differ from url, which is used by default'
                                        claimMappings:
                                          description: Mappings from token claims
                                            to user attributes.
                                          properties:
                                            username:
                                              description: 'Mapping for the user name.
                                                Defaults to the sub claim, prefixed
                                                with the issuer URL and #.'
                                              properties:
                                                claim:
                                                  description: Name of the JWT claim
                                                    to use, for example email.
                                                  type: string
                                                prefix:
                                                  description: Prefix for the claim's
                                                    value. Required if claim is set;
                                                    may be empty.
                                                  type: string
                                                expression:
                                                  description: CEL expression that
                                                    produces the value, for example
                                                    'oidc:' + claims.email.
                                                  type: string
                                              type: object
                                              x-kubernetes-validations:
                                              - rule: '(has(self.claim) && self.claim
                                                  != '''') != (has(self.expression)
                                                  && self.expression != '''')'
                                                message: set claim or expression,
                                                  and not both
                                              - rule: '(has(self.claim) && self.claim
                                                  != '''') == has(self.prefix)'
                                                message: set prefix if claim is set
                                                  (an empty string means no prefix),
                                                  and omit it if expression is set
                                            groups:
                                              description: Mapping for the user's
                                                groups. Defaults to no groups.
                                              properties:
                                                claim:
                                                  description: Name of the JWT claim
                                                    to use, for example email.
                                                  type: string
                                                prefix:
                                                  description: Prefix for the claim's
                                                    value. Required if claim is set;
                                                    may be empty.
                                                  type: string
                                                expression:
                                                  description: CEL expression that
                                                    produces the value, for example
                                                    'oidc:' + claims.email.
                                                  type: string
                                              type: object
                                              x-kubernetes-validations:
                                              - rule: '(has(self.claim) && self.claim
                                                  != '''') != (has(self.expression)
                                                  && self.expression != '''')'
                                                message: set claim or expression,
                                                  and not both
                                              - rule: '(has(self.claim) && self.claim
                                                  != '''') == has(self.prefix)'
                                                message: set prefix if claim is set
                                                  (an empty string means no prefix),
                                                  and omit it if expression is set
                                            uid:
                                              description: Mapping for the user's
                                                UID. Defaults to no UID.
                                              properties:
                                                claim:
                                                  description: Name of the JWT claim
                                                    to use, for example sub.
                                                  type: string
                                                expression:
                                                  description: CEL expression that
                                                    produces the value, for example
                                                    claims.sub.
                                                  type: string
                                              type: object
                                              x-kubernetes-validations:
                                              - rule: '(has(self.claim) && self.claim
                                                  != '''') != (has(self.expression)
                                                  && self.expression != '''')'
                                                message: set claim or expression,
                                                  and not both
                                            extra:
                                              description: Mappings for extra user
                                                attributes. Defaults to none.
                                              items:
                                                description: An extra user attribute.
                                                properties:
                                                  key:
                                                    description: Key of the attribute,
                                                      in lower case and prefixed with
                                                      a domain, for example example.com/tenant.
                                                    type: string
                                                  valueExpression:
                                                    description: CEL expression that
                                                      produces the attribute's values,
                                                      for example claims.tenant.
                                                    type: string
                                                required:
                                                - key
                                                - valueExpression
                                                type: object
                                              maxItems: 32
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          type: object
                                        claimValidationRules:
                                          description: Rules that the claims of every
                                            token must satisfy.
                                          items:
                                            description: 'A claim validation rule:
                                              either a claim with its required value,
                                              or an expression.'
                                            properties:
                                              claim:
                                                description: Name of the required
                                                  claim.
                                                type: string
                                              requiredValue:
                                                description: Value that the claim
                                                  must have.
                                                type: string
                                              expression:
                                                description: CEL expression that must
                                                  evaluate to true.
                                                type: string
                                              message:
                                                description: Message that the API
                                                  server logs if the expression is
                                                  false.
                                                type: string
                                            type: object
                                            x-kubernetes-validations:
                                            - rule: '(has(self.claim) && self.claim
                                                != '''') != (has(self.expression)
                                                && self.expression != '''')'
                                              message: set claim or expression, and
                                                not both
                                            - rule: '(has(self.claim) && self.claim
                                                != '''') == has(self.requiredValue)'
                                              message: set requiredValue if claim
                                                is set, and omit it if expression
                                                is set
                                            - rule: '!(has(self.claim) && self.claim
                                                != '''') || !(has(self.message) &&
                                                self.message != '''')'
                                              message: 'remove message: it is allowed
                                                only with expression'
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        userValidationRules:
                                          description: Rules that every authenticated
                                            user must satisfy.
                                          items:
                                            description: A user validation rule.
                                            properties:
                                              expression:
                                                description: CEL expression that must
                                                  evaluate to true.
                                                minLength: 1
                                                type: string
                                              message:
                                                description: Message that the API
                                                  server logs if the expression is
                                                  false.
                                                type: string
                                            required:
                                            - expression
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      required:
                                      - issuer
                                      type: object
                                    maxItems: 64
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  anonymousAccess:
                                    description: Paths on which anonymous requests
                                      are accepted; RBAC still applies. Defaults to
                                      Everywhere.
                                    enum:
                                    - Everywhere
                                    - HealthAndJoining
                                    type: string
                                type: object
                              authorization:
                                description: Authorization settings of the API server.
                                properties:
                                  webhooks:
                                    description: Webhooks that authorize requests
                                      beside Node and RBAC, in the order of their
                                      calls.
                                    items:
                                      description: An authorization webhook.
                                      properties:
                                        name:
                                          description: Name of the webhook in the
                                            API server's metrics. Must be unique,
                                            and neither node nor rbac.
                                          maxLength: 253
                                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                          type: string
                                        secretName:
                                          description: Name of a Secret of type hcp.io/authorization
                                            with the key kubeconfig. Set either this
                                            or kubeconfigFile.
                                          maxLength: 253
                                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                          type: string
                                        kubeconfigFile:
                                          description: Absolute path of the webhook's
                                            kubeconfig in a volume that the API server
                                            mounts.
                                          type: string
                                        position:
                                          description: Whether the webhook is called
                                            before RBAC, where it can deny requests,
                                            or after it. Defaults to AfterRBAC.
                                          enum:
                                          - AfterRBAC
                                          - BeforeRBAC
                                          type: string
                                        failurePolicy:
                                          description: 'Decision if the webhook fails
                                            or does not answer. Defaults to NoOpinion:
                                            the next authorizer decides.'
                                          enum:
                                          - NoOpinion
                                          - Deny
                                          type: string
                                        timeout:
                                          description: Time limit of a call. Defaults
                                            to 3s.
                                          maxLength: 100
                                          pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                          type: string
                                          x-kubernetes-validations:
                                          - rule: duration(self) >= duration('1ms')
                                              && duration(self) <= duration('30s')
                                            message: use a duration from 1ms to 30s
                                        authorizedTTL:
                                          description: How long an answer that allows
                                            a request is cached. Defaults to 5m; 0s
                                            disables the cache.
                                          maxLength: 100
                                          pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                          type: string
                                          x-kubernetes-validations:
                                          - rule: duration(self) >= duration('0s')
                                              && duration(self) <= duration('24h')
                                            message: use a duration from 0s to 24h
                                        unauthorizedTTL:
                                          description: How long any other answer is
                                            cached. Defaults to 30s; 0s disables the
                                            cache.
                                          maxLength: 100
                                          pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                          type: string
                                          x-kubernetes-validations:
                                          - rule: duration(self) >= duration('0s')
                                              && duration(self) <= duration('24h')
                                            message: use a duration from 0s to 24h
                                        subjectAccessReviewVersion:
                                          description: API version of the SubjectAccessReview
                                            that is sent. Defaults to v1.
                                          enum:
                                          - v1
                                          - v1beta1
                                          type: string
                                        matchConditions:
                                          description: CEL expressions over the variable
                                            request. The webhook is called only if
                                            all are true.
                                          items:
                                            type: string
                                          maxItems: 63
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      required:
                                      - name
                                      type: object
                                    maxItems: 8
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              serviceAccountIssuer:
                                description: Issuer of ServiceAccount tokens, as an
                                  https URL. Defaults to https://kubernetes.default.svc.
                                  followed by the cluster domain.
                                maxLength: 2048
                                pattern: '^(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)$'
                                type: string
                              acceptedServiceAccountIssuers:
                                description: Additional issuers whose ServiceAccount
                                  tokens are accepted. When serviceAccountIssuer changes,
                                  hcp adds the previous issuer.
                                items:
                                  maxLength: 2048
                                  pattern: '^(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)$'
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                              auditPolicy:
                                description: Audit policy of the API server. If unset,
                                  audit logging is disabled.
                                properties:
                                  omitStages:
                                    description: Stages that are not logged.
                                    items:
                                      enum:
                                      - RequestReceived
                                      - ResponseStarted
                                      - ResponseComplete
                                      - Panic
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: set
                                  omitManagedFields:
                                    description: Whether to omit the managed fields
                                      of objects from the audit log.
                                    type: boolean
                                  rules:
                                    description: Audit rules. The first rule that
                                      matches a request applies.
                                    items:
                                      description: An audit rule. An unset field matches
                                        all requests.
                                      properties:
                                        level:
                                          description: Audit level at which matching
                                            requests are logged.
                                          enum:
                                          - None
                                          - Metadata
                                          - Request
                                          - RequestResponse
                                          type: string
                                        users:
                                          description: Users to match.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: set
                                        userGroups:
                                          description: User groups to match. A user
                                            matches if it is a member of any of them.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: set
                                        verbs:
                                          description: Verbs to match, for example
                                            create.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: set
                                        resources:
                                          description: Resources to match. Cannot
                                            be combined with nonResourceURLs.
                                          items:
                                            description: Resources of one API group.
                                            properties:
                                              group:
                                                description: Name of the API group.
                                                  Defaults to the core group.
                                                maxLength: 253
                                                pattern: '^(?:|\*|[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                                type: string
                                              resources:
                                                description: Resources to match, for
                                                  example pods, pods/log or pods/*.
                                                  Defaults to all resources of the
                                                  group.
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: set
                                              resourceNames:
                                                description: Names of the objects
                                                  to match.
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: set
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        namespaces:
                                          description: Namespaces to match. The empty
                                            string matches cluster-scoped resources.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: set
                                        nonResourceURLs:
                                          description: Non-resource URL paths to match,
                                            for example /healthz*.
                                          items:
                                            pattern: '^(?:\*|/[^*]*\*?)$'
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: set
                                        omitStages:
                                          description: Stages that are not logged,
                                            in addition to the policy's omitStages.
                                          items:
                                            enum:
                                            - RequestReceived
                                            - ResponseStarted
                                            - ResponseComplete
                                            - Panic
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: set
                                        omitManagedFields:
                                          description: Whether to omit managed fields
                                            from the audit log. Defaults to the policy's
                                            omitManagedFields.
                                          type: boolean
                                      required:
                                      - level
                                      type: object
                                      x-kubernetes-validations:
                                      - rule: '!has(self.nonResourceURLs) || self.nonResourceURLs.size()
                                          == 0 || ((!has(self.resources) || self.resources.size()
                                          == 0) && (!has(self.namespaces) || self.namespaces.size()
                                          == 0))'
                                        message: 'move nonResourceURLs to a separate
                                          rule: it cannot be combined with resources
                                          or namespaces'
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              encryptionAtRest:
                                description: Encryption of resources in the datastore.
                                  If unset, nothing is encrypted.
                                properties:
                                  provider:
                                    description: Encryption provider. Defaults to
                                      secretbox.
                                    enum:
                                    - secretbox
                                    - aesgcm
                                    - aescbc
                                    type: string
                                  kms:
                                    description: Whether to encrypt with controlPlane.kmsPlugin
                                      instead of the provider.
                                    type: boolean
                                  resources:
                                    description: Resources to encrypt, for example
                                      configmaps or widgets.example.com. Defaults
                                      to secrets.
                                    items:
                                      pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\..*)?|\*\..*)$'
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-list-type: set
                                type: object
                            type: object
                          networkProfile:
                            description: 'Network settings: the API server''s endpoint,
                              the tenant cluster''s CIDRs, and the control plane''s
                              egress.'
                            properties:
                              exposure:
                                description: Type of the API server's Service.
                                enum:
                                - LoadBalancer
                                - NodePort
                                - ClusterIP
                                type: string
                              loadBalancerClass:
                                description: Load balancer class of the Service. Allowed
                                  only with exposure LoadBalancer.
                                maxLength: 317
                                pattern: '^(?:(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)$'
                                type: string
                              loadBalancerSourceRanges:
                                description: Client CIDRs from which the load balancer
                                  accepts connections. Defaults to all clients. Allowed
                                  only with exposure LoadBalancer.
                                items:
                                  maxLength: 43
                                  type: string
                                  x-kubernetes-validations:
                                  - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                                    message: use a CIDR with no host bits set, for
                                      example 10.96.0.0/12
                                maxItems: 256
                                type: array
                                x-kubernetes-list-type: atomic
                              externalTrafficPolicy:
                                description: External traffic policy of the API server's
                                  Service. Defaults to Cluster. Allowed only with
                                  exposure LoadBalancer.
                                enum:
                                - Cluster
                                - Local
                                type: string
                              ipFamilies:
                                description: IP families of the Services of the API
                                  server and Konnectivity. Two require a dual-stack
                                  under cluster. The first cannot be changed. Defaults
                                  to the under cluster's primary family.
                                items:
                                  enum:
                                  - IPv4
                                  - IPv6
                                  type: string
                                maxItems: 2
                                type: array
                                x-kubernetes-list-type: atomic
                              serviceLabels:
                                additionalProperties:
                                  type: string
                                description: Additional labels of the API server's
                                  Service.
                                type: object
                              serviceAnnotations:
                                additionalProperties:
                                  type: string
                                description: Additional annotations of the API server's
                                  Service, for example for the load balancer. If an
                                  annotation requests an address, loadBalancerIP is
                                  not set.
                                type: object
                              address:
                                description: IP address at which clients reach the
                                  API server. If unset, it is assigned at creation.
                                maxLength: 39
                                type: string
                                x-kubernetes-validations:
                                - rule: isIP(self)
                                  message: write an IPv4 or IPv6 address, for example
                                    192.0.2.1 or 2001:db8::1
                                - rule: '!isIP(self) || !ip(self).isUnspecified()'
                                  message: 'use a specific IP address, not 0.0.0.0
                                    or ::'
                              hostname:
                                description: DNS name at which clients reach the API
                                  server. Defaults to the load balancer's host name,
                                  if it has no IP address.
                                type: string
                              port:
                                description: Port at which clients reach the API server.
                                  If unset, it is chosen at creation.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              nodePort:
                                description: Node port of the Service, if it differs
                                  from the port that clients use. Allowed only with
                                  exposure NodePort.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              certSANs:
                                description: Additional DNS names and IP addresses
                                  (SANs) for the API server's certificate.
                                items:
                                  maxLength: 255
                                  pattern: '^(?:(?:\*\.)?[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*|[0-9a-fA-F:]+)$'
                                  type: string
                                type: array
                                x-kubernetes-list-type: set
                              namedCertificates:
                                description: Names of Secrets with additional serving
                                  certificates, which the API server selects by SNI.
                                items:
                                  maxLength: 253
                                  pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                  type: string
                                maxItems: 16
                                type: array
                                x-kubernetes-list-type: atomic
                              serviceCidrs:
                                description: 'CIDRs for Service IPs: one, or one per
                                  IP family. Cannot be changed.'
                                items:
                                  maxLength: 43
                                  type: string
                                  x-kubernetes-validations:
                                  - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                                    message: use a CIDR with no host bits set, for
                                      example 10.96.0.0/12
                                maxItems: 2
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - rule: self.size() < 2 || !self.all(c, isCIDR(c))
                                    || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()
                                  message: use one CIDR, or one per IP family
                              podCidrs:
                                description: CIDRs for pod IPs, with the same IP families
                                  as serviceCidrs. Cannot be changed.
                                items:
                                  maxLength: 43
                                  type: string
                                  x-kubernetes-validations:
                                  - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                                    message: use a CIDR with no host bits set, for
                                      example 10.96.0.0/12
                                maxItems: 2
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - rule: self.size() < 2 || !self.all(c, isCIDR(c))
                                    || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()
                                  message: use one CIDR, or one per IP family
                              allocateNodeCidrs:
                                description: Whether the controller manager gives
                                  each node a part of podCidrs. Defaults to true.
                                type: boolean
                              clusterDomain:
                                description: DNS domain of the tenant cluster. Defaults
                                  to cluster.local. Cannot be changed.
                                maxLength: 230
                                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                type: string
                              dnsServiceIPs:
                                description: IP addresses of the tenant cluster's
                                  DNS Service. Defaults to the tenth address of each
                                  Service CIDR.
                                items:
                                  maxLength: 39
                                  type: string
                                  x-kubernetes-validations:
                                  - rule: isIP(self)
                                    message: write an IPv4 or IPv6 address, for example
                                      192.0.2.1 or 2001:db8::1
                                maxItems: 2
                                type: array
                                x-kubernetes-list-type: atomic
                              egressPolicy:
                                description: Egress policy of the control plane pods.
                                  Restricted blocks connections to the nodes and pods
                                  of the under cluster (management cluster).
                                enum:
                                - Restricted
                                - Unrestricted
                                type: string
                              egressExceptions:
                                description: CIDRs in the under cluster (management
                                  cluster) that the control plane pods may connect
                                  to even if egressPolicy is Restricted.
                                items:
                                  maxLength: 43
                                  type: string
                                  x-kubernetes-validations:
                                  - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                                    message: use a CIDR with no host bits set, for
                                      example 10.96.0.0/12
                                maxItems: 64
                                type: array
                                x-kubernetes-list-type: atomic
                              underClusterCidrs:
                                description: Node and pod CIDRs of the under cluster
                                  (management cluster). If unset, they are detected
                                  when egress is first restricted.
                                items:
                                  maxLength: 43
                                  type: string
                                  x-kubernetes-validations:
                                  - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                                    message: use a CIDR with no host bits set, for
                                      example 10.96.0.0/12
                                maxItems: 64
                                type: array
                                x-kubernetes-list-type: atomic
                              sharesAddress:
                                description: Shares the load balancer's address with
                                  other tenants. The API server and Konnectivity each
                                  get their Service's node port as their port.
                                type: boolean
                              gateway:
                                description: Gateway through which clients reach the
                                  tenant, at hostname and port, by TLS passthrough.
                                properties:
                                  name:
                                    description: Name of the Gateway.
                                    maxLength: 253
                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                    type: string
                                  namespace:
                                    description: Namespace of the Gateway. Defaults
                                      to the tenant's namespace.
                                    maxLength: 253
                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                    type: string
                                  sectionName:
                                    description: Name of the listener. Defaults to
                                      all listeners that accept the tenant's names.
                                    maxLength: 253
                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                    type: string
                                required:
                                - name
                                type: object
                              ownRoutes:
                                description: Like gateway, for a proxy whose routes
                                  you create yourself, such as an Ingress controller
                                  with TLS passthrough.
                                type: boolean
                            type: object
                            x-kubernetes-validations:
                            - rule: '!has(self.address) || !(has(self.gateway) ||
                                self.?ownRoutes.orValue(false)) || self.address in
                                [''198.18.0.2'', ''198.19.255.2'', ''192.88.99.2'',
                                ''2001:2::2'', ''2001:2:0:ffff::2'']'
                              message: 'remove address: clients reach the tenant at
                                its hostname'
                            - rule: '!has(self.loadBalancerClass) || (!has(self.exposure)
                                || self.exposure == ''LoadBalancer'')'
                              message: remove loadBalancerClass, or set exposure to
                                LoadBalancer
                            - rule: '!has(self.externalTrafficPolicy) || (!has(self.exposure)
                                || self.exposure == ''LoadBalancer'')'
                              message: remove externalTrafficPolicy, or set exposure
                                to LoadBalancer
                            - rule: '!has(self.loadBalancerSourceRanges) || self.loadBalancerSourceRanges.size()
                                == 0 || (!has(self.exposure) || self.exposure == ''LoadBalancer'')'
                              message: remove loadBalancerSourceRanges, or set exposure
                                to LoadBalancer
                            - rule: '!has(self.serviceCidrs) || !has(self.podCidrs)
                                || self.serviceCidrs.size() == 0 || self.podCidrs.size()
                                == 0 || !self.serviceCidrs.all(c, isCIDR(c)) || !self.podCidrs.all(c,
                                isCIDR(c)) || self.podCidrs.map(c, cidr(c).ip().family())
                                == self.serviceCidrs.map(c, cidr(c).ip().family())'
                              message: use the same IP families in podCidrs as in
                                serviceCidrs, in the same order
                          dataStore:
                            description: Datastore for the tenant's API objects.
                            properties:
                              name:
                                description: Name of a shared DataStore in the same
                                  namespace. If unset, the tenant gets a dedicated
                                  etcd. Can be changed only together with moveFrom.
                                maxLength: 40
                                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                                type: string
                              moveFrom:
                                description: 'Datastore that has the tenant''s data:
                                  the name of a DataStore, or DedicatedEtcd. Setting
                                  it permits a change of name, which moves the data.
                                  Removing it after the move deletes the former copy.'
                                maxLength: 40
                                pattern: '^(?:(?:DedicatedEtcd|[a-z0-9](?:[-a-z0-9]*[a-z0-9])?))$'
                                type: string
                              quota:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Storage quota, at least 16Mi. A tenant
                                  over its quota cannot create objects. Defaults to
                                  no quota.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: use a size below 8192Pi
                                - rule: quantity(string(self)).compareTo(quantity('16Mi'))
                                    >= 0
                                  message: use at least 16Mi
                              etcd:
                                description: Settings of the tenant's dedicated etcd.
                                properties:
                                  members:
                                    description: 'Number of etcd members: 1 or 3.
                                      Can be increased from 1 to 3. Defaults to 1.'
                                    format: int32
                                    type: integer
                                  quotaBackendBytes:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Maximum size of the etcd database,
                                      from 64Mi to 16Gi. Defaults to 2Gi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: use a size below 8192Pi
                                    - rule: quantity(string(self)).compareTo(quantity('64Mi'))
                                        >= 0 && quantity(string(self)).compareTo(quantity('16Gi'))
                                        <= 0
                                      message: use a size from 64Mi to 16Gi
                                  heartbeatInterval:
                                    description: Interval between the leader's heartbeats,
                                      from 10ms to 10s. Defaults to 100ms.
                                    maxLength: 100
                                    pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                    type: string
                                    x-kubernetes-validations:
                                    - rule: duration(self) >= duration('10ms') &&
                                        duration(self) <= duration('10s')
                                      message: use a duration from 10ms to 10s
                                  electionTimeout:
                                    description: Time without a heartbeat after which
                                      a member starts an election, from 5 times heartbeatInterval
                                      to 50s. Defaults to 1s.
                                    maxLength: 100
                                    pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                    type: string
                                    x-kubernetes-validations:
                                    - rule: duration(self) >= duration('0s') && duration(self)
                                        <= duration('50s')
                                      message: use a duration from 0s to 50s
                                  snapshotCount:
                                    description: Number of committed transactions
                                      that trigger a Raft snapshot. Defaults to 10000.
                                    format: int64
                                    minimum: 1
                                    type: integer
                                  extraArgs:
                                    additionalProperties:
                                      type: string
                                    description: Additional flags of etcd, without
                                      leading dashes. Flags that hcp sets are rejected.
                                    type: object
                                  env:
                                    additionalProperties:
                                      type: string
                                    description: Additional environment variables
                                      of the container. Must not contain secrets.
                                      Not supported by the local backend.
                                    type: object
                                  resources:
                                    description: Compute resources of the container.
                                    properties:
                                      requests:
                                        description: Minimum compute resources reserved
                                          for the container. In a TenantControlPlane,
                                          unset values get a default that depends
                                          on the container.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                      limits:
                                        description: Maximum compute resources allowed.
                                          For the API server, controller manager,
                                          scheduler and etcd, the memory limit defaults
                                          to at least 10 times the memory request.
                                          Other limits are unset by default.
                                        properties:
                                          cpu:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of CPU, for example
                                              250m.
                                            maxLength: 30
                                            maximum: 999999
                                            minimum: 0
                                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                            x-kubernetes-int-or-string: true
                                          memory:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            description: Amount of memory, for example
                                              512Mi.
                                            exclusiveMaximum: true
                                            maxLength: 30
                                            maximum: 1000000000000000000
                                            minimum: 0
                                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                            x-kubernetes-int-or-string: true
                                            x-kubernetes-validations:
                                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                < 0
                                              message: use a size below 8192Pi
                                        type: object
                                    type: object
                                  storage:
                                    description: Persistent volume of each member.
                                    properties:
                                      size:
                                        anyOf:
                                        - type: integer
                                        - type: string
                                        description: Size of the volume, at least
                                          twice quotaBackendBytes. Defaults to three
                                          times quotaBackendBytes plus 2Gi. Can be
                                          increased if the StorageClass allows volume
                                          expansion.
                                        exclusiveMaximum: true
                                        maxLength: 30
                                        maximum: 1000000000000000000
                                        minimum: 0
                                        pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                        x-kubernetes-int-or-string: true
                                        x-kubernetes-validations:
                                        - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                            < 0
                                          message: use a size below 8192Pi
                                      storageClassName:
                                        description: Name of the StorageClass of the
                                          volume.
                                        type: string
                                    type: object
                                  pods:
                                    description: Scheduling settings and metadata
                                      of the pods. By default, the pods are spread
                                      across nodes.
                                    properties:
                                      nodeSelector:
                                        additionalProperties:
                                          type: string
                                        description: Labels that a node must have
                                          to run the pods.
                                        type: object
                                      tolerations:
                                        description: Tolerations of the pods.
                                        items:
                                          description: A toleration for matching node
                                            taints.
                                          properties:
                                            key:
                                              description: Taint key to match. If
                                                unset, all keys match, and the operator
                                                must be Exists.
                                              type: string
                                            operator:
                                              description: Operator that relates the
                                                key to the value. Defaults to Equal.
                                              enum:
                                              - Equal
                                              - Exists
                                              type: string
                                            value:
                                              description: Taint value to match. Not
                                                allowed with operator Exists.
                                              type: string
                                            effect:
                                              description: Taint effect to match.
                                                Defaults to all effects.
                                              enum:
                                              - NoSchedule
                                              - PreferNoSchedule
                                              - NoExecute
                                              type: string
                                            tolerationSeconds:
                                              description: Number of seconds for which
                                                the taint is tolerated. Defaults to
                                                forever. Allowed only with effect
                                                NoExecute.
                                              format: int64
                                              type: integer
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      affinity:
                                        description: Node affinity, pod affinity and
                                          pod anti-affinity rules of the pods.
                                        properties:
                                          nodeAffinity:
                                            description: Node affinity scheduling
                                              rules.
                                            properties:
                                              requiredDuringSchedulingIgnoredDuringExecution:
                                                description: Requirements that a node
                                                  must meet for the pod to be scheduled
                                                  on it.
                                                properties:
                                                  nodeSelectorTerms:
                                                    description: Node selector terms.
                                                      A node must match at least one.
                                                    items:
                                                      description: A node selector
                                                        term, which matches nodes
                                                        that meet all of its requirements.
                                                      properties:
                                                        matchExpressions:
                                                          description: Requirements
                                                            on the node's labels.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                        matchFields:
                                                          description: Requirements
                                                            on the node's fields.
                                                            Only metadata.name is
                                                            supported.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                    type: array
                                                    x-kubernetes-list-type: atomic
                                                type: object
                                              preferredDuringSchedulingIgnoredDuringExecution:
                                                description: Weighted node selector
                                                  terms. The scheduler prefers nodes
                                                  that match them.
                                                items:
                                                  description: A weighted preference
                                                    for nodes.
                                                  properties:
                                                    weight:
                                                      description: Weight of the term,
                                                        from 1 to 100.
                                                      format: int32
                                                      maximum: 100
                                                      minimum: 1
                                                      type: integer
                                                    preference:
                                                      description: Node selector term
                                                        that the weight applies to.
                                                      properties:
                                                        matchExpressions:
                                                          description: Requirements
                                                            on the node's labels.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                        matchFields:
                                                          description: Requirements
                                                            on the node's fields.
                                                            Only metadata.name is
                                                            supported.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                  required:
                                                  - weight
                                                  - preference
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          podAffinity:
                                            description: Pod affinity scheduling rules,
                                              for co-locating the pods with other
                                              pods.
                                            properties:
                                              requiredDuringSchedulingIgnoredDuringExecution:
                                                description: Terms that must all be
                                                  satisfied for the pod to be scheduled.
                                                items:
                                                  description: A pod affinity term,
                                                    which matches the topology domains
                                                    in which the selected pods run.
                                                  properties:
                                                    topologyKey:
                                                      description: Key of the node
                                                        label whose values define
                                                        the topology domains.
                                                      type: string
                                                    labelSelector:
                                                      description: Label selector
                                                        for the pods that the term
                                                        refers to. If unset, no pods
                                                        match.
                                                      properties:
                                                        matchLabels:
                                                          additionalProperties:
                                                            type: string
                                                          description: Labels that
                                                            must have exactly these
                                                            values.
                                                          type: object
                                                        matchExpressions:
                                                          description: Label selector
                                                            requirements, all of which
                                                            must be met.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                    namespaces:
                                                      description: Namespaces of the
                                                        selected pods. If both this
                                                        and namespaceSelector are
                                                        unset, the tenant's namespace
                                                        is used.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    namespaceSelector:
                                                      description: Label selector
                                                        for additional namespaces
                                                        of the selected pods.
                                                      properties:
                                                        matchLabels:
                                                          additionalProperties:
                                                            type: string
                                                          description: Labels that
                                                            must have exactly these
                                                            values.
                                                          type: object
                                                        matchExpressions:
                                                          description: Label selector
                                                            requirements, all of which
                                                            must be met.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                    matchLabelKeys:
                                                      description: Keys of labels
                                                        that must have the same value
                                                        on the selected pods as on
                                                        the pod being scheduled.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    mismatchLabelKeys:
                                                      description: Keys of labels
                                                        that must have a different
                                                        value on the selected pods
                                                        than on the pod being scheduled.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  required:
                                                  - topologyKey
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                              preferredDuringSchedulingIgnoredDuringExecution:
                                                description: Weighted terms that the
                                                  scheduler tries to satisfy.
                                                items:
                                                  description: A weighted pod affinity
                                                    or anti-affinity term.
                                                  properties:
                                                    weight:
                                                      description: Weight of the term,
                                                        from 1 to 100.
                                                      format: int32
                                                      maximum: 100
                                                      minimum: 1
                                                      type: integer
                                                    podAffinityTerm:
                                                      description: Pod affinity term
                                                        that the weight applies to.
                                                      properties:
                                                        topologyKey:
                                                          description: Key of the
                                                            node label whose values
                                                            define the topology domains.
                                                          type: string
                                                        labelSelector:
                                                          description: Label selector
                                                            for the pods that the
                                                            term refers to. If unset,
                                                            no pods match.
                                                          properties:
                                                            matchLabels:
                                                              additionalProperties:
                                                                type: string
                                                              description: Labels
                                                                that must have exactly
                                                                these values.
                                                              type: object
                                                            matchExpressions:
                                                              description: Label selector
                                                                requirements, all
                                                                of which must be met.
                                                              items:
                                                                description: A selector
                                                                  requirement.
                                                                properties:
                                                                  key:
                                                                    description: Label
                                                                      key that the
                                                                      requirement
                                                                      applies to.
                                                                    type: string
                                                                  operator:
                                                                    description: Operator
                                                                      that relates
                                                                      the key to the
                                                                      values.
                                                                    enum:
                                                                    - In
                                                                    - NotIn
                                                                    - Exists
                                                                    - DoesNotExist
                                                                    - Gt
                                                                    - Lt
                                                                    type: string
                                                                  values:
                                                                    description: Values
                                                                      to compare with.
                                                                      Must be empty
                                                                      if the operator
                                                                      is Exists or
                                                                      DoesNotExist.
                                                                    items:
                                                                      type: string
                                                                    type: array
                                                                    x-kubernetes-list-type: atomic
                                                                required:
                                                                - key
                                                                - operator
                                                                type: object
                                                              type: array
                                                              x-kubernetes-list-type: atomic
                                                          type: object
                                                        namespaces:
                                                          description: Namespaces
                                                            of the selected pods.
                                                            If both this and namespaceSelector
                                                            are unset, the tenant's
                                                            namespace is used.
                                                          items:
                                                            type: string
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                        namespaceSelector:
                                                          description: Label selector
                                                            for additional namespaces
                                                            of the selected pods.
                                                          properties:
                                                            matchLabels:
                                                              additionalProperties:
                                                                type: string
                                                              description: Labels
                                                                that must have exactly
                                                                these values.
                                                              type: object
                                                            matchExpressions:
                                                              description: Label selector
                                                                requirements, all
                                                                of which must be met.
                                                              items:
                                                                description: A selector
                                                                  requirement.
                                                                properties:
                                                                  key:
                                                                    description: Label
                                                                      key that the
                                                                      requirement
                                                                      applies to.
                                                                    type: string
                                                                  operator:
                                                                    description: Operator
                                                                      that relates
                                                                      the key to the
                                                                      values.
                                                                    enum:
                                                                    - In
                                                                    - NotIn
                                                                    - Exists
                                                                    - DoesNotExist
                                                                    - Gt
                                                                    - Lt
                                                                    type: string
                                                                  values:
                                                                    description: Values
                                                                      to compare with.
                                                                      Must be empty
                                                                      if the operator
                                                                      is Exists or
                                                                      DoesNotExist.
                                                                    items:
                                                                      type: string
                                                                    type: array
                                                                    x-kubernetes-list-type: atomic
                                                                required:
                                                                - key
                                                                - operator
                                                                type: object
                                                              type: array
                                                              x-kubernetes-list-type: atomic
                                                          type: object
                                                        matchLabelKeys:
                                                          description: Keys of labels
                                                            that must have the same
                                                            value on the selected
                                                            pods as on the pod being
                                                            scheduled.
                                                          items:
                                                            type: string
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                        mismatchLabelKeys:
                                                          description: Keys of labels
                                                            that must have a different
                                                            value on the selected
                                                            pods than on the pod being
                                                            scheduled.
                                                          items:
                                                            type: string
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      required:
                                                      - topologyKey
                                                      type: object
                                                  required:
                                                  - weight
                                                  - podAffinityTerm
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                          podAntiAffinity:
                                            description: Pod anti-affinity scheduling
                                              rules, for separating the pods from
                                              other pods.
                                            properties:
                                              requiredDuringSchedulingIgnoredDuringExecution:
                                                description: Terms that must all be
                                                  satisfied for the pod to be scheduled.
                                                items:
                                                  description: A pod affinity term,
                                                    which matches the topology domains
                                                    in which the selected pods run.
                                                  properties:
                                                    topologyKey:
                                                      description: Key of the node
                                                        label whose values define
                                                        the topology domains.
                                                      type: string
                                                    labelSelector:
                                                      description: Label selector
                                                        for the pods that the term
                                                        refers to. If unset, no pods
                                                        match.
                                                      properties:
                                                        matchLabels:
                                                          additionalProperties:
                                                            type: string
                                                          description: Labels that
                                                            must have exactly these
                                                            values.
                                                          type: object
                                                        matchExpressions:
                                                          description: Label selector
                                                            requirements, all of which
                                                            must be met.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                    namespaces:
                                                      description: Namespaces of the
                                                        selected pods. If both this
                                                        and namespaceSelector are
                                                        unset, the tenant's namespace
                                                        is used.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    namespaceSelector:
                                                      description: Label selector
                                                        for additional namespaces
                                                        of the selected pods.
                                                      properties:
                                                        matchLabels:
                                                          additionalProperties:
                                                            type: string
                                                          description: Labels that
                                                            must have exactly these
                                                            values.
                                                          type: object
                                                        matchExpressions:
                                                          description: Label selector
                                                            requirements, all of which
                                                            must be met.
                                                          items:
                                                            description: A selector
                                                              requirement.
                                                            properties:
                                                              key:
                                                                description: Label
                                                                  key that the requirement
                                                                  applies to.
                                                                type: string
                                                              operator:
                                                                description: Operator
                                                                  that relates the
                                                                  key to the values.
                                                                enum:
                                                                - In
                                                                - NotIn
                                                                - Exists
                                                                - DoesNotExist
                                                                - Gt
                                                                - Lt
                                                                type: string
                                                              values:
                                                                description: Values
                                                                  to compare with.
                                                                  Must be empty if
                                                                  the operator is
                                                                  Exists or DoesNotExist.
                                                                items:
                                                                  type: string
                                                                type: array
                                                                x-kubernetes-list-type: atomic
                                                            required:
                                                            - key
                                                            - operator
                                                            type: object
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      type: object
                                                    matchLabelKeys:
                                                      description: Keys of labels
                                                        that must have the same value
                                                        on the selected pods as on
                                                        the pod being scheduled.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                    mismatchLabelKeys:
                                                      description: Keys of labels
                                                        that must have a different
                                                        value on the selected pods
                                                        than on the pod being scheduled.
                                                      items:
                                                        type: string
                                                      type: array
                                                      x-kubernetes-list-type: atomic
                                                  required:
                                                  - topologyKey
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                              preferredDuringSchedulingIgnoredDuringExecution:
                                                description: Weighted terms that the
                                                  scheduler tries to satisfy.
                                                items:
                                                  description: A weighted pod affinity
                                                    or anti-affinity term.
                                                  properties:
                                                    weight:
                                                      description: Weight of the term,
                                                        from 1 to 100.
                                                      format: int32
                                                      maximum: 100
                                                      minimum: 1
                                                      type: integer
                                                    podAffinityTerm:
                                                      description: Pod affinity term
                                                        that the weight applies to.
                                                      properties:
                                                        topologyKey:
                                                          description: Key of the
                                                            node label whose values
                                                            define the topology domains.
                                                          type: string
                                                        labelSelector:
                                                          description: Label selector
                                                            for the pods that the
                                                            term refers to. If unset,
                                                            no pods match.
                                                          properties:
                                                            matchLabels:
                                                              additionalProperties:
                                                                type: string
                                                              description: Labels
                                                                that must have exactly
                                                                these values.
                                                              type: object
                                                            matchExpressions:
                                                              description: Label selector
                                                                requirements, all
                                                                of which must be met.
                                                              items:
                                                                description: A selector
                                                                  requirement.
                                                                properties:
                                                                  key:
                                                                    description: Label
                                                                      key that the
                                                                      requirement
                                                                      applies to.
                                                                    type: string
                                                                  operator:
                                                                    description: Operator
                                                                      that relates
                                                                      the key to the
                                                                      values.
                                                                    enum:
                                                                    - In
                                                                    - NotIn
                                                                    - Exists
                                                                    - DoesNotExist
                                                                    - Gt
                                                                    - Lt
                                                                    type: string
                                                                  values:
                                                                    description: Values
                                                                      to compare with.
                                                                      Must be empty
                                                                      if the operator
                                                                      is Exists or
                                                                      DoesNotExist.
                                                                    items:
                                                                      type: string
                                                                    type: array
                                                                    x-kubernetes-list-type: atomic
                                                                required:
                                                                - key
                                                                - operator
                                                                type: object
                                                              type: array
                                                              x-kubernetes-list-type: atomic
                                                          type: object
                                                        namespaces:
                                                          description: Namespaces
                                                            of the selected pods.
                                                            If both this and namespaceSelector
                                                            are unset, the tenant's
                                                            namespace is used.
                                                          items:
                                                            type: string
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                        namespaceSelector:
                                                          description: Label selector
                                                            for additional namespaces
                                                            of the selected pods.
                                                          properties:
                                                            matchLabels:
                                                              additionalProperties:
                                                                type: string
                                                              description: Labels
                                                                that must have exactly
                                                                these values.
                                                              type: object
                                                            matchExpressions:
                                                              description: Label selector
                                                                requirements, all
                                                                of which must be met.
                                                              items:
                                                                description: A selector
                                                                  requirement.
                                                                properties:
                                                                  key:
                                                                    description: Label
                                                                      key that the
                                                                      requirement
                                                                      applies to.
                                                                    type: string
                                                                  operator:
                                                                    description: Operator
                                                                      that relates
                                                                      the key to the
                                                                      values.
                                                                    enum:
                                                                    - In
                                                                    - NotIn
                                                                    - Exists
                                                                    - DoesNotExist
                                                                    - Gt
                                                                    - Lt
                                                                    type: string
                                                                  values:
                                                                    description: Values
                                                                      to compare with.
                                                                      Must be empty
                                                                      if the operator
                                                                      is Exists or
                                                                      DoesNotExist.
                                                                    items:
                                                                      type: string
                                                                    type: array
                                                                    x-kubernetes-list-type: atomic
                                                                required:
                                                                - key
                                                                - operator
                                                                type: object
                                                              type: array
                                                              x-kubernetes-list-type: atomic
                                                          type: object
                                                        matchLabelKeys:
                                                          description: Keys of labels
                                                            that must have the same
                                                            value on the selected
                                                            pods as on the pod being
                                                            scheduled.
                                                          items:
                                                            type: string
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                        mismatchLabelKeys:
                                                          description: Keys of labels
                                                            that must have a different
                                                            value on the selected
                                                            pods than on the pod being
                                                            scheduled.
                                                          items:
                                                            type: string
                                                          type: array
                                                          x-kubernetes-list-type: atomic
                                                      required:
                                                      - topologyKey
                                                      type: object
                                                  required:
                                                  - weight
                                                  - podAffinityTerm
                                                  type: object
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            type: object
                                        type: object
                                      topologySpreadConstraints:
                                        description: Topology spread constraints of
                                          the pods. Each replaces the default constraint
                                          with the same topologyKey.
                                        items:
                                          description: A constraint on how pods are
                                            spread across topology domains.
                                          properties:
                                            maxSkew:
                                              description: Maximum difference in the
                                                number of matching pods between topology
                                                domains, at least 1.
                                              format: int32
                                              minimum: 1
                                              type: integer
                                            topologyKey:
                                              description: Key of the node label whose
                                                values define the topology domains.
                                              type: string
                                            whenUnsatisfiable:
                                              description: Action to take if a pod
                                                cannot satisfy the constraint.
                                              enum:
                                              - DoNotSchedule
                                              - ScheduleAnyway
                                              type: string
                                            labelSelector:
                                              description: Label selector for the
                                                pods to count. Defaults to the pods
                                                that this constraint is set on.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels that must have
                                                    exactly these values.
                                                  type: object
                                                matchExpressions:
                                                  description: Label selector requirements,
                                                    all of which must be met.
                                                  items:
                                                    description: A selector requirement.
                                                    properties:
                                                      key:
                                                        description: Label key that
                                                          the requirement applies
                                                          to.
                                                        type: string
                                                      operator:
                                                        description: Operator that
                                                          relates the key to the values.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: Values to compare
                                                          with. Must be empty if the
                                                          operator is Exists or DoesNotExist.
                                                        items:
                                                          type: string
                                                        type: array
                                                        x-kubernetes-list-type: atomic
                                                    required:
                                                    - key
                                                    - operator
                                                    type: object
                                                  type: array
                                                  x-kubernetes-list-type: atomic
                                              type: object
                                            minDomains:
                                              description: Minimum number of eligible
                                                topology domains. Allowed only with
                                                DoNotSchedule.
                                              format: int32
                                              minimum: 1
                                              type: integer
                                            matchLabelKeys:
                                              description: Keys of labels that must
                                                have the same value on the counted
                                                pods as on the pod being scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            nodeAffinityPolicy:
                                              description: Whether the pod's node
                                                selector and node affinity are honored
                                                when calculating the skew. Defaults
                                                to Honor.
                                              enum:
                                              - Honor
                                              - Ignore
                                              type: string
                                            nodeTaintsPolicy:
                                              description: Whether node taints are
                                                honored when calculating the skew.
                                                Defaults to Ignore.
                                              enum:
                                              - Honor
                                              - Ignore
                                              type: string
                                          required:
                                          - maxSkew
                                          - topologyKey
                                          - whenUnsatisfiable
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      priorityClassName:
                                        description: Name of the PriorityClass of
                                          the pods.
                                        type: string
                                      runtimeClassName:
                                        description: Name of the RuntimeClass of the
                                          pods.
                                        type: string
                                      labels:
                                        additionalProperties:
                                          type: string
                                        description: Additional labels of the pods.
                                        type: object
                                      annotations:
                                        additionalProperties:
                                          type: string
                                        description: Additional annotations of the
                                          pods.
                                        type: object
                                      userIds:
                                        description: Source of the pods' user and
                                          group IDs. Defaults at creation to FromNamespace
                                          on OpenShift, and to Fixed elsewhere.
                                        enum:
                                        - Fixed
                                        - FromNamespace
                                        type: string
                                    type: object
                                type: object
                                x-kubernetes-validations:
                                - rule: duration(self.?heartbeatInterval.orValue('100ms'))
                                    + duration(self.?heartbeatInterval.orValue('100ms'))
                                    + duration(self.?heartbeatInterval.orValue('100ms'))
                                    + duration(self.?heartbeatInterval.orValue('100ms'))
                                    + duration(self.?heartbeatInterval.orValue('100ms'))
                                    <= duration(self.?electionTimeout.orValue('1s'))
                                  message: use an electionTimeout of at least 5 times
                                    the heartbeatInterval
                            type: object
                          pki:
                            description: Settings of the tenant's CAs, certificates
                              and keys.
                            properties:
                              keyAlgorithm:
                                description: Algorithm of new keys. Defaults to ECDSA-P256.
                                enum:
                                - ECDSA-P256
                                - RSA-2048
                                - RSA-3072
                                - RSA-4096
                                type: string
                              leafValidity:
                                description: Validity period of new leaf certificates,
                                  from 1h to 8760h (365 days). Defaults to 8760h.
                                maxLength: 100
                                pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                type: string
                                x-kubernetes-validations:
                                - rule: duration(self) >= duration('1h') && duration(self)
                                    <= duration('8760h')
                                  message: use a duration from 1h to 8760h
                              authorityValidity:
                                description: Validity period of new CAs, from 720h
                                  to 262992h (30 years). Defaults to 87600h. Cannot
                                  be changed.
                                maxLength: 100
                                pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                type: string
                                x-kubernetes-validations:
                                - rule: duration(self) >= duration('720h') && duration(self)
                                    <= duration('262992h')
                                  message: use a duration from 720h to 262992h
                              authorities:
                                description: User-provided CAs, as Secrets of type
                                  kubernetes.io/tls.
                                properties:
                                  cluster:
                                    description: Cluster CA, which signs the certificates
                                      of the API server and its clients.
                                    properties:
                                      secretName:
                                        description: Name of the Secret with the CA,
                                          in the tenant's namespace. Cannot be changed.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                    type: object
                                  frontProxy:
                                    description: Front-proxy CA, which signs the client
                                      certificate for requests to extension API servers.
                                    properties:
                                      secretName:
                                        description: Name of the Secret with the CA,
                                          in the tenant's namespace. Cannot be changed.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                    type: object
                                  etcd:
                                    description: CA that signs the etcd certificates.
                                    properties:
                                      secretName:
                                        description: Name of the Secret with the CA,
                                          in the tenant's namespace. Cannot be changed.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                    type: object
                                type: object
                                x-kubernetes-validations:
                                - rule: '!has(self.cluster) || !has(self.cluster.secretName)
                                    || !has(self.frontProxy) || !has(self.frontProxy.secretName)
                                    || self.cluster.secretName != self.frontProxy.secretName'
                                  message: 'use a different Secret for each CA: a
                                    certificate signed by one CA must not be trusted
                                    by the others'
                                - rule: '!has(self.cluster) || !has(self.cluster.secretName)
                                    || !has(self.etcd) || !has(self.etcd.secretName)
                                    || self.cluster.secretName != self.etcd.secretName'
                                  message: 'use a different Secret for each CA: a
                                    certificate signed by one CA must not be trusted
                                    by the others'
                                - rule: '!has(self.frontProxy) || !has(self.frontProxy.secretName)
                                    || !has(self.etcd) || !has(self.etcd.secretName)
                                    || self.frontProxy.secretName != self.etcd.secretName'
                                  message: 'use a different Secret for each CA: a
                                    certificate signed by one CA must not be trusted
                                    by the others'
                              rotation:
                                description: Policy for automatic key rotation. If
                                  unset, keys are rotated only on request.
                                properties:
                                  interval:
                                    description: Age at which a key is rotated, from
                                      24h to 87600h.
                                    maxLength: 100
                                    pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                    type: string
                                    x-kubernetes-validations:
                                    - rule: duration(self) >= duration('24h') && duration(self)
                                        <= duration('87600h')
                                      message: use a duration from 24h to 87600h
                                  keys:
                                    description: CAs and keys to rotate. Defaults
                                      to all that the tenant has, except user-provided
                                      CAs.
                                    items:
                                      enum:
                                      - ClusterAuthority
                                      - EtcdAuthority
                                      - FrontProxyAuthority
                                      - ServiceAccountKey
                                      - EncryptionKeys
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: set
                                  overlap:
                                    description: Period during which the old cluster
                                      CA and ServiceAccount key remain valid, at most
                                      8760h. Defaults to 24h.
                                    maxLength: 100
                                    pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                    type: string
                                    x-kubernetes-validations:
                                    - rule: duration(self) >= duration('0s') && duration(self)
                                        <= duration('8760h')
                                      message: use a duration from 0s to 8760h
                                  nodeJobs:
                                    description: Whether hcp may run privileged Jobs
                                      to update the nodes. Defaults to true.
                                    type: boolean
                                required:
                                - interval
                                type: object
                            type: object
                            x-kubernetes-validations:
                            - rule: '!has(self.leafValidity) || !has(self.authorityValidity)
                                || duration(self.leafValidity) < duration(self.authorityValidity)'
                              message: 'use a leafValidity shorter than authorityValidity:
                                a certificate cannot outlive its CA'
                          addons:
                            description: Add-ons and manifests that hcp installs in
                              the tenant cluster.
                            properties:
                              coreDNS:
                                description: CoreDNS add-on, which provides DNS for
                                  Services and pods.
                                properties:
                                  enabled:
                                    description: Whether CoreDNS runs in the tenant
                                      cluster. Defaults to false.
                                    type: boolean
                                  tolerations:
                                    description: Taints that CoreDNS tolerates, in
                                      addition to CriticalAddonsOnly.
                                    items:
                                      description: A toleration for matching node
                                        taints.
                                      properties:
                                        key:
                                          description: Taint key to match. If unset,
                                            all keys match, and the operator must
                                            be Exists.
                                          type: string
                                        operator:
                                          description: Operator that relates the key
                                            to the value. Defaults to Equal.
                                          enum:
                                          - Equal
                                          - Exists
                                          type: string
                                        value:
                                          description: Taint value to match. Not allowed
                                            with operator Exists.
                                          type: string
                                        effect:
                                          description: Taint effect to match. Defaults
                                            to all effects.
                                          enum:
                                          - NoSchedule
                                          - PreferNoSchedule
                                          - NoExecute
                                          type: string
                                        tolerationSeconds:
                                          description: Number of seconds for which
                                            the taint is tolerated. Defaults to forever.
                                            Allowed only with effect NoExecute.
                                          format: int64
                                          type: integer
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              kubeProxy:
                                description: kube-proxy add-on, which routes Service
                                  traffic on the nodes.
                                properties:
                                  enabled:
                                    description: Whether kube-proxy runs on every
                                      node. Defaults to false.
                                    type: boolean
                                  tolerations:
                                    description: Tolerations of kube-proxy. By default,
                                      all taints are tolerated.
                                    items:
                                      description: A toleration for matching node
                                        taints.
                                      properties:
                                        key:
                                          description: Taint key to match. If unset,
                                            all keys match, and the operator must
                                            be Exists.
                                          type: string
                                        operator:
                                          description: Operator that relates the key
                                            to the value. Defaults to Equal.
                                          enum:
                                          - Equal
                                          - Exists
                                          type: string
                                        value:
                                          description: Taint value to match. Not allowed
                                            with operator Exists.
                                          type: string
                                        effect:
                                          description: Taint effect to match. Defaults
                                            to all effects.
                                          enum:
                                          - NoSchedule
                                          - PreferNoSchedule
                                          - NoExecute
                                          type: string
                                        tolerationSeconds:
                                          description: Number of seconds for which
                                            the taint is tolerated. Defaults to forever.
                                            Allowed only with effect NoExecute.
                                          format: int64
                                          type: integer
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              metricsServer:
                                description: metrics-server add-on, which provides
                                  pod and node metrics for kubectl top and autoscalers.
                                properties:
                                  enabled:
                                    description: Whether metrics-server runs in the
                                      tenant cluster. Defaults to false.
                                    type: boolean
                                  tolerations:
                                    description: Tolerations of metrics-server.
                                    items:
                                      description: A toleration for matching node
                                        taints.
                                      properties:
                                        key:
                                          description: Taint key to match. If unset,
                                            all keys match, and the operator must
                                            be Exists.
                                          type: string
                                        operator:
                                          description: Operator that relates the key
                                            to the value. Defaults to Equal.
                                          enum:
                                          - Equal
                                          - Exists
                                          type: string
                                        value:
                                          description: Taint value to match. Not allowed
                                            with operator Exists.
                                          type: string
                                        effect:
                                          description: Taint effect to match. Defaults
                                            to all effects.
                                          enum:
                                          - NoSchedule
                                          - PreferNoSchedule
                                          - NoExecute
                                          type: string
                                        tolerationSeconds:
                                          description: Number of seconds for which
                                            the taint is tolerated. Defaults to forever.
                                            Allowed only with effect NoExecute.
                                          format: int64
                                          type: integer
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              konnectivity:
                                description: Konnectivity add-on, a tunnel from the
                                  API servers to nodes that they cannot reach directly.
                                properties:
                                  enabled:
                                    description: 'Whether Konnectivity is enabled.
                                      Defaults to false: the API servers connect to
                                      nodes directly.'
                                    type: boolean
                                  address:
                                    description: IP address at which the agents reach
                                      the Konnectivity servers. If unset, it is assigned
                                      when the tenant is exposed.
                                    maxLength: 39
                                    type: string
                                    x-kubernetes-validations:
                                    - rule: isIP(self)
                                      message: write an IPv4 or IPv6 address, for
                                        example 192.0.2.1 or 2001:db8::1
                                  hostname:
                                    description: Host name of the load balancer that
                                      the agents connect to, if it has no IP address.
                                    type: string
                                  port:
                                    description: Port at which the agents reach the
                                      Konnectivity servers. Defaults to 8132, or to
                                      an assigned node port with exposure NodePort.
                                    format: int32
                                    maximum: 65535
                                    minimum: 1
                                    type: integer
                                  sharesService:
                                    description: Whether the agents connect through
                                      the API server's Service and address. Defaults
                                      to false.
                                    type: boolean
                                  serviceAnnotations:
                                    additionalProperties:
                                      type: string
                                    description: Annotations of the separate Konnectivity
                                      Service. Defaults to the annotations of the
                                      API server's Service, except those that request
                                      an address.
                                    type: object
                                  agent:
                                    description: Settings of the Konnectivity agents
                                      on the nodes.
                                    properties:
                                      extraArgs:
                                        additionalProperties:
                                          type: string
                                        description: Additional flags of the agents,
                                          without leading dashes. Flags that hcp depends
                                          on are rejected.
                                        type: object
                                      resources:
                                        description: Compute resources of each agent.
                                          Defaults to small requests.
                                        properties:
                                          requests:
                                            description: Minimum compute resources
                                              reserved for the container. In a TenantControlPlane,
                                              unset values get a default that depends
                                              on the container.
                                            properties:
                                              cpu:
                                                anyOf:
                                                - type: integer
                                                - type: string
                                                description: Amount of CPU, for example
                                                  250m.
                                                maxLength: 30
                                                maximum: 999999
                                                minimum: 0
                                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                                x-kubernetes-int-or-string: true
                                              memory:
                                                anyOf:
                                                - type: integer
                                                - type: string
                                                description: Amount of memory, for
                                                  example 512Mi.
                                                exclusiveMaximum: true
                                                maxLength: 30
                                                maximum: 1000000000000000000
                                                minimum: 0
                                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                                x-kubernetes-int-or-string: true
                                                x-kubernetes-validations:
                                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                    < 0
                                                  message: use a size below 8192Pi
                                            type: object
                                          limits:
                                            description: Maximum compute resources
                                              allowed. For the API server, controller
                                              manager, scheduler and etcd, the memory
                                              limit defaults to at least 10 times
                                              the memory request. Other limits are
                                              unset by default.
                                            properties:
                                              cpu:
                                                anyOf:
                                                - type: integer
                                                - type: string
                                                description: Amount of CPU, for example
                                                  250m.
                                                maxLength: 30
                                                maximum: 999999
                                                minimum: 0
                                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                                x-kubernetes-int-or-string: true
                                              memory:
                                                anyOf:
                                                - type: integer
                                                - type: string
                                                description: Amount of memory, for
                                                  example 512Mi.
                                                exclusiveMaximum: true
                                                maxLength: 30
                                                maximum: 1000000000000000000
                                                minimum: 0
                                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                                x-kubernetes-int-or-string: true
                                                x-kubernetes-validations:
                                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                                    < 0
                                                  message: use a size below 8192Pi
                                            type: object
                                        type: object
                                      tolerations:
                                        description: Tolerations of the agent pods.
                                          By default, all taints are tolerated.
                                        items:
                                          description: A toleration for matching node
                                            taints.
                                          properties:
                                            key:
                                              description: Taint key to match. If
                                                unset, all keys match, and the operator
                                                must be Exists.
                                              type: string
                                            operator:
                                              description: Operator that relates the
                                                key to the value. Defaults to Equal.
                                              enum:
                                              - Equal
                                              - Exists
                                              type: string
                                            value:
                                              description: Taint value to match. Not
                                                allowed with operator Exists.
                                              type: string
                                            effect:
                                              description: Taint effect to match.
                                                Defaults to all effects.
                                              enum:
                                              - NoSchedule
                                              - PreferNoSchedule
                                              - NoExecute
                                              type: string
                                            tolerationSeconds:
                                              description: Number of seconds for which
                                                the taint is tolerated. Defaults to
                                                forever. Allowed only with effect
                                                NoExecute.
                                              format: int64
                                              type: integer
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    type: object
                                type: object
                              imagePullSecrets:
                                description: Names of the Secrets in namespace kube-system
                                  of the tenant cluster with which nodes pull the
                                  images of all add-ons.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                              manifests:
                                description: Additional manifests to apply to the
                                  tenant cluster, in this order, once its API server
                                  is available.
                                items:
                                  description: A ConfigMap or Secret with manifests,
                                    in the tenant's namespace in the under cluster
                                    (management cluster).
                                  properties:
                                    configMapName:
                                      description: Name of the ConfigMap that contains
                                        the manifests. Set either this or secretName.
                                      maxLength: 253
                                      pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                      type: string
                                    secretName:
                                      description: Name of the Secret of type hcp.io/manifests
                                        that contains the manifests.
                                      maxLength: 253
                                      pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                      type: string
                                    policy:
                                      description: Sync policy. Reconcile keeps the
                                        objects in sync with the manifests; ApplyOnce
                                        applies them only once. Defaults to ApplyOnce.
                                      enum:
                                      - ApplyOnce
                                      - Reconcile
                                      type: string
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                            type: object
                          lifecycle:
                            description: Deletion policy and maintenance window of
                              the tenant.
                            properties:
                              deletionPolicy:
                                description: Policy for the tenant's data when the
                                  tenant is deleted. Defaults to Delete.
                                enum:
                                - Delete
                                - Retain
                                - Snapshot
                                type: string
                              snapshotRecipient:
                                description: Public key (age recipient) for the final
                                  snapshot, and for the snapshot before an upgrade
                                  by several minor versions. Required if deletionPolicy
                                  is Snapshot, or with allowMultiMinorUpgrade.
                                type: string
                              maintenanceWindow:
                                description: Time window in which requested upgrades
                                  and automatic key rotations may start. If unset,
                                  they may start at any time.
                                properties:
                                  days:
                                    description: Days of the week on which the window
                                      opens. Defaults to every day.
                                    items:
                                      enum:
                                      - MONDAY
                                      - TUESDAY
                                      - WEDNESDAY
                                      - THURSDAY
                                      - FRIDAY
                                      - SATURDAY
                                      - SUNDAY
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: set
                                  start:
                                    description: Time of day at which the window opens,
                                      for example 02:00.
                                    maxLength: 5
                                    pattern: '^(?:(?:[01][0-9]|2[0-3]):[0-5][0-9])$'
                                    type: string
                                  duration:
                                    description: Length of the window, from 30m to
                                      24h.
                                    maxLength: 100
                                    pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                                    type: string
                                    x-kubernetes-validations:
                                    - rule: duration(self) >= duration('30m') && duration(self)
                                        <= duration('24h')
                                      message: use a duration from 30m to 24h
                                  timeZone:
                                    description: IANA time zone of the window, for
                                      example Europe/Berlin. Defaults to UTC.
                                    type: string
                                required:
                                - start
                                - duration
                                type: object
                              allowMultiMinorUpgrade:
                                description: Allows kubernetes.version to rise by
                                  several minor versions at once. The tenant passes
                                  through each of them, after a snapshot for snapshotRecipient.
                                type: boolean
                              ignoreKubeletSkew:
                                description: Allows kubernetes.version to rise although
                                  kubelets would then be more than three minor versions
                                  behind.
                                type: boolean
                              hibernated:
                                description: If true, none of the tenant's components
                                  run, and its address, data and keys stay. Both values
                                  override awakeHours.
                                type: boolean
                              awakeHours:
                                description: Hours in which the tenant runs. It hibernates
                                  at all other times.
                                properties:
                                  days:
                                    description: Days of the week on which the tenant
                                      wakes. Defaults to every day.
                                    items:
                                      enum:
                                      - MONDAY
                                      - TUESDAY
                                      - WEDNESDAY
                                      - THURSDAY
                                      - FRIDAY
                                      - SATURDAY
                                      - SUNDAY
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: set
                                  start:
                                    description: Time of day at which the tenant wakes,
                                      for example 07:00.
                                    maxLength: 5
                                    pattern: '^(?:(?:[01][0-9]|2[0-3]):[0-5][0-9])$'
                                    type: string
                                  end:
                                    description: Time of day at which the tenant falls
                                      asleep. If it is not after start, it is on the
                                      next day.
                                    maxLength: 5
                                    pattern: '^(?:(?:[01][0-9]|2[0-3]):[0-5][0-9])$'
                                    type: string
                                  timeZone:
                                    description: IANA time zone of the days and times,
                                      for example Europe/Berlin. Defaults to UTC.
                                    type: string
                                required:
                                - start
                                - end
                                type: object
                            type: object
                        type: object
                    type: object
                type: object
            required:
            - template
            type: object
        required:
        - spec
        type: object
