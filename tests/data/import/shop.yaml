# The template of a chart for tests/e2e/import/test_import.sh: a site with a password, which shows a table of PostgreSQL.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 65534}
      containers:
      - name: db
        image: busybox
        imagePullPolicy: IfNotPresent
        command:
        - sh
        - -ec
        - |
          [ -e /data/pg ] || { {{ .Values.tools }}/bin/initdb -U shop /data/pg; echo 'host all all all trust' >> /data/pg/pg_hba.conf; }
          exec {{ .Values.tools }}/bin/postgres -D /data/pg -h 0.0.0.0
        volumeMounts: [{name: data, mountPath: /data}, {name: tools, mountPath: {{ .Values.tools }}, readOnly: true}]
      volumes:
      - {name: data, persistentVolumeClaim: {claimName: data}}
      - {name: tools, hostPath: {path: {{ .Values.tools }} }}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: 10.43.5.5, selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: web
        image: busybox
        imagePullPolicy: IfNotPresent
        command:
        - sh
        - -ec
        - |
          mkdir -p /tmp/cgi-bin; cd /tmp/cgi-bin
          printf '#!/bin/sh\necho; {{ .Values.tools }}/bin/psql -h 10.43.5.5 -U shop postgres -Atc "select what from orders"' > orders
          printf '#!/bin/sh\necho; touch /tmp/ticked' > tick
          chmod +x *; exec httpd -f -p 8080 -h /tmp
        volumeMounts: [{name: tools, mountPath: {{ .Values.tools }}, readOnly: true}]
      volumes: [{name: tools, hostPath: {path: {{ .Values.tools }} }}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 8080}]}
---
apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: {name: shop}
spec:
  routes: [{kind: Rule, match: Host(`shop.example`), middlewares: [{name: login}], services: [{name: web, port: 8080}]}]
---
apiVersion: traefik.io/v1alpha1
kind: Middleware
metadata: {name: login}
spec: {basicAuth: {secret: login}}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {users: {{ quote .Values.users }} }
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick}
spec:
  schedule: '* * * * *'
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: tick
            image: busybox
            imagePullPolicy: IfNotPresent
            command: [sh, -c, 'echo GET /cgi-bin/tick HTTP/1.0 | sed G | nc -w 3 $WEB_SERVICE_HOST 8080']
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: reader}
---
apiVersion: v1
kind: Secret
metadata: {name: reader, annotations: {kubernetes.io/service-account.name: reader}}
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: reader, namespace: shop}]
