# The template of a chart for tests/e2e/import/test_import.sh: Traefik behind a load balancer.
apiVersion: v1
kind: ServiceAccount
metadata: {name: traefik}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: traefik}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: traefik, namespace: kube-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: traefik}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: traefik}}
  template:
    metadata: {labels: {app.kubernetes.io/name: traefik}}
    spec:
      serviceAccountName: traefik
      terminationGracePeriodSeconds: 0
      nodeSelector: {kubernetes.io/hostname: s1}
      containers:
      - name: traefik
        image: traefik
        imagePullPolicy: IfNotPresent
        command: [traefik, --entrypoints.web.address=:8000, --providers.kubernetescrd, --global.checknewversion=false]
---
apiVersion: v1
kind: Service
metadata:
  name: traefik
  labels: {mark: {{ .Values.mark | default "old" }} }
spec:
  type: LoadBalancer
  selector: {app.kubernetes.io/name: traefik}
  ports: [{port: 80, targetPort: 8000}]
