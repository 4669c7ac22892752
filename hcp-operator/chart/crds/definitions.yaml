# Generated from the library by ChartTest. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenantcontrolplanes.hcp.io
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '9'
spec:
  group: hcp.io
  scope: Namespaced
  names:
    kind: TenantControlPlane
    listKind: TenantControlPlaneList
    plural: tenantcontrolplanes
    singular: tenantcontrolplane
    shortNames:
    - tcp
    categories:
    - hcp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
      scale:
        specReplicasPath: '.spec.controlPlane.replicas'
        statusReplicasPath: '.status.replicas'
        labelSelectorPath: '.status.selector'
    additionalPrinterColumns:
    - name: Version
      type: string
      jsonPath: '.status.version'
    - name: Phase
      type: string
      jsonPath: '.status.phase'
    - name: Ready
      type: string
      jsonPath: '.status.conditions[?(@.type=="Ready")].status'
    - name: Step
      type: string
      jsonPath: '.status.step'
    - name: Endpoint
      type: string
      jsonPath: '.status.endpoint'
    - name: Replicas
      type: integer
      jsonPath: '.status.readyReplicas'
    - name: Certificate expiry
      type: string
      jsonPath: '.status.certificateExpiry'
      priority: 1
    - name: Reason
      type: string
      jsonPath: '.status.conditions[?(@.type=="Ready")].reason'
      priority: 1
    - name: Age
      type: date
      jsonPath: '.metadata.creationTimestamp'
    schema:
      openAPIV3Schema:
        description: A tenant's whole Kubernetes control plane, run as pods of this
          cluster.
        properties:
          apiVersion:
            description: The version of this resource's form.
            type: string
          kind:
            description: The kind of this resource.
            type: string
          metadata:
            properties:
              name:
                maxLength: 40
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                type: string
            type: object
          spec:
            description: What the tenant shall be.
            properties:
              tenantId:
                description: Names the tenant in its datastore; chosen at creation
                  if unset, and never changed.
                maxLength: 63
                pattern: '^(?:[a-z0-9][a-z0-9_-]{1,61}[a-z0-9])$'
                type: string
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: use the present value, which is kept for the tenant's life,
                    or make another tenant
              controlPlane:
                description: How the programs of the control plane run.
                properties:
                  replicas:
                    description: How many copies of the control plane run; chosen
                      at creation if unset.
                    format: int32
                    maximum: 9
                    minimum: 1
                    type: integer
                  apiServer:
                    description: kube-apiserver.
                    properties:
                      extraArgs:
                        additionalProperties:
                          type: string
                        description: More flags of the program, without the leading
                          dashes; those that hcp sets are refused.
                        type: object
                      resources:
                        description: What the program is given of a node.
                        properties:
                          requests:
                            description: What is kept for it; chosen at creation if
                              unset.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                          limits:
                            description: What it cannot exceed; default nothing.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                        type: object
                      volumeMounts:
                        description: Where the program sees additionalVolumes; not
                          on the local backend.
                        items:
                          description: Where a volume is mounted.
                          properties:
                            name:
                              description: The name of one of additionalVolumes.
                              type: string
                            mountPath:
                              description: The absolute path in the container.
                              type: string
                            subPath:
                              description: A path within the volume; default its root.
                              type: string
                            readOnly:
                              description: Whether writing is refused; default false.
                              type: boolean
                          required:
                          - name
                          - mountPath
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  controllerManager:
                    description: kube-controller-manager.
                    properties:
                      extraArgs:
                        additionalProperties:
                          type: string
                        description: More flags of the program, without the leading
                          dashes; those that hcp sets are refused.
                        type: object
                      resources:
                        description: What the program is given of a node.
                        properties:
                          requests:
                            description: What is kept for it; chosen at creation if
                              unset.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                          limits:
                            description: What it cannot exceed; default nothing.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                        type: object
                      volumeMounts:
                        description: Where the program sees additionalVolumes; not
                          on the local backend.
                        items:
                          description: Where a volume is mounted.
                          properties:
                            name:
                              description: The name of one of additionalVolumes.
                              type: string
                            mountPath:
                              description: The absolute path in the container.
                              type: string
                            subPath:
                              description: A path within the volume; default its root.
                              type: string
                            readOnly:
                              description: Whether writing is refused; default false.
                              type: boolean
                          required:
                          - name
                          - mountPath
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  scheduler:
                    description: kube-scheduler.
                    properties:
                      extraArgs:
                        additionalProperties:
                          type: string
                        description: More flags of the program, without the leading
                          dashes; those that hcp sets are refused.
                        type: object
                      resources:
                        description: What the program is given of a node.
                        properties:
                          requests:
                            description: What is kept for it; chosen at creation if
                              unset.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                          limits:
                            description: What it cannot exceed; default nothing.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                        type: object
                      volumeMounts:
                        description: Where the program sees additionalVolumes; not
                          on the local backend.
                        items:
                          description: Where a volume is mounted.
                          properties:
                            name:
                              description: The name of one of additionalVolumes.
                              type: string
                            mountPath:
                              description: The absolute path in the container.
                              type: string
                            subPath:
                              description: A path within the volume; default its root.
                              type: string
                            readOnly:
                              description: Whether writing is refused; default false.
                              type: boolean
                          required:
                          - name
                          - mountPath
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  kine:
                    description: kine, beside each API server of a tenant in PostgreSQL.
                    properties:
                      resources:
                        description: What the program is given of a node.
                        properties:
                          requests:
                            description: What is kept for it; chosen at creation if
                              unset.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                          limits:
                            description: What it cannot exceed; default nothing.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                        type: object
                      extraArgs:
                        additionalProperties:
                          type: string
                        description: More flags of the program, without the leading
                          dashes; those that hcp needs are refused.
                        type: object
                    type: object
                  konnectivityServer:
                    description: The server of the tunnel, beside each API server.
                    properties:
                      resources:
                        description: What the program is given of a node.
                        properties:
                          requests:
                            description: What is kept for it; chosen at creation if
                              unset.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                          limits:
                            description: What it cannot exceed; default nothing.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                        type: object
                      extraArgs:
                        additionalProperties:
                          type: string
                        description: More flags of the program, without the leading
                          dashes; those that hcp needs are refused.
                        type: object
                    type: object
                  kmsPlugin:
                    description: The KMS v2 plugin for encryptionAtRest.kms, beside
                      each API server.
                    properties:
                      image:
                        description: The whole name of the image.
                        type: string
                      args:
                        description: The arguments of its entrypoint; no secrets.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      socket:
                        description: The absolute path of the socket on which it listens,
                          for example /dev/shm/kms.sock.
                        type: string
                      secretName:
                        description: A Secret of type hcp.io/kms whose entries become
                          environment variables.
                        maxLength: 253
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                        type: string
                      resources:
                        description: CPU and memory; default small requests.
                        properties:
                          requests:
                            description: What is kept for it; chosen at creation if
                              unset.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                          limits:
                            description: What it cannot exceed; default nothing.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                        type: object
                    required:
                    - image
                    - socket
                    type: object
                  additionalContainers:
                    description: Containers of your own in each pod; not on the local
                      backend.
                    items:
                      description: A container of your own.
                      properties:
                        name:
                          description: Its name, unique in the pod.
                          maxLength: 63
                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                          type: string
                        image:
                          description: The whole name of the image.
                          type: string
                        imagePullPolicy:
                          description: When nodes fetch the image; default as in Kubernetes.
                          enum:
                          - Always
                          - IfNotPresent
                          - Never
                          type: string
                        command:
                          description: The program; default the entrypoint of the
                            image.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        args:
                          description: Its arguments; no secrets.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        workingDir:
                          description: Its working directory; default that of the
                            image.
                          type: string
                        env:
                          description: Environment variables.
                          items:
                            description: An environment variable.
                            properties:
                              name:
                                description: Its name.
                                type: string
                              value:
                                description: Its value; no secrets.
                                type: string
                              valueFrom:
                                description: Where its value comes from.
                                properties:
                                  fieldRef:
                                    description: A field of the pod.
                                    properties:
                                      fieldPath:
                                        description: A field of the pod, for example
                                          metadata.name.
                                        type: string
                                      apiVersion:
                                        description: Always v1.
                                        enum:
                                        - v1
                                        type: string
                                    type: object
                                  configMapKeyRef:
                                    description: An entry of a ConfigMap.
                                    properties:
                                      name:
                                        description: The name of the object.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                      key:
                                        description: The key of the entry.
                                        type: string
                                    required:
                                    - name
                                    - key
                                    type: object
                                  secretKeyRef:
                                    description: An entry of a Secret of type hcp.io/containers.
                                    properties:
                                      name:
                                        description: The name of the object.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                      key:
                                        description: The key of the entry.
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
                          description: Objects whose entries become environment variables.
                          items:
                            description: An object whose entries become environment
                              variables.
                            properties:
                              prefix:
                                description: What is put before each name; default
                                  nothing.
                                type: string
                              configMapRef:
                                description: A ConfigMap.
                                properties:
                                  name:
                                    description: The name of a ConfigMap.
                                    maxLength: 253
                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                    type: string
                                type: object
                              secretRef:
                                description: A Secret.
                                properties:
                                  name:
                                    description: The name of a Secret of type hcp.io/containers.
                                    maxLength: 253
                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                    type: string
                                type: object
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        ports:
                          description: The ports at which it listens.
                          items:
                            description: A port at which it listens.
                            properties:
                              containerPort:
                                description: Its number.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              name:
                                description: Its name, unique in the pod.
                                type: string
                              protocol:
                                description: Its protocol; default TCP.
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
                          description: Requests and limits; default small requests.
                          properties:
                            requests:
                              description: What is kept for it; chosen at creation
                                if unset.
                              properties:
                                cpu:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Processors, for example 250m.
                                  maxLength: 30
                                  maximum: 999999
                                  minimum: 0
                                  pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                  x-kubernetes-int-or-string: true
                                memory:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Memory, for example 512Mi.
                                  exclusiveMaximum: true
                                  maxLength: 30
                                  maximum: 1000000000000000000
                                  minimum: 0
                                  pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                  x-kubernetes-int-or-string: true
                              type: object
                            limits:
                              description: What it cannot exceed; default nothing.
                              properties:
                                cpu:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Processors, for example 250m.
                                  maxLength: 30
                                  maximum: 999999
                                  minimum: 0
                                  pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                  x-kubernetes-int-or-string: true
                                memory:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Memory, for example 512Mi.
                                  exclusiveMaximum: true
                                  maxLength: 30
                                  maximum: 1000000000000000000
                                  minimum: 0
                                  pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                  x-kubernetes-int-or-string: true
                              type: object
                          type: object
                        volumeMounts:
                          description: Where it sees additionalVolumes.
                          items:
                            description: Where a volume is mounted.
                            properties:
                              name:
                                description: The name of one of additionalVolumes.
                                type: string
                              mountPath:
                                description: The absolute path in the container.
                                type: string
                              subPath:
                                description: A path within the volume; default its
                                  root.
                                type: string
                              readOnly:
                                description: Whether writing is refused; default false.
                                type: boolean
                            required:
                            - name
                            - mountPath
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        securityContext:
                          description: Its user and rights.
                          properties:
                            runAsUser:
                              description: The user, not 0; default that of the pod.
                              format: int64
                              type: integer
                            runAsGroup:
                              description: The group; default that of the pod.
                              format: int64
                              type: integer
                            readOnlyRootFilesystem:
                              description: Whether the image's files are read-only;
                                default true.
                              type: boolean
                            capabilities:
                              description: Capabilities of Linux.
                              properties:
                                add:
                                  description: 'The capabilities that it keeps: NET_BIND_SERVICE,
                                    or none.'
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                drop:
                                  description: Always [ALL].
                                  enum:
                                  - - ALL
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            privileged:
                              description: Always false.
                              enum:
                              - false
                              type: boolean
                            allowPrivilegeEscalation:
                              description: Always false.
                              enum:
                              - false
                              type: boolean
                            runAsNonRoot:
                              description: Always true.
                              enum:
                              - true
                              type: boolean
                            seccompProfile:
                              description: The filter of system calls.
                              properties:
                                type:
                                  description: Always RuntimeDefault.
                                  enum:
                                  - RuntimeDefault
                                  type: string
                              type: object
                          type: object
                        restartPolicy:
                          description: Always for an init container that keeps running
                            beside the others.
                          enum:
                          - Always
                          type: string
                        startupProbe:
                          description: The check that it has started.
                          properties:
                            httpGet:
                              description: A request that has to succeed.
                              properties:
                                port:
                                  description: The number of the port.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                path:
                                  description: The path; default /.
                                  type: string
                                scheme:
                                  description: How to connect; default HTTP.
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  type: string
                              required:
                              - port
                              type: object
                            tcpSocket:
                              description: A port that has to be open.
                              properties:
                                port:
                                  description: The number of a port that has to be
                                    open.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                              type: object
                            exec:
                              description: A command that has to succeed.
                              properties:
                                command:
                                  description: A program that has to succeed, with
                                    its arguments.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            initialDelaySeconds:
                              description: The time before the first check; default
                                0.
                              format: int32
                              type: integer
                            periodSeconds:
                              description: The time between checks; default 10.
                              format: int32
                              type: integer
                            timeoutSeconds:
                              description: How long a check may take; default 1.
                              format: int32
                              type: integer
                            failureThreshold:
                              description: How many checks in a row have to fail;
                                default 3.
                              format: int32
                              type: integer
                          type: object
                        readinessProbe:
                          description: The check that it is ready.
                          properties:
                            httpGet:
                              description: A request that has to succeed.
                              properties:
                                port:
                                  description: The number of the port.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                path:
                                  description: The path; default /.
                                  type: string
                                scheme:
                                  description: How to connect; default HTTP.
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  type: string
                              required:
                              - port
                              type: object
                            tcpSocket:
                              description: A port that has to be open.
                              properties:
                                port:
                                  description: The number of a port that has to be
                                    open.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                              type: object
                            exec:
                              description: A command that has to succeed.
                              properties:
                                command:
                                  description: A program that has to succeed, with
                                    its arguments.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            initialDelaySeconds:
                              description: The time before the first check; default
                                0.
                              format: int32
                              type: integer
                            periodSeconds:
                              description: The time between checks; default 10.
                              format: int32
                              type: integer
                            timeoutSeconds:
                              description: How long a check may take; default 1.
                              format: int32
                              type: integer
                            failureThreshold:
                              description: How many checks in a row have to fail;
                                default 3.
                              format: int32
                              type: integer
                          type: object
                        livenessProbe:
                          description: The check that it need not be restarted.
                          properties:
                            httpGet:
                              description: A request that has to succeed.
                              properties:
                                port:
                                  description: The number of the port.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                path:
                                  description: The path; default /.
                                  type: string
                                scheme:
                                  description: How to connect; default HTTP.
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  type: string
                              required:
                              - port
                              type: object
                            tcpSocket:
                              description: A port that has to be open.
                              properties:
                                port:
                                  description: The number of a port that has to be
                                    open.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                              type: object
                            exec:
                              description: A command that has to succeed.
                              properties:
                                command:
                                  description: A program that has to succeed, with
                                    its arguments.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            initialDelaySeconds:
                              description: The time before the first check; default
                                0.
                              format: int32
                              type: integer
                            periodSeconds:
                              description: The time between checks; default 10.
                              format: int32
                              type: integer
                            timeoutSeconds:
                              description: How long a check may take; default 1.
                              format: int32
                              type: integer
                            failureThreshold:
                              description: How many checks in a row have to fail;
                                default 3.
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
                    description: Containers of your own that start before the programs;
                      not on the local backend.
                    items:
                      description: A container of your own.
                      properties:
                        name:
                          description: Its name, unique in the pod.
                          maxLength: 63
                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                          type: string
                        image:
                          description: The whole name of the image.
                          type: string
                        imagePullPolicy:
                          description: When nodes fetch the image; default as in Kubernetes.
                          enum:
                          - Always
                          - IfNotPresent
                          - Never
                          type: string
                        command:
                          description: The program; default the entrypoint of the
                            image.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        args:
                          description: Its arguments; no secrets.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        workingDir:
                          description: Its working directory; default that of the
                            image.
                          type: string
                        env:
                          description: Environment variables.
                          items:
                            description: An environment variable.
                            properties:
                              name:
                                description: Its name.
                                type: string
                              value:
                                description: Its value; no secrets.
                                type: string
                              valueFrom:
                                description: Where its value comes from.
                                properties:
                                  fieldRef:
                                    description: A field of the pod.
                                    properties:
                                      fieldPath:
                                        description: A field of the pod, for example
                                          metadata.name.
                                        type: string
                                      apiVersion:
                                        description: Always v1.
                                        enum:
                                        - v1
                                        type: string
                                    type: object
                                  configMapKeyRef:
                                    description: An entry of a ConfigMap.
                                    properties:
                                      name:
                                        description: The name of the object.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                      key:
                                        description: The key of the entry.
                                        type: string
                                    required:
                                    - name
                                    - key
                                    type: object
                                  secretKeyRef:
                                    description: An entry of a Secret of type hcp.io/containers.
                                    properties:
                                      name:
                                        description: The name of the object.
                                        maxLength: 253
                                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                        type: string
                                      key:
                                        description: The key of the entry.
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
                          description: Objects whose entries become environment variables.
                          items:
                            description: An object whose entries become environment
                              variables.
                            properties:
                              prefix:
                                description: What is put before each name; default
                                  nothing.
                                type: string
                              configMapRef:
                                description: A ConfigMap.
                                properties:
                                  name:
                                    description: The name of a ConfigMap.
                                    maxLength: 253
                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                    type: string
                                type: object
                              secretRef:
                                description: A Secret.
                                properties:
                                  name:
                                    description: The name of a Secret of type hcp.io/containers.
                                    maxLength: 253
                                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                    type: string
                                type: object
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        ports:
                          description: The ports at which it listens.
                          items:
                            description: A port at which it listens.
                            properties:
                              containerPort:
                                description: Its number.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              name:
                                description: Its name, unique in the pod.
                                type: string
                              protocol:
                                description: Its protocol; default TCP.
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
                          description: Requests and limits; default small requests.
                          properties:
                            requests:
                              description: What is kept for it; chosen at creation
                                if unset.
                              properties:
                                cpu:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Processors, for example 250m.
                                  maxLength: 30
                                  maximum: 999999
                                  minimum: 0
                                  pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                  x-kubernetes-int-or-string: true
                                memory:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Memory, for example 512Mi.
                                  exclusiveMaximum: true
                                  maxLength: 30
                                  maximum: 1000000000000000000
                                  minimum: 0
                                  pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                  x-kubernetes-int-or-string: true
                              type: object
                            limits:
                              description: What it cannot exceed; default nothing.
                              properties:
                                cpu:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Processors, for example 250m.
                                  maxLength: 30
                                  maximum: 999999
                                  minimum: 0
                                  pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                  x-kubernetes-int-or-string: true
                                memory:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Memory, for example 512Mi.
                                  exclusiveMaximum: true
                                  maxLength: 30
                                  maximum: 1000000000000000000
                                  minimum: 0
                                  pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                  x-kubernetes-int-or-string: true
                              type: object
                          type: object
                        volumeMounts:
                          description: Where it sees additionalVolumes.
                          items:
                            description: Where a volume is mounted.
                            properties:
                              name:
                                description: The name of one of additionalVolumes.
                                type: string
                              mountPath:
                                description: The absolute path in the container.
                                type: string
                              subPath:
                                description: A path within the volume; default its
                                  root.
                                type: string
                              readOnly:
                                description: Whether writing is refused; default false.
                                type: boolean
                            required:
                            - name
                            - mountPath
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        securityContext:
                          description: Its user and rights.
                          properties:
                            runAsUser:
                              description: The user, not 0; default that of the pod.
                              format: int64
                              type: integer
                            runAsGroup:
                              description: The group; default that of the pod.
                              format: int64
                              type: integer
                            readOnlyRootFilesystem:
                              description: Whether the image's files are read-only;
                                default true.
                              type: boolean
                            capabilities:
                              description: Capabilities of Linux.
                              properties:
                                add:
                                  description: 'The capabilities that it keeps: NET_BIND_SERVICE,
                                    or none.'
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                drop:
                                  description: Always [ALL].
                                  enum:
                                  - - ALL
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            privileged:
                              description: Always false.
                              enum:
                              - false
                              type: boolean
                            allowPrivilegeEscalation:
                              description: Always false.
                              enum:
                              - false
                              type: boolean
                            runAsNonRoot:
                              description: Always true.
                              enum:
                              - true
                              type: boolean
                            seccompProfile:
                              description: The filter of system calls.
                              properties:
                                type:
                                  description: Always RuntimeDefault.
                                  enum:
                                  - RuntimeDefault
                                  type: string
                              type: object
                          type: object
                        restartPolicy:
                          description: Always for an init container that keeps running
                            beside the others.
                          enum:
                          - Always
                          type: string
                        startupProbe:
                          description: The check that it has started.
                          properties:
                            httpGet:
                              description: A request that has to succeed.
                              properties:
                                port:
                                  description: The number of the port.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                path:
                                  description: The path; default /.
                                  type: string
                                scheme:
                                  description: How to connect; default HTTP.
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  type: string
                              required:
                              - port
                              type: object
                            tcpSocket:
                              description: A port that has to be open.
                              properties:
                                port:
                                  description: The number of a port that has to be
                                    open.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                              type: object
                            exec:
                              description: A command that has to succeed.
                              properties:
                                command:
                                  description: A program that has to succeed, with
                                    its arguments.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            initialDelaySeconds:
                              description: The time before the first check; default
                                0.
                              format: int32
                              type: integer
                            periodSeconds:
                              description: The time between checks; default 10.
                              format: int32
                              type: integer
                            timeoutSeconds:
                              description: How long a check may take; default 1.
                              format: int32
                              type: integer
                            failureThreshold:
                              description: How many checks in a row have to fail;
                                default 3.
                              format: int32
                              type: integer
                          type: object
                        readinessProbe:
                          description: The check that it is ready.
                          properties:
                            httpGet:
                              description: A request that has to succeed.
                              properties:
                                port:
                                  description: The number of the port.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                path:
                                  description: The path; default /.
                                  type: string
                                scheme:
                                  description: How to connect; default HTTP.
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  type: string
                              required:
                              - port
                              type: object
                            tcpSocket:
                              description: A port that has to be open.
                              properties:
                                port:
                                  description: The number of a port that has to be
                                    open.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                              type: object
                            exec:
                              description: A command that has to succeed.
                              properties:
                                command:
                                  description: A program that has to succeed, with
                                    its arguments.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            initialDelaySeconds:
                              description: The time before the first check; default
                                0.
                              format: int32
                              type: integer
                            periodSeconds:
                              description: The time between checks; default 10.
                              format: int32
                              type: integer
                            timeoutSeconds:
                              description: How long a check may take; default 1.
                              format: int32
                              type: integer
                            failureThreshold:
                              description: How many checks in a row have to fail;
                                default 3.
                              format: int32
                              type: integer
                          type: object
                        livenessProbe:
                          description: The check that it need not be restarted.
                          properties:
                            httpGet:
                              description: A request that has to succeed.
                              properties:
                                port:
                                  description: The number of the port.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                path:
                                  description: The path; default /.
                                  type: string
                                scheme:
                                  description: How to connect; default HTTP.
                                  enum:
                                  - HTTP
                                  - HTTPS
                                  type: string
                              required:
                              - port
                              type: object
                            tcpSocket:
                              description: A port that has to be open.
                              properties:
                                port:
                                  description: The number of a port that has to be
                                    open.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                              type: object
                            exec:
                              description: A command that has to succeed.
                              properties:
                                command:
                                  description: A program that has to succeed, with
                                    its arguments.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            initialDelaySeconds:
                              description: The time before the first check; default
                                0.
                              format: int32
                              type: integer
                            periodSeconds:
                              description: The time between checks; default 10.
                              format: int32
                              type: integer
                            timeoutSeconds:
                              description: How long a check may take; default 1.
                              format: int32
                              type: integer
                            failureThreshold:
                              description: How many checks in a row have to fail;
                                default 3.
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
                    description: Volumes of your own in each pod; not on the local
                      backend.
                    items:
                      description: A volume with one source.
                      properties:
                        name:
                          description: The name by which it is mounted.
                          maxLength: 63
                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                          type: string
                        configMap:
                          description: A ConfigMap as its source.
                          properties:
                            name:
                              description: The name of the ConfigMap.
                              maxLength: 253
                              pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                              type: string
                            items:
                              description: The entries to use; default all, named
                                by their keys.
                              items:
                                description: An entry as a file.
                                properties:
                                  key:
                                    description: The key of the entry.
                                    type: string
                                  path:
                                    description: The path of the file within the volume.
                                    type: string
                                required:
                                - key
                                - path
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            defaultMode:
                              description: 'The permissions of the files: 0 to 511;
                                default 420, which is octal 644.'
                              format: int32
                              maximum: 511
                              minimum: 0
                              type: integer
                            optional:
                              description: Whether pods start without it; default
                                false.
                              type: boolean
                          required:
                          - name
                          type: object
                        secret:
                          description: A Secret as its source.
                          properties:
                            secretName:
                              description: The name of a Secret of type hcp.io/containers.
                              maxLength: 253
                              pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                              type: string
                            items:
                              description: The entries to use; default all, named
                                by their keys.
                              items:
                                description: An entry as a file.
                                properties:
                                  key:
                                    description: The key of the entry.
                                    type: string
                                  path:
                                    description: The path of the file within the volume.
                                    type: string
                                required:
                                - key
                                - path
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            defaultMode:
                              description: 'The permissions of the files: 0 to 511;
                                default 420, which is octal 644.'
                              format: int32
                              maximum: 511
                              minimum: 0
                              type: integer
                            optional:
                              description: Always false.
                              enum:
                              - false
                              type: boolean
                          required:
                          - secretName
                          type: object
                        emptyDir:
                          description: An empty directory as its source.
                          properties:
                            medium:
                              description: Memory for a directory in memory; default
                                the disk of the node.
                              enum:
                              - Memory
                              type: string
                            sizeLimit:
                              anyOf:
                              - type: integer
                              - type: string
                              description: How much it may hold; default any amount.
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
                    description: More labels of the Deployment, not of its pods; not
                      on the local backend.
                    type: object
                  deploymentAnnotations:
                    additionalProperties:
                      type: string
                    description: More annotations of the Deployment, not of its pods;
                      not on the local backend.
                    type: object
                  pods:
                    description: Where the pods run, and what is written on them;
                      they are spread over nodes without being told.
                    properties:
                      nodeSelector:
                        additionalProperties:
                          type: string
                        description: The labels that a node must have.
                        type: object
                      tolerations:
                        description: The taints of nodes that do not matter.
                        items:
                          description: A taint that does not matter.
                          properties:
                            key:
                              description: 'The key of the taint; unset: every key,
                                only with operator Exists.'
                              type: string
                            operator:
                              description: How it is compared; default Equal.
                              enum:
                              - Equal
                              - Exists
                              type: string
                            value:
                              description: The value of the taint; not with operator
                                Exists.
                              type: string
                            effect:
                              description: Which effect; default each.
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                              type: string
                            tolerationSeconds:
                              description: For how long; default for ever; only with
                                effect NoExecute.
                              format: int64
                              type: integer
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      affinity:
                        description: Where they are scheduled, by the labels of nodes
                          and of other pods.
                        properties:
                          nodeAffinity:
                            description: The nodes to run on.
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                description: What a node has to be.
                                properties:
                                  nodeSelectorTerms:
                                    description: Terms of which a node has to match
                                      one.
                                    items:
                                      description: Nodes that meet all requirements.
                                      properties:
                                        matchExpressions:
                                          description: Requirements of the node's
                                            labels.
                                          items:
                                            description: What a label has to be.
                                            properties:
                                              key:
                                                description: The key of the label.
                                                type: string
                                              operator:
                                                description: How it is compared.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: What it is compared with;
                                                  none with Exists and DoesNotExist.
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
                                          description: Requirements of the node's
                                            field metadata.name.
                                          items:
                                            description: What a label has to be.
                                            properties:
                                              key:
                                                description: The key of the label.
                                                type: string
                                              operator:
                                                description: How it is compared.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: What it is compared with;
                                                  none with Exists and DoesNotExist.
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
                                description: Terms that a node should match.
                                items:
                                  description: Nodes that are preferred.
                                  properties:
                                    weight:
                                      description: 'How much it counts: 1 to 100.'
                                      format: int32
                                      maximum: 100
                                      minimum: 1
                                      type: integer
                                    preference:
                                      description: The nodes.
                                      properties:
                                        matchExpressions:
                                          description: Requirements of the node's
                                            labels.
                                          items:
                                            description: What a label has to be.
                                            properties:
                                              key:
                                                description: The key of the label.
                                                type: string
                                              operator:
                                                description: How it is compared.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: What it is compared with;
                                                  none with Exists and DoesNotExist.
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
                                          description: Requirements of the node's
                                            field metadata.name.
                                          items:
                                            description: What a label has to be.
                                            properties:
                                              key:
                                                description: The key of the label.
                                                type: string
                                              operator:
                                                description: How it is compared.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: What it is compared with;
                                                  none with Exists and DoesNotExist.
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
                            description: The pods to run beside.
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                description: Terms that all have to be met.
                                items:
                                  description: The domains in which certain pods run.
                                  properties:
                                    topologyKey:
                                      description: The label of nodes whose values
                                        are the domains.
                                      type: string
                                    labelSelector:
                                      description: 'The pods; unset: none.'
                                      properties:
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: Labels with the values that
                                            they must have.
                                          type: object
                                        matchExpressions:
                                          description: More requirements.
                                          items:
                                            description: What a label has to be.
                                            properties:
                                              key:
                                                description: The key of the label.
                                                type: string
                                              operator:
                                                description: How it is compared.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: What it is compared with;
                                                  none with Exists and DoesNotExist.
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
                                      description: Their namespaces; without these
                                        and namespaceSelector, the tenant's.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    namespaceSelector:
                                      description: More namespaces, by their labels.
                                      properties:
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: Labels with the values that
                                            they must have.
                                          type: object
                                        matchExpressions:
                                          description: More requirements.
                                          items:
                                            description: What a label has to be.
                                            properties:
                                              key:
                                                description: The key of the label.
                                                type: string
                                              operator:
                                                description: How it is compared.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: What it is compared with;
                                                  none with Exists and DoesNotExist.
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
                                      description: Labels in which they equal the
                                        pod that is scheduled.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    mismatchLabelKeys:
                                      description: Labels in which they differ from
                                        the pod that is scheduled.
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
                                description: Terms that should be met.
                                items:
                                  description: Domains that are preferred or avoided.
                                  properties:
                                    weight:
                                      description: 'How much it counts: 1 to 100.'
                                      format: int32
                                      maximum: 100
                                      minimum: 1
                                      type: integer
                                    podAffinityTerm:
                                      description: The domains.
                                      properties:
                                        topologyKey:
                                          description: The label of nodes whose values
                                            are the domains.
                                          type: string
                                        labelSelector:
                                          description: 'The pods; unset: none.'
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels with the values
                                                that they must have.
                                              type: object
                                            matchExpressions:
                                              description: More requirements.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                          description: Their namespaces; without these
                                            and namespaceSelector, the tenant's.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        namespaceSelector:
                                          description: More namespaces, by their labels.
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels with the values
                                                that they must have.
                                              type: object
                                            matchExpressions:
                                              description: More requirements.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                          description: Labels in which they equal
                                            the pod that is scheduled.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        mismatchLabelKeys:
                                          description: Labels in which they differ
                                            from the pod that is scheduled.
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
                            description: The pods to keep away from.
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                description: Terms that all have to be met.
                                items:
                                  description: The domains in which certain pods run.
                                  properties:
                                    topologyKey:
                                      description: The label of nodes whose values
                                        are the domains.
                                      type: string
                                    labelSelector:
                                      description: 'The pods; unset: none.'
                                      properties:
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: Labels with the values that
                                            they must have.
                                          type: object
                                        matchExpressions:
                                          description: More requirements.
                                          items:
                                            description: What a label has to be.
                                            properties:
                                              key:
                                                description: The key of the label.
                                                type: string
                                              operator:
                                                description: How it is compared.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: What it is compared with;
                                                  none with Exists and DoesNotExist.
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
                                      description: Their namespaces; without these
                                        and namespaceSelector, the tenant's.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    namespaceSelector:
                                      description: More namespaces, by their labels.
                                      properties:
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: Labels with the values that
                                            they must have.
                                          type: object
                                        matchExpressions:
                                          description: More requirements.
                                          items:
                                            description: What a label has to be.
                                            properties:
                                              key:
                                                description: The key of the label.
                                                type: string
                                              operator:
                                                description: How it is compared.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: What it is compared with;
                                                  none with Exists and DoesNotExist.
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
                                      description: Labels in which they equal the
                                        pod that is scheduled.
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    mismatchLabelKeys:
                                      description: Labels in which they differ from
                                        the pod that is scheduled.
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
                                description: Terms that should be met.
                                items:
                                  description: Domains that are preferred or avoided.
                                  properties:
                                    weight:
                                      description: 'How much it counts: 1 to 100.'
                                      format: int32
                                      maximum: 100
                                      minimum: 1
                                      type: integer
                                    podAffinityTerm:
                                      description: The domains.
                                      properties:
                                        topologyKey:
                                          description: The label of nodes whose values
                                            are the domains.
                                          type: string
                                        labelSelector:
                                          description: 'The pods; unset: none.'
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels with the values
                                                that they must have.
                                              type: object
                                            matchExpressions:
                                              description: More requirements.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                          description: Their namespaces; without these
                                            and namespaceSelector, the tenant's.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        namespaceSelector:
                                          description: More namespaces, by their labels.
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels with the values
                                                that they must have.
                                              type: object
                                            matchExpressions:
                                              description: More requirements.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                          description: Labels in which they equal
                                            the pod that is scheduled.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        mismatchLabelKeys:
                                          description: Labels in which they differ
                                            from the pod that is scheduled.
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
                        description: How they are spread; each replaces the default
                          constraint with its topologyKey.
                        items:
                          description: How evenly pods are spread.
                          properties:
                            maxSkew:
                              description: 'By how many pods domains may differ: 1
                                or more.'
                              format: int32
                              minimum: 1
                              type: integer
                            topologyKey:
                              description: The label of nodes whose values are the
                                domains.
                              type: string
                            whenUnsatisfiable:
                              description: What becomes of a pod that cannot meet
                                it.
                              enum:
                              - DoNotSchedule
                              - ScheduleAnyway
                              type: string
                            labelSelector:
                              description: 'The pods that count; unset: those that
                                are described here.'
                              properties:
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: Labels with the values that they must
                                    have.
                                  type: object
                                matchExpressions:
                                  description: More requirements.
                                  items:
                                    description: What a label has to be.
                                    properties:
                                      key:
                                        description: The key of the label.
                                        type: string
                                      operator:
                                        description: How it is compared.
                                        enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                        - Gt
                                        - Lt
                                        type: string
                                      values:
                                        description: What it is compared with; none
                                          with Exists and DoesNotExist.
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
                              description: How many domains are expected; only with
                                DoNotSchedule.
                              format: int32
                              minimum: 1
                              type: integer
                            matchLabelKeys:
                              description: Labels in which the pods that count equal
                                the one that is scheduled.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            nodeAffinityPolicy:
                              description: Whether node selector and node affinity
                                limit the nodes that count; default Honor.
                              enum:
                              - Honor
                              - Ignore
                              type: string
                            nodeTaintsPolicy:
                              description: Whether taints limit the nodes that count;
                                default Ignore.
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
                        description: A PriorityClass of this cluster.
                        type: string
                      runtimeClassName:
                        description: A RuntimeClass of this cluster.
                        type: string
                      labels:
                        additionalProperties:
                          type: string
                        description: More labels of the pods.
                        type: object
                      annotations:
                        additionalProperties:
                          type: string
                        description: More annotations of the pods.
                        type: object
                      userIds:
                        description: 'Where user and group ids come from; chosen at
                          creation if unset: FromNamespace in OpenShift, else Fixed.'
                        enum:
                        - Fixed
                        - FromNamespace
                        type: string
                    type: object
                  registrySettings:
                    description: Where the images of the programs come from.
                    properties:
                      registry:
                        description: The registry, with a path if the images have
                          one there; default registry.k8s.io.
                        type: string
                      imagePullPolicy:
                        description: When nodes fetch images; default IfNotPresent.
                        enum:
                        - Always
                        - IfNotPresent
                        - Never
                        type: string
                      images:
                        additionalProperties:
                          description: Another name for an image.
                          properties:
                            repository:
                              description: The whole name without a tag, for example
                                registry.example.com/k8s/apiserver; default the usual
                                one in the registry.
                              type: string
                            tagSuffix:
                              description: What follows the version in the tag, for
                                example -fips; default nothing.
                              type: string
                            tag:
                              description: The whole tag; only for images whose version
                                hcp does not rely on.
                              type: string
                          type: object
                        description: Other names for images, by their usual names
                          without registry and tag, such as kube-apiserver or coredns/coredns.
                        type: object
                      imageDigests:
                        additionalProperties:
                          maxLength: 71
                          pattern: '^(?:sha256:[0-9a-f]{64})$'
                          type: string
                        description: 'Which content images must have: sha256:... by
                          name and tag, such as kube-apiserver:v1.36.3.'
                        type: object
                      imagePullSecrets:
                        description: The Secrets with which images are fetched.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  startupTimeout:
                    description: How long a program may take to start before it is
                      started again; default 5m.
                    maxLength: 100
                    pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                    type: string
                    x-kubernetes-validations:
                    - rule: duration(self) >= duration('1m') && duration(self) <=
                        duration('1h')
                      message: use 1m to 1h
                    - rule: duration(self).getMilliseconds() % 1000 == 0
                      message: use whole seconds
                type: object
              kubernetes:
                description: The Kubernetes that the tenant gets.
                properties:
                  version:
                    description: The release, for example 1.36.3; it can be raised
                      by one minor at a time, and goes back only while it has never
                      served.
                    maxLength: 12
                    pattern: '^(?:v?\d{1,3}\.\d{1,3}\.\d{1,3})$'
                    type: string
                    x-kubernetes-validations:
                    - rule: int(self.replace('v', '').split('.')[0]) < int(oldSelf.replace('v',
                        '').split('.')[0]) || (int(self.replace('v', '').split('.')[0])
                        == int(oldSelf.replace('v', '').split('.')[0]) && int(self.replace('v',
                        '').split('.')[1]) <= int(oldSelf.replace('v', '').split('.')[1])
                        + 1)
                      message: use a release of the next minor first
                  featureGates:
                    additionalProperties:
                      type: boolean
                    description: Feature gates of all components, by name.
                    type: object
                  admissionPlugins:
                    description: The API server's admission plugins, beside its defaults.
                    properties:
                      enabled:
                        description: Plugins to switch on, for example AlwaysPullImages.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: set
                      disabled:
                        description: Default plugins to switch off.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: set
                    type: object
                  kubelet:
                    description: The configuration of kubelets, and how API servers
                      reach them.
                    properties:
                      cgroupDriver:
                        description: How kubelets manage control groups; default systemd.
                        enum:
                        - systemd
                        - cgroupfs
                        type: string
                      preferredAddressTypes:
                        description: Which address of a node API servers use, in this
                          order; default InternalIP, ExternalIP, Hostname.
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
                        description: Other fields of KubeletConfiguration, merged
                          into kubeadm's defaults; those that hcp sets are refused.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    type: object
                  authentication:
                    description: Who else can tell who a user is.
                    properties:
                      jwt:
                        description: Issuers whose tokens are accepted beside the
                          tenant's own.
                        items:
                          description: An issuer of tokens.
                          properties:
                            issuer:
                              description: Who issues the tokens.
                              properties:
                                url:
                                  description: 'The issuer, as claim iss has it: an
                                    https URL without query and fragment.'
                                  maxLength: 2048
                                  pattern: '^(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)$'
                                  type: string
                                discoveryURL:
                                  description: Where the discovery document is, if
                                    not at the issuer's URL.
                                  maxLength: 2048
                                  pattern: '^(?:(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)?)$'
                                  type: string
                                audiences:
                                  description: Who a token may be for, as claim aud
                                    has it.
                                  items:
                                    minLength: 1
                                    type: string
                                  minItems: 1
                                  type: array
                                  x-kubernetes-list-type: set
                                certificateAuthority:
                                  description: The certificates that the issuer's
                                    own may end in, as PEM.
                                  type: string
                              required:
                              - url
                              - audiences
                              type: object
                              x-kubernetes-validations:
                              - rule: '!has(self.discoveryURL) || self.discoveryURL
                                  != self.url'
                                message: 'leave discoveryURL out: the issuer''s URL
                                  is the default'
                            claimMappings:
                              description: What tokens say of a user.
                              properties:
                                username:
                                  description: 'What a user is called; default claim
                                    sub, with the URL and #.'
                                  properties:
                                    claim:
                                      description: The claim, for example email.
                                      type: string
                                    prefix:
                                      description: What is put before the claim's
                                        value; required with claim, and may be empty.
                                      type: string
                                    expression:
                                      description: An expression in CEL, for example
                                        'oidc:' + claims.email.
                                      type: string
                                  type: object
                                  x-kubernetes-validations:
                                  - rule: '(has(self.claim) && self.claim != '''')
                                      != (has(self.expression) && self.expression
                                      != '''')'
                                    message: set claim or expression, and not both
                                  - rule: '(has(self.claim) && self.claim != '''')
                                      == has(self.prefix)'
                                    message: set prefix with claim, to empty text
                                      if names need none, and leave it out with expression
                                groups:
                                  description: What groups a user is in; default none.
                                  properties:
                                    claim:
                                      description: The claim, for example email.
                                      type: string
                                    prefix:
                                      description: What is put before the claim's
                                        value; required with claim, and may be empty.
                                      type: string
                                    expression:
                                      description: An expression in CEL, for example
                                        'oidc:' + claims.email.
                                      type: string
                                  type: object
                                  x-kubernetes-validations:
                                  - rule: '(has(self.claim) && self.claim != '''')
                                      != (has(self.expression) && self.expression
                                      != '''')'
                                    message: set claim or expression, and not both
                                  - rule: '(has(self.claim) && self.claim != '''')
                                      == has(self.prefix)'
                                    message: set prefix with claim, to empty text
                                      if names need none, and leave it out with expression
                                uid:
                                  description: The id of a user; default none.
                                  properties:
                                    claim:
                                      description: The claim, for example sub.
                                      type: string
                                    expression:
                                      description: An expression in CEL, for example
                                        claims.sub.
                                      type: string
                                  type: object
                                  x-kubernetes-validations:
                                  - rule: '(has(self.claim) && self.claim != '''')
                                      != (has(self.expression) && self.expression
                                      != '''')'
                                    message: set claim or expression, and not both
                                extra:
                                  description: What else is known of a user; default
                                    nothing.
                                  items:
                                    description: 'An entry: its key, and an expression.'
                                    properties:
                                      key:
                                        description: The key, lower-case with a domain
                                          as prefix, for example example.com/tenant.
                                        type: string
                                      valueExpression:
                                        description: An expression in CEL for its
                                          values, for example claims.tenant.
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
                              description: What every token has to meet.
                              items:
                                description: 'A rule: a claim with its value, or an
                                  expression.'
                                properties:
                                  claim:
                                    description: The claim to compare.
                                    type: string
                                  requiredValue:
                                    description: The value that the claim must have.
                                    type: string
                                  expression:
                                    description: An expression in CEL that must be
                                      true.
                                    type: string
                                  message:
                                    description: What the API server logs if the expression
                                      is false.
                                    type: string
                                type: object
                                x-kubernetes-validations:
                                - rule: '(has(self.claim) && self.claim != '''') !=
                                    (has(self.expression) && self.expression != '''')'
                                  message: set claim or expression, and not both
                                - rule: '(has(self.claim) && self.claim != '''') ==
                                    has(self.requiredValue)'
                                  message: set requiredValue with claim, and leave
                                    it out with expression
                                - rule: '!(has(self.claim) && self.claim != '''')
                                    || !(has(self.message) && self.message != '''')'
                                  message: 'leave message out: it goes with expressions'
                              type: array
                              x-kubernetes-list-type: atomic
                            userValidationRules:
                              description: What every user has to meet.
                              items:
                                description: 'A rule: an expression.'
                                properties:
                                  expression:
                                    description: An expression in CEL that must be
                                      true.
                                    minLength: 1
                                    type: string
                                  message:
                                    description: What the API server logs if the expression
                                      is false.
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
                        description: Which requests without credentials are looked
                          at; default Everywhere.
                        enum:
                        - Everywhere
                        - HealthAndJoining
                        type: string
                    type: object
                  serviceAccountIssuer:
                    description: The issuer of the tokens of ServiceAccounts, an https
                      URL; default one that only the tenant knows.
                    maxLength: 2048
                    pattern: '^(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)$'
                    type: string
                  acceptedServiceAccountIssuers:
                    description: Other issuers of ServiceAccounts whose tokens are
                      accepted; former ones are added.
                    items:
                      maxLength: 2048
                      pattern: '^(?:[hH][tT][tT][pP][sS]://[^/@?#]+(?:/[^?#]*)?)$'
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  auditPolicy:
                    description: What the audit log tells; without it there is none.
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
                        description: Whether the managed fields of objects are left
                          out.
                        type: boolean
                      rules:
                        description: The rules, in the order in which they are tried.
                        items:
                          description: A rule; what it leaves open is all.
                          properties:
                            level:
                              description: How much is logged.
                              enum:
                              - None
                              - Metadata
                              - Request
                              - RequestResponse
                              type: string
                            users:
                              description: The users.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: set
                            userGroups:
                              description: The groups, one of which the user is in.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: set
                            verbs:
                              description: The verbs, for example create.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: set
                            resources:
                              description: The resources; not together with nonResourceURLs.
                              items:
                                description: Resources of one API group.
                                properties:
                                  group:
                                    description: The API group; default the core group.
                                    maxLength: 253
                                    pattern: '^(?:|\*|[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                                    type: string
                                  resources:
                                    description: For example pods, pods/log or pods/*;
                                      default all of the group.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: set
                                  resourceNames:
                                    description: The names of the objects.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: set
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            namespaces:
                              description: The namespaces; the empty name is for objects
                                outside of them.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: set
                            nonResourceURLs:
                              description: Paths, for example /healthz*.
                              items:
                                pattern: '^(?:\*|/[^*]*\*?)$'
                                type: string
                              type: array
                              x-kubernetes-list-type: set
                            omitStages:
                              description: Stages that are not logged, beside those
                                of the policy.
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
                              description: Whether managed fields are left out; default
                                as the policy says.
                              type: boolean
                          required:
                          - level
                          type: object
                          x-kubernetes-validations:
                          - rule: '!has(self.nonResourceURLs) || self.nonResourceURLs.size()
                              == 0 || ((!has(self.resources) || self.resources.size()
                              == 0) && (!has(self.namespaces) || self.namespaces.size()
                              == 0))'
                            message: 'use a rule of its own for nonResourceURLs: this
                              one is about resources or namespaces'
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  encryptionAtRest:
                    description: What is encrypted before it is stored; default nothing.
                    properties:
                      provider:
                        description: How it is encrypted; default secretbox.
                        enum:
                        - secretbox
                        - aesgcm
                        - aescbc
                        type: string
                      kms:
                        description: Has controlPlane.kmsPlugin encrypt in place of
                          the provider.
                        type: boolean
                      resources:
                        description: What is encrypted, for example configmaps or
                          widgets.example.com; default secrets.
                        items:
                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\..*)?|\*\..*)$'
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: set
                    type: object
                required:
                - version
                type: object
              networkProfile:
                description: Where the control plane is reached, and what addresses
                  its cluster uses.
                properties:
                  exposure:
                    description: The type of the Service that the API server is reached
                      by.
                    enum:
                    - LoadBalancer
                    - NodePort
                    - ClusterIP
                    type: string
                  loadBalancerClass:
                    description: The class of the load balancer; only with exposure
                      LoadBalancer.
                    maxLength: 317
                    pattern: '^(?:(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)$'
                    type: string
                  loadBalancerSourceRanges:
                    description: From where the load balancer accepts connections;
                      default everywhere; only with exposure LoadBalancer.
                    items:
                      maxLength: 43
                      type: string
                      x-kubernetes-validations:
                      - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                        message: write the first address of a range and its length,
                          for example 10.96.0.0/12
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                  serviceLabels:
                    additionalProperties:
                      type: string
                    description: More labels of the Service that the API server is
                      reached by.
                    type: object
                  serviceAnnotations:
                    additionalProperties:
                      type: string
                    description: More annotations of that Service, for example for
                      a load balancer; if one asks for an address, loadBalancerIP
                      is not set.
                    type: object
                  address:
                    description: The address at which the API server is reached; chosen
                      at creation if unset.
                    maxLength: 39
                    type: string
                    x-kubernetes-validations:
                    - rule: isIP(self)
                      message: write an IPv4 or IPv6 address, for example 192.0.2.1
                        or 2001:db8::1
                    - rule: '!isIP(self) || !ip(self).isUnspecified()'
                      message: use the address of one machine
                  hostname:
                    description: The name at which the API server is reached; default
                      that of a load balancer without an address.
                    type: string
                  port:
                    description: The port of the API server; chosen at creation if
                      unset.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  nodePort:
                    description: The port of the nodes if clients use another one;
                      only with exposure NodePort.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  certSANs:
                    description: More DNS names and addresses of the API server, for
                      its certificate.
                    items:
                      maxLength: 255
                      pattern: '^(?:(?:\*\.)?[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*|[0-9a-fA-F:]+)$'
                      type: string
                    type: array
                    x-kubernetes-list-type: set
                  namedCertificates:
                    description: Secrets with more certificates of the API server,
                      shown to who connects to a name in them.
                    items:
                      maxLength: 253
                      pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  serviceCidrs:
                    description: 'Where the addresses of Services come from: a range,
                      or one of each family; cannot be changed.'
                    items:
                      maxLength: 43
                      type: string
                      x-kubernetes-validations:
                      - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                        message: write the first address of a range and its length,
                          for example 10.96.0.0/12
                    maxItems: 2
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - rule: self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family()
                        != cidr(self[1]).ip().family()
                      message: use one range, or one of each family
                    - rule: self.map(c, cidr(c)) == oldSelf.map(c, cidr(c))
                      message: use the present value, which is kept for the tenant's
                        life, or make another tenant
                  podCidrs:
                    description: Where the addresses of pods come from, of the families
                      of serviceCidrs; cannot be changed.
                    items:
                      maxLength: 43
                      type: string
                      x-kubernetes-validations:
                      - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                        message: write the first address of a range and its length,
                          for example 10.96.0.0/12
                    maxItems: 2
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - rule: self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family()
                        != cidr(self[1]).ip().family()
                      message: use one range, or one of each family
                    - rule: self.map(c, cidr(c)) == oldSelf.map(c, cidr(c))
                      message: use the present value, which is kept for the tenant's
                        life, or make another tenant
                  clusterDomain:
                    description: The DNS domain of the cluster, which cannot be changed;
                      default cluster.local.
                    maxLength: 230
                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                    type: string
                    x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: use the present value, which is kept for the tenant's
                        life, or make another tenant
                  dnsServiceIPs:
                    description: The addresses of the cluster's DNS; default the tenth
                      of each Service range.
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
                    description: Where the control plane's pods may connect to; Restricted
                      keeps them from the under cluster's nodes and pods.
                    enum:
                    - Restricted
                    - Unrestricted
                    type: string
                  egressExceptions:
                    description: Ranges of the under cluster that these pods may connect
                      to although egress is restricted.
                    items:
                      maxLength: 43
                      type: string
                      x-kubernetes-validations:
                      - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                        message: write the first address of a range and its length,
                          for example 10.96.0.0/12
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  underClusterCidrs:
                    description: The ranges of the under cluster's nodes and pods;
                      found when egress is first restricted if unset.
                    items:
                      maxLength: 43
                      type: string
                      x-kubernetes-validations:
                      - rule: isCIDR(self) && cidr(self) == cidr(self).masked()
                        message: write the first address of a range and its length,
                          for example 10.96.0.0/12
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-validations:
                - rule: '!has(self.loadBalancerClass) || (!has(self.exposure) || self.exposure
                    == ''LoadBalancer'')'
                  message: leave loadBalancerClass out, or set exposure to LoadBalancer
                - rule: '!has(self.loadBalancerSourceRanges) || self.loadBalancerSourceRanges.size()
                    == 0 || (!has(self.exposure) || self.exposure == ''LoadBalancer'')'
                  message: leave loadBalancerSourceRanges out, or set exposure to
                    LoadBalancer
                - rule: '!has(self.serviceCidrs) || !has(self.podCidrs) || self.serviceCidrs.size()
                    == 0 || self.podCidrs.size() == 0 || !self.serviceCidrs.all(c,
                    isCIDR(c)) || !self.podCidrs.all(c, isCIDR(c)) || self.podCidrs.map(c,
                    cidr(c).ip().family()) == self.serviceCidrs.map(c, cidr(c).ip().family())'
                  message: use the families of serviceCidrs for podCidrs, in their
                    order
              dataStore:
                description: Where the tenant's objects are stored.
                properties:
                  name:
                    description: The DataStore of this namespace that it shares with
                      others; cannot be changed; default an etcd of its own.
                    maxLength: 40
                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                    type: string
                    x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: use the present value, which is kept for the tenant's
                        life, or make another tenant
                  quota:
                    anyOf:
                    - type: integer
                    - type: string
                    description: 'How much the tenant may store before it cannot create
                      objects: 16Mi or more; default any amount.'
                    exclusiveMaximum: true
                    maxLength: 30
                    maximum: 1000000000000000000
                    minimum: 0
                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                        < 0
                      message: write a number of bytes below 8192Pi
                    - rule: quantity(string(self)).compareTo(quantity('16Mi')) >=
                        0
                      message: use at least 16Mi
                  etcd:
                    description: The tenant's own etcd.
                    properties:
                      members:
                        description: 'How many members it has: 1 or 3, which 1 can
                          become later; default 1.'
                        format: int32
                        type: integer
                        x-kubernetes-validations:
                        - rule: self >= oldSelf
                          message: 'use the present value: members can be added, and
                            not be taken away'
                      quotaBackendBytes:
                        anyOf:
                        - type: integer
                        - type: string
                        description: 'How large the database may grow: 64Mi to 16Gi;
                          default 2Gi.'
                        exclusiveMaximum: true
                        maxLength: 30
                        maximum: 1000000000000000000
                        minimum: 0
                        pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                            < 0
                          message: write a number of bytes below 8192Pi
                        - rule: quantity(string(self)).compareTo(quantity('64Mi'))
                            >= 0 && quantity(string(self)).compareTo(quantity('16Gi'))
                            <= 0
                          message: use 64Mi to 16Gi
                      heartbeatInterval:
                        description: 'How often the leader tells that it lives: 10ms
                          to 10s; default 100ms.'
                        maxLength: 100
                        pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                        type: string
                        x-kubernetes-validations:
                        - rule: duration(self) >= duration('10ms') && duration(self)
                            <= duration('10s')
                          message: use 10ms to 10s
                      electionTimeout:
                        description: 'How long members wait for the leader: 5 heartbeats
                          to 50s; default 1s.'
                        maxLength: 100
                        pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                        type: string
                        x-kubernetes-validations:
                        - rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('50s')
                          message: use 0s to 50s
                      snapshotCount:
                        description: How many changes are kept in memory before a
                          snapshot; default 10000.
                        format: int64
                        minimum: 1
                        type: integer
                      extraArgs:
                        additionalProperties:
                          type: string
                        description: More flags of etcd, without the leading dashes;
                          those that hcp sets are refused.
                        type: object
                      resources:
                        description: What the program is given of a node.
                        properties:
                          requests:
                            description: What is kept for it; chosen at creation if
                              unset.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                          limits:
                            description: What it cannot exceed; default nothing.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Processors, for example 250m.
                                maxLength: 30
                                maximum: 999999
                                minimum: 0
                                pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory, for example 512Mi.
                                exclusiveMaximum: true
                                maxLength: 30
                                maximum: 1000000000000000000
                                minimum: 0
                                pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                    < 0
                                  message: write a number of bytes below 8192Pi
                            type: object
                        type: object
                      storage:
                        description: The volume of each member, which cannot be changed.
                        properties:
                          size:
                            anyOf:
                            - type: integer
                            - type: string
                            description: 'How large it is: at least twice the quota
                              of the database; default thrice that and 2Gi.'
                            exclusiveMaximum: true
                            maxLength: 30
                            maximum: 1000000000000000000
                            minimum: 0
                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                < 0
                              message: write a number of bytes below 8192Pi
                            - rule: quantity(string(self)).compareTo(quantity(string(oldSelf)))
                                == 0
                              message: use the present value, which is kept for the
                                tenant's life, or make another tenant
                          storageClassName:
                            description: A StorageClass of this cluster.
                            type: string
                            x-kubernetes-validations:
                            - rule: self == oldSelf
                              message: use the present value, which is kept for the
                                tenant's life, or make another tenant
                        type: object
                      pods:
                        description: Where the pods run, and what is written on them;
                          they are spread over nodes without being told.
                        properties:
                          nodeSelector:
                            additionalProperties:
                              type: string
                            description: The labels that a node must have.
                            type: object
                          tolerations:
                            description: The taints of nodes that do not matter.
                            items:
                              description: A taint that does not matter.
                              properties:
                                key:
                                  description: 'The key of the taint; unset: every
                                    key, only with operator Exists.'
                                  type: string
                                operator:
                                  description: How it is compared; default Equal.
                                  enum:
                                  - Equal
                                  - Exists
                                  type: string
                                value:
                                  description: The value of the taint; not with operator
                                    Exists.
                                  type: string
                                effect:
                                  description: Which effect; default each.
                                  enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                                  type: string
                                tolerationSeconds:
                                  description: For how long; default for ever; only
                                    with effect NoExecute.
                                  format: int64
                                  type: integer
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          affinity:
                            description: Where they are scheduled, by the labels of
                              nodes and of other pods.
                            properties:
                              nodeAffinity:
                                description: The nodes to run on.
                                properties:
                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    description: What a node has to be.
                                    properties:
                                      nodeSelectorTerms:
                                        description: Terms of which a node has to
                                          match one.
                                        items:
                                          description: Nodes that meet all requirements.
                                          properties:
                                            matchExpressions:
                                              description: Requirements of the node's
                                                labels.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                              description: Requirements of the node's
                                                field metadata.name.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                    description: Terms that a node should match.
                                    items:
                                      description: Nodes that are preferred.
                                      properties:
                                        weight:
                                          description: 'How much it counts: 1 to 100.'
                                          format: int32
                                          maximum: 100
                                          minimum: 1
                                          type: integer
                                        preference:
                                          description: The nodes.
                                          properties:
                                            matchExpressions:
                                              description: Requirements of the node's
                                                labels.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                              description: Requirements of the node's
                                                field metadata.name.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                description: The pods to run beside.
                                properties:
                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    description: Terms that all have to be met.
                                    items:
                                      description: The domains in which certain pods
                                        run.
                                      properties:
                                        topologyKey:
                                          description: The label of nodes whose values
                                            are the domains.
                                          type: string
                                        labelSelector:
                                          description: 'The pods; unset: none.'
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels with the values
                                                that they must have.
                                              type: object
                                            matchExpressions:
                                              description: More requirements.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                          description: Their namespaces; without these
                                            and namespaceSelector, the tenant's.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        namespaceSelector:
                                          description: More namespaces, by their labels.
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels with the values
                                                that they must have.
                                              type: object
                                            matchExpressions:
                                              description: More requirements.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                          description: Labels in which they equal
                                            the pod that is scheduled.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        mismatchLabelKeys:
                                          description: Labels in which they differ
                                            from the pod that is scheduled.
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
                                    description: Terms that should be met.
                                    items:
                                      description: Domains that are preferred or avoided.
                                      properties:
                                        weight:
                                          description: 'How much it counts: 1 to 100.'
                                          format: int32
                                          maximum: 100
                                          minimum: 1
                                          type: integer
                                        podAffinityTerm:
                                          description: The domains.
                                          properties:
                                            topologyKey:
                                              description: The label of nodes whose
                                                values are the domains.
                                              type: string
                                            labelSelector:
                                              description: 'The pods; unset: none.'
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels with the values
                                                    that they must have.
                                                  type: object
                                                matchExpressions:
                                                  description: More requirements.
                                                  items:
                                                    description: What a label has
                                                      to be.
                                                    properties:
                                                      key:
                                                        description: The key of the
                                                          label.
                                                        type: string
                                                      operator:
                                                        description: How it is compared.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: What it is compared
                                                          with; none with Exists and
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
                                              description: Their namespaces; without
                                                these and namespaceSelector, the tenant's.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            namespaceSelector:
                                              description: More namespaces, by their
                                                labels.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels with the values
                                                    that they must have.
                                                  type: object
                                                matchExpressions:
                                                  description: More requirements.
                                                  items:
                                                    description: What a label has
                                                      to be.
                                                    properties:
                                                      key:
                                                        description: The key of the
                                                          label.
                                                        type: string
                                                      operator:
                                                        description: How it is compared.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: What it is compared
                                                          with; none with Exists and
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
                                              description: Labels in which they equal
                                                the pod that is scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            mismatchLabelKeys:
                                              description: Labels in which they differ
                                                from the pod that is scheduled.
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
                                description: The pods to keep away from.
                                properties:
                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    description: Terms that all have to be met.
                                    items:
                                      description: The domains in which certain pods
                                        run.
                                      properties:
                                        topologyKey:
                                          description: The label of nodes whose values
                                            are the domains.
                                          type: string
                                        labelSelector:
                                          description: 'The pods; unset: none.'
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels with the values
                                                that they must have.
                                              type: object
                                            matchExpressions:
                                              description: More requirements.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                          description: Their namespaces; without these
                                            and namespaceSelector, the tenant's.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        namespaceSelector:
                                          description: More namespaces, by their labels.
                                          properties:
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: Labels with the values
                                                that they must have.
                                              type: object
                                            matchExpressions:
                                              description: More requirements.
                                              items:
                                                description: What a label has to be.
                                                properties:
                                                  key:
                                                    description: The key of the label.
                                                    type: string
                                                  operator:
                                                    description: How it is compared.
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                    - Gt
                                                    - Lt
                                                    type: string
                                                  values:
                                                    description: What it is compared
                                                      with; none with Exists and DoesNotExist.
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
                                          description: Labels in which they equal
                                            the pod that is scheduled.
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        mismatchLabelKeys:
                                          description: Labels in which they differ
                                            from the pod that is scheduled.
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
                                    description: Terms that should be met.
                                    items:
                                      description: Domains that are preferred or avoided.
                                      properties:
                                        weight:
                                          description: 'How much it counts: 1 to 100.'
                                          format: int32
                                          maximum: 100
                                          minimum: 1
                                          type: integer
                                        podAffinityTerm:
                                          description: The domains.
                                          properties:
                                            topologyKey:
                                              description: The label of nodes whose
                                                values are the domains.
                                              type: string
                                            labelSelector:
                                              description: 'The pods; unset: none.'
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels with the values
                                                    that they must have.
                                                  type: object
                                                matchExpressions:
                                                  description: More requirements.
                                                  items:
                                                    description: What a label has
                                                      to be.
                                                    properties:
                                                      key:
                                                        description: The key of the
                                                          label.
                                                        type: string
                                                      operator:
                                                        description: How it is compared.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: What it is compared
                                                          with; none with Exists and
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
                                              description: Their namespaces; without
                                                these and namespaceSelector, the tenant's.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            namespaceSelector:
                                              description: More namespaces, by their
                                                labels.
                                              properties:
                                                matchLabels:
                                                  additionalProperties:
                                                    type: string
                                                  description: Labels with the values
                                                    that they must have.
                                                  type: object
                                                matchExpressions:
                                                  description: More requirements.
                                                  items:
                                                    description: What a label has
                                                      to be.
                                                    properties:
                                                      key:
                                                        description: The key of the
                                                          label.
                                                        type: string
                                                      operator:
                                                        description: How it is compared.
                                                        enum:
                                                        - In
                                                        - NotIn
                                                        - Exists
                                                        - DoesNotExist
                                                        - Gt
                                                        - Lt
                                                        type: string
                                                      values:
                                                        description: What it is compared
                                                          with; none with Exists and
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
                                              description: Labels in which they equal
                                                the pod that is scheduled.
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                            mismatchLabelKeys:
                                              description: Labels in which they differ
                                                from the pod that is scheduled.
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
                            description: How they are spread; each replaces the default
                              constraint with its topologyKey.
                            items:
                              description: How evenly pods are spread.
                              properties:
                                maxSkew:
                                  description: 'By how many pods domains may differ:
                                    1 or more.'
                                  format: int32
                                  minimum: 1
                                  type: integer
                                topologyKey:
                                  description: The label of nodes whose values are
                                    the domains.
                                  type: string
                                whenUnsatisfiable:
                                  description: What becomes of a pod that cannot meet
                                    it.
                                  enum:
                                  - DoNotSchedule
                                  - ScheduleAnyway
                                  type: string
                                labelSelector:
                                  description: 'The pods that count; unset: those
                                    that are described here.'
                                  properties:
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: Labels with the values that they
                                        must have.
                                      type: object
                                    matchExpressions:
                                      description: More requirements.
                                      items:
                                        description: What a label has to be.
                                        properties:
                                          key:
                                            description: The key of the label.
                                            type: string
                                          operator:
                                            description: How it is compared.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: What it is compared with;
                                              none with Exists and DoesNotExist.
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
                                  description: How many domains are expected; only
                                    with DoNotSchedule.
                                  format: int32
                                  minimum: 1
                                  type: integer
                                matchLabelKeys:
                                  description: Labels in which the pods that count
                                    equal the one that is scheduled.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                nodeAffinityPolicy:
                                  description: Whether node selector and node affinity
                                    limit the nodes that count; default Honor.
                                  enum:
                                  - Honor
                                  - Ignore
                                  type: string
                                nodeTaintsPolicy:
                                  description: Whether taints limit the nodes that
                                    count; default Ignore.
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
                            description: A PriorityClass of this cluster.
                            type: string
                          runtimeClassName:
                            description: A RuntimeClass of this cluster.
                            type: string
                          labels:
                            additionalProperties:
                              type: string
                            description: More labels of the pods.
                            type: object
                          annotations:
                            additionalProperties:
                              type: string
                            description: More annotations of the pods.
                            type: object
                          userIds:
                            description: 'Where user and group ids come from; chosen
                              at creation if unset: FromNamespace in OpenShift, else
                              Fixed.'
                            enum:
                            - Fixed
                            - FromNamespace
                            type: string
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - rule: duration(self.?heartbeatInterval.orValue('100ms')) + duration(self.?heartbeatInterval.orValue('100ms'))
                        + duration(self.?heartbeatInterval.orValue('100ms')) + duration(self.?heartbeatInterval.orValue('100ms'))
                        + duration(self.?heartbeatInterval.orValue('100ms')) <= duration(self.?electionTimeout.orValue('1s'))
                      message: use an electionTimeout of at least 5 times the heartbeatInterval
                type: object
              pki:
                description: The certificates and keys of the tenant.
                properties:
                  keyAlgorithm:
                    description: Of what kind new keys are; default ECDSA-P256.
                    enum:
                    - ECDSA-P256
                    - RSA-2048
                    - RSA-3072
                    - RSA-4096
                    type: string
                  leafValidity:
                    description: 'How long new certificates are valid: 1h to 8760h
                      (365 days), the default.'
                    maxLength: 100
                    pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                    type: string
                    x-kubernetes-validations:
                    - rule: duration(self) >= duration('1h') && duration(self) <=
                        duration('8760h')
                      message: use 1h to 8760h
                  authorityValidity:
                    description: 'How long a new authority is valid: 720h to 262992h
                      (30 years); default 87600h; cannot be changed.'
                    maxLength: 100
                    pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                    type: string
                    x-kubernetes-validations:
                    - rule: duration(self) >= duration('720h') && duration(self) <=
                        duration('262992h')
                      message: use 720h to 262992h
                    - rule: duration(self) == duration(oldSelf)
                      message: use the present value, which is kept for the tenant's
                        life, or make another tenant
                  authorities:
                    description: Authorities that the user brings, as Secrets of type
                      kubernetes.io/tls.
                    properties:
                      cluster:
                        description: The authority of the cluster, its API server
                          and its clients.
                        properties:
                          secretName:
                            description: The Secret, in the namespace of the tenant;
                              cannot be changed.
                            maxLength: 253
                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                            type: string
                            x-kubernetes-validations:
                            - rule: self == oldSelf
                              message: use the present value, which is kept for the
                                tenant's life, or make another tenant
                        type: object
                      frontProxy:
                        description: The authority of clients of extension API servers.
                        properties:
                          secretName:
                            description: The Secret, in the namespace of the tenant;
                              cannot be changed.
                            maxLength: 253
                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                            type: string
                            x-kubernetes-validations:
                            - rule: self == oldSelf
                              message: use the present value, which is kept for the
                                tenant's life, or make another tenant
                        type: object
                      etcd:
                        description: The authority of etcd.
                        properties:
                          secretName:
                            description: The Secret, in the namespace of the tenant;
                              cannot be changed.
                            maxLength: 253
                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                            type: string
                            x-kubernetes-validations:
                            - rule: self == oldSelf
                              message: use the present value, which is kept for the
                                tenant's life, or make another tenant
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - rule: '!has(self.cluster) || !has(self.cluster.secretName) ||
                        !has(self.frontProxy) || !has(self.frontProxy.secretName)
                        || self.cluster.secretName != self.frontProxy.secretName'
                      message: 'use an authority of its own for each: whom one authority
                        trusts, the others must not'
                    - rule: '!has(self.cluster) || !has(self.cluster.secretName) ||
                        !has(self.etcd) || !has(self.etcd.secretName) || self.cluster.secretName
                        != self.etcd.secretName'
                      message: 'use an authority of its own for each: whom one authority
                        trusts, the others must not'
                    - rule: '!has(self.frontProxy) || !has(self.frontProxy.secretName)
                        || !has(self.etcd) || !has(self.etcd.secretName) || self.frontProxy.secretName
                        != self.etcd.secretName'
                      message: 'use an authority of its own for each: whom one authority
                        trusts, the others must not'
                  rotation:
                    description: When keys are replaced without a request; default
                      never.
                    properties:
                      interval:
                        description: 'The age at which a key is replaced: 24h to 87600h.'
                        maxLength: 100
                        pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                        type: string
                        x-kubernetes-validations:
                        - rule: duration(self) >= duration('24h') && duration(self)
                            <= duration('87600h')
                          message: use 24h to 87600h
                      keys:
                        description: What is replaced; default all that the tenant
                          has, except provided authorities.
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
                        description: 'How long the old cluster authority and service-account
                          key are still accepted: up to 8760h; default 24h.'
                        maxLength: 100
                        pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                        type: string
                        x-kubernetes-validations:
                        - rule: duration(self) >= duration('0s') && duration(self)
                            <= duration('8760h')
                          message: use 0s to 8760h
                      nodeJobs:
                        description: Whether privileged Jobs may update the nodes;
                          default true.
                        type: boolean
                    required:
                    - interval
                    type: object
                type: object
                x-kubernetes-validations:
                - rule: '!has(self.leafValidity) || !has(self.authorityValidity) ||
                    duration(self.leafValidity) < duration(self.authorityValidity)'
                  message: 'use a leafValidity below authorityValidity: no certificate
                    outlives the one that signed it'
              addons:
                description: What is kept in the tenant for its nodes.
                properties:
                  coreDNS:
                    description: Names for Services and pods.
                    properties:
                      enabled:
                        description: Whether CoreDNS runs in the tenant; default false.
                        type: boolean
                    type: object
                  kubeProxy:
                    description: Services on nodes.
                    properties:
                      enabled:
                        description: Whether kube-proxy runs on every node; default
                          false.
                        type: boolean
                    type: object
                  metricsServer:
                    description: What pods and nodes use, for kubectl top and autoscalers.
                    properties:
                      enabled:
                        description: Whether metrics-server runs in the tenant; default
                          false.
                        type: boolean
                    type: object
                  konnectivity:
                    description: The tunnel through which API servers reach nodes
                      that nobody can dial.
                    properties:
                      enabled:
                        description: 'Whether there is a tunnel; default false: API
                          servers dial by themselves.'
                        type: boolean
                      address:
                        description: Where agents dial in; given when the tenant is
                          exposed if unset.
                        maxLength: 39
                        type: string
                        x-kubernetes-validations:
                        - rule: isIP(self)
                          message: write an IPv4 or IPv6 address, for example 192.0.2.1
                            or 2001:db8::1
                      hostname:
                        description: The name of the load balancer where agents dial
                          in, if it has no address.
                        type: string
                      port:
                        description: The port of that address; 8132 if unset, or one
                          that the under cluster chooses.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      sharesService:
                        description: Whether agents use the Service and the address
                          of the API servers; default false.
                        type: boolean
                      serviceAnnotations:
                        additionalProperties:
                          type: string
                        description: Annotations of the tunnel's own Service; default
                          those of the API servers' that ask for no address.
                        type: object
                      agent:
                        description: How the agents of the tunnel run on the nodes.
                        properties:
                          extraArgs:
                            additionalProperties:
                              type: string
                            description: More flags of the agents, without the leading
                              dashes; those that hcp needs are refused.
                            type: object
                          resources:
                            description: Requests and limits; default small requests.
                            properties:
                              requests:
                                description: What is kept for it; chosen at creation
                                  if unset.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Processors, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: write a number of bytes below 8192Pi
                                type: object
                              limits:
                                description: What it cannot exceed; default nothing.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Processors, for example 250m.
                                    maxLength: 30
                                    maximum: 999999
                                    minimum: 0
                                    pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Memory, for example 512Mi.
                                    exclusiveMaximum: true
                                    maxLength: 30
                                    maximum: 1000000000000000000
                                    minimum: 0
                                    pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                        < 0
                                      message: write a number of bytes below 8192Pi
                                type: object
                            type: object
                          tolerations:
                            description: The taints that agents tolerate; default
                              all.
                            items:
                              description: A taint that does not matter.
                              properties:
                                key:
                                  description: 'The key of the taint; unset: every
                                    key, only with operator Exists.'
                                  type: string
                                operator:
                                  description: How it is compared; default Equal.
                                  enum:
                                  - Equal
                                  - Exists
                                  type: string
                                value:
                                  description: The value of the taint; not with operator
                                    Exists.
                                  type: string
                                effect:
                                  description: Which effect; default each.
                                  enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                                  type: string
                                tolerationSeconds:
                                  description: For how long; default for ever; only
                                    with effect NoExecute.
                                  format: int64
                                  type: integer
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                    type: object
                  manifests:
                    description: Manifests of your own, applied in this order once
                      the API is served.
                    items:
                      description: Manifests in the tenant's namespace of the under
                        cluster.
                      properties:
                        configMapName:
                          description: The ConfigMap whose entries are the manifests;
                            set this or secretName.
                          maxLength: 253
                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                          type: string
                        secretName:
                          description: The Secret of type hcp.io/manifests whose entries
                            are the manifests.
                          maxLength: 253
                          pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                          type: string
                        policy:
                          description: Reconcile keeps the objects as described; default
                            ApplyOnce, which leaves them alone.
                          enum:
                          - ApplyOnce
                          - Reconcile
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              lifecycle:
                description: What becomes of the tenant in the course of time.
                properties:
                  deletionPolicy:
                    description: What becomes of the data when the tenant is deleted;
                      default Delete.
                    enum:
                    - Delete
                    - Retain
                    - Snapshot
                    type: string
                  snapshotRecipient:
                    description: The age recipient that the last snapshot is encrypted
                      for; needed with deletionPolicy Snapshot.
                    type: string
                  maintenanceWindow:
                    description: When requested upgrades, and rotations by policy,
                      may begin; default always.
                    properties:
                      days:
                        description: On which days it opens; default all.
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
                        description: When it opens, for example 02:00.
                        maxLength: 5
                        pattern: '^(?:(?:[01][0-9]|2[0-3]):[0-5][0-9])$'
                        type: string
                      duration:
                        description: 'How long it is open: 30m to 24h.'
                        maxLength: 100
                        pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                        type: string
                        x-kubernetes-validations:
                        - rule: duration(self) >= duration('30m') && duration(self)
                            <= duration('24h')
                          message: use 30m to 24h
                      timeZone:
                        description: The IANA time zone, for example Europe/Berlin;
                          default UTC.
                        type: string
                    required:
                    - start
                    - duration
                    type: object
                type: object
            required:
            - kubernetes
            type: object
            x-kubernetes-validations:
            - rule: '!oldSelf.?tenantId.hasValue() || self.?tenantId.hasValue()'
              message: leave tenantId as it is, which is kept for the tenant's life,
                or make another tenant
            - rule: '!oldSelf.?networkProfile.?serviceCidrs.hasValue() || self.?networkProfile.?serviceCidrs.hasValue()'
              message: leave networkProfile.serviceCidrs as it is, which is kept for
                the tenant's life, or make another tenant
            - rule: '!oldSelf.?networkProfile.?podCidrs.hasValue() || self.?networkProfile.?podCidrs.hasValue()'
              message: leave networkProfile.podCidrs as it is, which is kept for the
                tenant's life, or make another tenant
            - rule: '!oldSelf.?networkProfile.?clusterDomain.hasValue() || self.?networkProfile.?clusterDomain.hasValue()'
              message: leave networkProfile.clusterDomain as it is, which is kept
                for the tenant's life, or make another tenant
            - rule: oldSelf.?dataStore.?name.hasValue() == self.?dataStore.?name.hasValue()
              message: leave dataStore.name as it is, which is kept for the tenant's
                life, or make another tenant
            - rule: '!oldSelf.?dataStore.?etcd.?storage.?size.hasValue() || self.?dataStore.?etcd.?storage.?size.hasValue()'
              message: leave dataStore.etcd.storage.size as it is, which is kept for
                the tenant's life, or make another tenant
            - rule: '!oldSelf.?dataStore.?etcd.?storage.?storageClassName.hasValue()
                || self.?dataStore.?etcd.?storage.?storageClassName.hasValue()'
              message: leave dataStore.etcd.storage.storageClassName as it is, which
                is kept for the tenant's life, or make another tenant
            - rule: '!oldSelf.?pki.?authorityValidity.hasValue() || self.?pki.?authorityValidity.hasValue()'
              message: leave pki.authorityValidity as it is, which is kept for the
                tenant's life, or make another tenant
            - rule: oldSelf.?pki.?authorities.?cluster.?secretName.hasValue() == self.?pki.?authorities.?cluster.?secretName.hasValue()
              message: leave pki.authorities.cluster.secretName as it is, which is
                kept for the tenant's life, or make another tenant
            - rule: oldSelf.?pki.?authorities.?frontProxy.?secretName.hasValue() ==
                self.?pki.?authorities.?frontProxy.?secretName.hasValue()
              message: leave pki.authorities.frontProxy.secretName as it is, which
                is kept for the tenant's life, or make another tenant
            - rule: oldSelf.?pki.?authorities.?etcd.?secretName.hasValue() == self.?pki.?authorities.?etcd.?secretName.hasValue()
              message: leave pki.authorities.etcd.secretName as it is, which is kept
                for the tenant's life, or make another tenant
            - rule: '!oldSelf.?dataStore.?etcd.?members.hasValue() || self.?dataStore.?etcd.?members.hasValue()'
              message: 'leave dataStore.etcd.members as it is: members can be added,
                and not be taken away'
          status:
            default:
              observedGeneration: 0
            description: What was found when somebody last looked.
            properties:
              observedGeneration:
                description: The generation of the spec that was or is being carried
                  out.
                format: int64
                type: integer
              phase:
                description: How the tenant is, as one word for people; programs read
                  the conditions.
                type: string
              step:
                description: The step under way, or the one that failed.
                type: string
              version:
                description: The version that every API server serves.
                maxLength: 12
                pattern: '^(?:v?\d{1,3}\.\d{1,3}\.\d{1,3})$'
                type: string
              endpoint:
                description: The URL of the API server.
                type: string
              published:
                description: The URL that Service kubernetes of the tenant was made
                  to lead to.
                type: string
              replicas:
                description: How many copies of the control plane there are.
                format: int32
                type: integer
              updatedReplicas:
                description: How many of them are as the spec says.
                format: int32
                type: integer
              readyReplicas:
                description: How many of them serve.
                format: int32
                type: integer
              selector:
                description: The labels of the copies' pods.
                type: string
              certificateExpiry:
                description: When the first of the certificates in use expires.
                format: date-time
                type: string
              volumes:
                description: 'The uids of the claims of etcd''s volumes: others hold
                  nothing of the tenant.'
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              record:
                description: A copy of annotation hcp.io/record, which is kept beside
                  the spec.
                type: string
              assigned:
                description: A copy of annotation hcp.io/assigned, which has the fields
                  that were chosen for the tenant.
                type: string
              reconciledSpec:
                description: The spec that was carried out last, as JSON. While a
                  later one cannot be, the tenant is looked after by it.
                type: string
              journal:
                description: What was done last, step by step, as JSON.
                type: string
              conditions:
                description: What can be said of the tenant as a whole.
                items:
                  description: One aspect of how the tenant is.
                  properties:
                    type:
                      description: Which aspect, for example Ready.
                      maxLength: 316
                      type: string
                    status:
                      description: Whether it holds.
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    lastTransitionTime:
                      description: Since when the status is as it is.
                      format: date-time
                      type: string
                    reason:
                      description: Why, as one word for programs.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    message:
                      description: Why, and what to do about it, for people.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: The generation of the spec that this is about.
                      format: int64
                      type: integer
                  required:
                  - type
                  - status
                  - lastTransitionTime
                  - reason
                  - message
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - rule: '!has(self.spec.kubernetes) || !has(oldSelf.spec.kubernetes) || int(self.spec.kubernetes.version.replace(''v'',
            '''').split(''.'')[0]) * 1000000 + int(self.spec.kubernetes.version.replace(''v'',
            '''').split(''.'')[1]) * 1000 + int(self.spec.kubernetes.version.replace(''v'',
            '''').split(''.'')[2]) >= int(oldSelf.spec.kubernetes.version.replace(''v'',
            '''').split(''.'')[0]) * 1000000 + int(oldSelf.spec.kubernetes.version.replace(''v'',
            '''').split(''.'')[1]) * 1000 + int(oldSelf.spec.kubernetes.version.replace(''v'',
            '''').split(''.'')[2]) || (has(self.status) && has(self.status.record)
            && self.status.record.contains(''"servedVersion": "'' + self.spec.kubernetes.version.replace(''v'',
            '''') + ''"''))'
          message: 'use the present version or a newer one: stored objects cannot
            go back'
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: datastores.hcp.io
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '9'
spec:
  group: hcp.io
  scope: Namespaced
  names:
    kind: DataStore
    listKind: DataStoreList
    plural: datastores
    singular: datastore
    categories:
    - hcp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: '.status.conditions[?(@.type=="Ready")].status'
    - name: Reason
      type: string
      jsonPath: '.status.conditions[?(@.type=="Ready")].reason'
    - name: Archiving
      type: string
      jsonPath: '.status.conditions[?(@.type=="ContinuousArchiving")].status'
    - name: Tenants
      type: integer
      jsonPath: '.status.tenants'
    - name: Endpoint
      type: string
      jsonPath: '.spec.etcd.endpoints[0]'
    - name: Age
      type: date
      jsonPath: '.metadata.creationTimestamp'
    schema:
      openAPIV3Schema:
        description: 'A datastore that tenants of this namespace can share: an etcd,
          a PostgreSQL server, or a PostgreSQL cluster that is made for them.'
        properties:
          apiVersion:
            description: The version of this resource's form.
            type: string
          kind:
            description: The kind of this resource.
            type: string
          metadata:
            properties:
              name:
                maxLength: 40
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                type: string
            type: object
          spec:
            description: Where it is, and how it is entered.
            properties:
              etcd:
                description: An etcd that checks client certificates.
                properties:
                  endpoints:
                    description: The client URL of each of its members.
                    items:
                      maxLength: 2048
                      pattern: '^(?:https://(?:\[[0-9a-fA-F:]+\]|[-a-zA-Z0-9.]+):[0-9]{1,5})$'
                      type: string
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  administrator:
                    description: Who lets tenants in.
                    properties:
                      secretName:
                        description: The Secret with tls.crt and tls.key, a client
                          certificate, and ca.crt, the authorities of the servers.
                        maxLength: 253
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                        type: string
                    required:
                    - secretName
                    type: object
                  signer:
                    description: Who signs the client certificates of tenants.
                    properties:
                      secretName:
                        description: The Secret with tls.crt and tls.key, a self-signed
                          authority that the servers trust.
                        maxLength: 253
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                        type: string
                    required:
                    - secretName
                    type: object
                required:
                - endpoints
                - administrator
                - signer
                type: object
              postgresql:
                description: A PostgreSQL server that exists, also a managed one.
                properties:
                  server:
                    description: Its host and port; of several servers what leads
                      to the primary.
                    maxLength: 2048
                    pattern: '^(?:(?:\[[0-9a-fA-F:]+\]|[-a-zA-Z0-9.]+):[0-9]{1,5})$'
                    type: string
                  login:
                    description: How the administrator and tenants log in; default
                      Certificate.
                    enum:
                    - Certificate
                    - Password
                    type: string
                  database:
                    description: The database that the administrator connects to;
                      default postgres.
                    maxLength: 63
                    pattern: '^(?:.+)$'
                    type: string
                  serverCa:
                    description: The authorities of the server; default those in the
                      administrator's Secret.
                    properties:
                      secretName:
                        description: The Secret with ca.crt.
                        maxLength: 253
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                        type: string
                    type: object
                  skipHostnameVerification:
                    description: Accepts a server certificate that does not name the
                      host, as sslmode=verify-ca does.
                    type: boolean
                  administrator:
                    description: Who lets tenants in.
                    properties:
                      secretName:
                        description: The Secret with tls.crt and tls.key, or with
                          username and password; and with ca.crt unless serverCa is
                          given.
                        maxLength: 253
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                        type: string
                    required:
                    - secretName
                    type: object
                  signer:
                    description: Who signs the client certificates of tenants, or
                      from whose key their passwords are derived.
                    properties:
                      secretName:
                        description: The Secret with tls.crt and tls.key, a self-signed
                          authority. For login by certificate the server has to trust
                          it.
                        maxLength: 253
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                        type: string
                    required:
                    - secretName
                    type: object
                required:
                - server
                - administrator
                - signer
                type: object
              cloudNativePg:
                description: A PostgreSQL cluster that the operator CloudNativePG
                  is to run. It is deleted after this object and its last tenant.
                properties:
                  instances:
                    description: How many servers; default 3.
                    format: int32
                    maximum: 9
                    minimum: 1
                    type: integer
                  imageName:
                    description: The image of PostgreSQL, whose tag begins with the
                      version. A later major version upgrades the cluster, which is
                      down meanwhile.
                    maxLength: 2048
                    pattern: '^(?:.+)$'
                    type: string
                  resources:
                    description: What each server is given of its node, also while
                      it is set up; a quota on limits needs limits.
                    properties:
                      requests:
                        description: What is kept for it; chosen at creation if unset.
                        properties:
                          cpu:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Processors, for example 250m.
                            maxLength: 30
                            maximum: 999999
                            minimum: 0
                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                            x-kubernetes-int-or-string: true
                          memory:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Memory, for example 512Mi.
                            exclusiveMaximum: true
                            maxLength: 30
                            maximum: 1000000000000000000
                            minimum: 0
                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                < 0
                              message: write a number of bytes below 8192Pi
                        type: object
                      limits:
                        description: What it cannot exceed; default nothing.
                        properties:
                          cpu:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Processors, for example 250m.
                            maxLength: 30
                            maximum: 999999
                            minimum: 0
                            pattern: '^(?:\d{1,9}m|\d{1,6}(?:\.\d{1,3})?)$'
                            x-kubernetes-int-or-string: true
                          memory:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Memory, for example 512Mi.
                            exclusiveMaximum: true
                            maxLength: 30
                            maximum: 1000000000000000000
                            minimum: 0
                            pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                                < 0
                              message: write a number of bytes below 8192Pi
                        type: object
                    type: object
                  storage:
                    description: The volume of each server.
                    properties:
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        description: At least 1Gi; it can grow.
                        exclusiveMaximum: true
                        maxLength: 30
                        maximum: 1000000000000000000
                        minimum: 0
                        pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                            < 0
                          message: write a number of bytes below 8192Pi
                      storageClassName:
                        description: The default one unless given.
                        maxLength: 253
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                        type: string
                    required:
                    - size
                    type: object
                  walStorage:
                    description: A volume of each server for the write-ahead log,
                      of the same StorageClass.
                    properties:
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        description: At least 1Gi; it can grow, and cannot be removed.
                        exclusiveMaximum: true
                        maxLength: 30
                        maximum: 1000000000000000000
                        minimum: 0
                        pattern: '^(?:\d{1,18}(?:\.\d{1,9})?(?:Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)?)$'
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - rule: quantity(string(self)).compareTo(quantity('9223372036854775807'))
                            < 0
                          message: write a number of bytes below 8192Pi
                    type: object
                  separateNodes:
                    description: Never puts two servers on one node; by default they
                      share one if there are too few.
                    type: boolean
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: The labels that a node must have.
                    type: object
                  tolerations:
                    description: The taints of nodes that do not matter.
                    items:
                      description: A taint that does not matter.
                      properties:
                        key:
                          description: 'The key of the taint; unset: every key, only
                            with operator Exists.'
                          type: string
                        operator:
                          description: How it is compared; default Equal.
                          enum:
                          - Equal
                          - Exists
                          type: string
                        value:
                          description: The value of the taint; not with operator Exists.
                          type: string
                        effect:
                          description: Which effect; default each.
                          enum:
                          - NoSchedule
                          - PreferNoSchedule
                          - NoExecute
                          type: string
                        tolerationSeconds:
                          description: For how long; default for ever; only with effect
                            NoExecute.
                          format: int64
                          type: integer
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  priorityClassName:
                    description: A PriorityClass of this cluster.
                    type: string
                  parameters:
                    additionalProperties:
                      type: string
                    description: PostgreSQL's own, as in postgresql.conf.
                    type: object
                  backup:
                    description: Where it is copied to, all the time.
                    properties:
                      destinationPath:
                        description: A bucket and a path, for example s3://backups/tenants.
                        maxLength: 2048
                        pattern: '^(?:s3://.+)$'
                        type: string
                      endpointUrl:
                        description: The URL of the object store; that of AWS unless
                          given.
                        maxLength: 2048
                        pattern: '^(?:https?://.+)$'
                        type: string
                      credentials:
                        description: Who may write there.
                        properties:
                          secretName:
                            description: The Secret with ACCESS_KEY_ID and ACCESS_SECRET_KEY.
                            maxLength: 253
                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                            type: string
                          inheritFromIamRole:
                            description: Uses the IAM role of the pods or nodes instead
                              of a Secret.
                            type: boolean
                          roleArn:
                            description: The IAM role with which the service account
                              is annotated for EKS.
                            maxLength: 2048
                            pattern: '^(?:arn:.+)$'
                            type: string
                        type: object
                      region:
                        description: The region of the bucket.
                        maxLength: 2048
                        pattern: '^(?:.+)$'
                        type: string
                      endpointCa:
                        description: The authorities of the object store; default
                          the public ones.
                        properties:
                          secretName:
                            description: The Secret with ca.crt.
                            maxLength: 253
                            pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                            type: string
                        type: object
                      plugin:
                        description: Archives with the Barman Cloud plugin, which
                          CloudNativePG requires after 1.32. A change restarts the
                          servers.
                        type: boolean
                      retentionDays:
                        description: For how long any moment can be brought back;
                          default 14.
                        format: int32
                        maximum: 3650
                        minimum: 1
                        type: integer
                    required:
                    - destinationPath
                    type: object
                required:
                - storage
                type: object
            type: object
          status:
            default:
              observedGeneration: 0
            description: How it is, as who maintains the tenants sees it.
            properties:
              conditions:
                description: 'Ready: whether tenants can share it; if not, why and
                  what to do. The others are false if something needs attention.'
                items:
                  description: One aspect of how the tenant is.
                  properties:
                    type:
                      description: Which aspect, for example Ready.
                      maxLength: 316
                      type: string
                    status:
                      description: Whether it holds.
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    lastTransitionTime:
                      description: Since when the status is as it is.
                      format: date-time
                      type: string
                    reason:
                      description: Why, as one word for programs.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    message:
                      description: Why, and what to do about it, for people.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: The generation of the spec that this is about.
                      format: int64
                      type: integer
                  required:
                  - type
                  - status
                  - lastTransitionTime
                  - reason
                  - message
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              tenants:
                description: How many tenants keep it from being deleted.
                type: integer
              checkedAt:
                description: When somebody looked at it last.
                format: date-time
                type: string
              observedGeneration:
                description: The generation that was looked at.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenantsnapshots.hcp.io
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '9'
spec:
  group: hcp.io
  scope: Namespaced
  names:
    kind: TenantSnapshot
    listKind: TenantSnapshotList
    plural: tenantsnapshots
    singular: tenantsnapshot
    categories:
    - hcp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Tenant
      type: string
      jsonPath: '.spec.tenant'
    - name: Phase
      type: string
      jsonPath: '.status.phase'
    - name: Taken
      type: string
      jsonPath: '.status.takenAt'
    - name: Objects
      type: integer
      jsonPath: '.status.objects'
    - name: Age
      type: date
      jsonPath: '.metadata.creationTimestamp'
    schema:
      openAPIV3Schema:
        description: A copy of all that one tenant has, which is taken once. The file
          stays when this object is deleted.
        properties:
          metadata:
            properties:
              name:
                maxLength: 200
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                type: string
            type: object
          spec:
            description: What is asked for; it cannot be changed.
            properties:
              tenant:
                description: The tenant's name.
                maxLength: 40
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                type: string
              recipient:
                description: 'Whom snapshots are encrypted for, in the form of age:
                  no secret.'
                maxLength: 4000
                pattern: '^(?:age1[a-z0-9]+)$'
                type: string
            required:
            - tenant
            - recipient
            type: object
            x-kubernetes-validations:
            - rule: self == oldSelf
              message: 'make another one: this is done once'
          apiVersion:
            description: The version of this resource's form.
            type: string
          kind:
            description: The kind of this resource.
            type: string
          status:
            description: How it went.
            properties:
              phase:
                description: Running, Done or Failed; none until somebody has begun.
                type: string
              message:
                description: What is in the way, and what to do about it.
                type: string
              file:
                description: What it is called where snapshots are kept.
                type: string
              digest:
                description: 'The file''s SHA-256 digest: another file is not restored.'
                type: string
              takenAt:
                description: As of when it is.
                format: date-time
                type: string
              tenantId:
                description: The tenant's id.
                type: string
              version:
                description: The tenant's version of Kubernetes.
                type: string
              objects:
                description: How many objects it has.
                format: int64
                type: integer
              bytes:
                description: How long they are together, neither compressed nor encrypted.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenantoperations.hcp.io
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '9'
spec:
  group: hcp.io
  scope: Namespaced
  names:
    kind: TenantOperation
    listKind: TenantOperationList
    plural: tenantoperations
    singular: tenantoperation
    categories:
    - hcp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Tenant
      type: string
      jsonPath: '.spec.tenant'
    - name: Phase
      type: string
      jsonPath: '.status.phase'
    - name: Age
      type: date
      jsonPath: '.metadata.creationTimestamp'
    schema:
      openAPIV3Schema:
        description: Something that is done with a tenant once. A restore is cancelled
          if this is deleted.
        properties:
          metadata:
            properties:
              name:
                maxLength: 200
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                type: string
            type: object
          spec:
            description: What is asked for; it cannot be changed.
            properties:
              tenant:
                description: The tenant's name.
                maxLength: 40
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                type: string
              restore:
                description: Replaces all that the tenant has stored, or makes it
                  if it is gone.
                properties:
                  snapshot:
                    description: The TenantSnapshot to go back to.
                    maxLength: 253
                    pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                    type: string
                  identity:
                    description: What opens the snapshot.
                    properties:
                      secretName:
                        description: The Secret, whose entry identity is an age identity.
                        maxLength: 253
                        pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                        type: string
                    required:
                    - secretName
                    type: object
                  moment:
                    description: The moment to go back to, of a tenant whose DataStore
                      is a PostgreSQL cluster with a backup.
                    format: date-time
                    type: string
                type: object
                x-kubernetes-validations:
                - rule: 'has(self.moment) ? !has(self.snapshot) && !has(self.identity)
                    : has(self.snapshot) && has(self.identity)'
                  message: set snapshot and identity, or moment alone
              rotate:
                description: Replaces authorities and keys in stages.
                properties:
                  keys:
                    description: What is replaced; default all that the tenant has,
                      except provided authorities.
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
                    description: 'How long the old cluster authority and service-account
                      key are still accepted: up to 8760h; default 24h.'
                    maxLength: 100
                    pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                    type: string
                    x-kubernetes-validations:
                    - rule: duration(self) >= duration('0s') && duration(self) <=
                        duration('8760h')
                      message: use 0s to 8760h
                  nodeJobs:
                    description: Whether privileged Jobs may update the nodes; default
                      true.
                    type: boolean
                  revoke:
                    description: Withdraws the old keys without an overlap, whoever
                      still uses them.
                    type: boolean
                  pauseAt:
                    description: The stage at which it waits until it is resumed.
                    enum:
                    - Requested
                    - Distributed
                    - Issued
                    type: string
                  action:
                    description: What is done with the present rotation, instead of
                      starting one.
                    enum:
                    - Pause
                    - Resume
                    - TakeBack
                    - WithdrawNow
                    type: string
                type: object
                x-kubernetes-validations:
                - rule: '!has(self.action) || !(has(self.keys) || has(self.overlap)
                    || has(self.nodeJobs) || has(self.revoke) || has(self.pauseAt))'
                  message: set action alone
              upgrade:
                description: Brings the tenant to a later version after a preflight,
                  minor by minor and replica by replica.
                properties:
                  version:
                    description: The version at the end.
                    maxLength: 12
                    pattern: '^(?:v?\d{1,3}\.\d{1,3}\.\d{1,3})$'
                    type: string
                  via:
                    description: The releases of minors in between; default those
                      that the library was tested with.
                    items:
                      maxLength: 12
                      pattern: '^(?:v?\d{1,3}\.\d{1,3}\.\d{1,3})$'
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  ignoreRemovedApis:
                    description: Goes on although APIs were requested that the version
                      no longer serves.
                    type: boolean
                  snapshotRecipient:
                    description: Whom a TenantSnapshot is encrypted for that is taken
                      first; default none.
                    maxLength: 4000
                    pattern: '^(?:age1[a-z0-9]+)$'
                    type: string
                required:
                - version
                type: object
            required:
            - tenant
            type: object
            x-kubernetes-validations:
            - rule: '[has(self.restore), has(self.rotate), has(self.upgrade)].exists_one(set,
                set)'
              message: set one of restore, rotate and upgrade
            - rule: self == oldSelf
              message: 'make another one: this is done once'
          apiVersion:
            description: The version of this resource's form.
            type: string
          kind:
            description: The kind of this resource.
            type: string
          status:
            description: How it went.
            properties:
              phase:
                description: Running, Done or Failed; none until somebody has begun.
                type: string
              message:
                description: What is in the way, and what to do about it.
                type: string
              startedAt:
                description: When it was begun.
                format: date-time
                type: string
              endedAt:
                description: When it was done.
                format: date-time
                type: string
            type: object
        required:
        - spec
        type: object
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenantsnapshotschedules.hcp.io
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '9'
spec:
  group: hcp.io
  scope: Namespaced
  names:
    kind: TenantSnapshotSchedule
    listKind: TenantSnapshotScheduleList
    plural: tenantsnapshotschedules
    singular: tenantsnapshotschedule
    categories:
    - hcp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Interval
      type: string
      jsonPath: '.spec.interval'
    - name: Keep
      type: integer
      jsonPath: '.spec.keep'
    - name: Overdue
      type: integer
      jsonPath: '.status.overdue'
    - name: Age
      type: date
      jsonPath: '.metadata.creationTimestamp'
    schema:
      openAPIV3Schema:
        description: When TenantSnapshots are made by themselves, one tenant after
          the other.
        properties:
          metadata:
            properties:
              name:
                maxLength: 63
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                type: string
            type: object
          spec:
            description: How often, and how many are kept.
            properties:
              recipient:
                description: 'Whom snapshots are encrypted for, in the form of age:
                  no secret.'
                maxLength: 4000
                pattern: '^(?:age1[a-z0-9]+)$'
                type: string
              interval:
                default: '24h'
                description: 'How often one is taken of each tenant: 10m to 8760h;
                  default 24h.'
                maxLength: 100
                pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                type: string
                x-kubernetes-validations:
                - rule: duration(self) >= duration('10m') && duration(self) <= duration('8760h')
                  message: use 10m to 8760h
              keep:
                default: 7
                description: How many are kept of each tenant; default 7.
                maximum: 1000
                minimum: 1
                type: integer
              tenants:
                description: Of which tenants; default all of this namespace.
                items:
                  maxLength: 40
                  pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                  type: string
                type: array
                x-kubernetes-list-type: set
            required:
            - recipient
            type: object
          apiVersion:
            description: The version of this resource's form.
            type: string
          kind:
            description: The kind of this resource.
            type: string
          status:
            description: What is overdue.
            properties:
              overdue:
                description: Of how many tenants a snapshot should have been taken
                  long ago.
                format: int64
                type: integer
              message:
                description: Which tenants these are, and what to do about it.
                type: string
            type: object
        required:
        - spec
        type: object
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenantjointokens.hcp.io
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '9'
spec:
  group: hcp.io
  scope: Namespaced
  names:
    kind: TenantJoinToken
    listKind: TenantJoinTokenList
    plural: tenantjointokens
    singular: tenantjointoken
    categories:
    - hcp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Tenant
      type: string
      jsonPath: '.spec.tenant'
    - name: Phase
      type: string
      jsonPath: '.status.phase'
    - name: Secret
      type: string
      jsonPath: '.status.secretName'
    - name: Expires
      type: string
      jsonPath: '.status.expiresAt'
    - name: Age
      type: date
      jsonPath: '.metadata.creationTimestamp'
    schema:
      openAPIV3Schema:
        description: A token with which machines join a tenant, in Secret NAME.join-token.
          Deleting this object revokes it. Both objects are deleted when it expires.
        properties:
          metadata:
            properties:
              name:
                maxLength: 200
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                type: string
            type: object
          spec:
            description: What is asked for; it cannot be changed.
            properties:
              tenant:
                description: The tenant's name.
                maxLength: 40
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                type: string
              validFor:
                default: '1h'
                description: 'Its lifetime once it is issued: 1m to 720h; default
                  1h.'
                maxLength: 100
                pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                type: string
                x-kubernetes-validations:
                - rule: duration(self) >= duration('1m') && duration(self) <= duration('720h')
                  message: use 1m to 720h
            required:
            - tenant
            type: object
            x-kubernetes-validations:
            - rule: self == oldSelf
              message: 'make another one: this is done once'
          apiVersion:
            description: The version of this resource's form.
            type: string
          kind:
            description: The kind of this resource.
            type: string
          status:
            description: How it went.
            properties:
              phase:
                description: Pending, Issued or Revoking.
                type: string
              message:
                description: What is in the way, and what to do about it.
                type: string
              secretName:
                description: The Secret with the credential.
                type: string
              expiresAt:
                description: When the credential expires.
                format: date-time
                type: string
              observedUid:
                description: The uid of this object when the credential was issued.
                type: string
              tenantUid:
                description: The uid of the TenantControlPlane that issued it.
                type: string
              tenantRestoredAt:
                description: The last restore of the tenant after which it was checked.
                format: date-time
                type: string
              tenantKeysChangedAt:
                description: The last rotation of the tenant after which it was issued.
                format: date-time
                type: string
            type: object
        required:
        - spec
        type: object
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenantkubeconfigs.hcp.io
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '9'
spec:
  group: hcp.io
  scope: Namespaced
  names:
    kind: TenantKubeconfig
    listKind: TenantKubeconfigList
    plural: tenantkubeconfigs
    singular: tenantkubeconfig
    categories:
    - hcp
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Tenant
      type: string
      jsonPath: '.spec.tenant'
    - name: Phase
      type: string
      jsonPath: '.status.phase'
    - name: Secret
      type: string
      jsonPath: '.status.secretName'
    - name: Expires
      type: string
      jsonPath: '.status.expiresAt'
    - name: Age
      type: date
      jsonPath: '.metadata.creationTimestamp'
    schema:
      openAPIV3Schema:
        description: A kubeconfig of a tenant, in Secret NAME.kubeconfig. Deleting
          this object revokes it. Both objects are deleted when it expires.
        properties:
          metadata:
            properties:
              name:
                maxLength: 200
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*)$'
                type: string
            type: object
          spec:
            description: What is asked for; it cannot be changed.
            properties:
              tenant:
                description: The tenant's name.
                maxLength: 40
                pattern: '^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)$'
                type: string
              validFor:
                default: '1h'
                description: 'Its lifetime once it is issued: 10m to 720h; default
                  1h.'
                maxLength: 100
                pattern: '^(?:[-+]?(?:0|(?:(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))$'
                type: string
                x-kubernetes-validations:
                - rule: duration(self) >= duration('10m') && duration(self) <= duration('720h')
                  message: use 10m to 720h
              clusterRole:
                default: cluster-admin
                description: The ClusterRole of the tenant that it gets; default cluster-admin.
                maxLength: 253
                pattern: '^(?:[A-Za-z0-9][-A-Za-z0-9_.:]*)$'
                type: string
            required:
            - tenant
            type: object
            x-kubernetes-validations:
            - rule: self == oldSelf
              message: 'make another one: this is done once'
          apiVersion:
            description: The version of this resource's form.
            type: string
          kind:
            description: The kind of this resource.
            type: string
          status:
            description: How it went.
            properties:
              phase:
                description: Pending, Issued or Revoking.
                type: string
              message:
                description: What is in the way, and what to do about it.
                type: string
              secretName:
                description: The Secret with the credential.
                type: string
              expiresAt:
                description: When the credential expires.
                format: date-time
                type: string
              observedUid:
                description: The uid of this object when the credential was issued.
                type: string
              tenantUid:
                description: The uid of the TenantControlPlane that issued it.
                type: string
              tenantRestoredAt:
                description: The last restore of the tenant after which it was checked.
                format: date-time
                type: string
              tenantKeysChangedAt:
                description: The last rotation of the tenant after which it was issued.
                format: date-time
                type: string
            type: object
        required:
        - spec
        type: object
