# The instances find each other through the database. They need no certificates, volumes or access to the API.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: auction
spec:
  replicas: 3
  # A new pod is ready before an old one stops, so a build that cannot start replaces none.
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app: auction
  template:
    metadata:
      labels:
        app: auction
    spec:
      # 5 s for preStop, and up to 80 s for the shutdown: see application-container.properties.
      terminationGracePeriodSeconds: 90
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: auction
          # Put the name of your registry before it.
          image: auction
          ports:
            - name: http
              containerPort: 8080
            - name: management
              containerPort: 8090
            # A network policy must allow these two between the pods.
            - name: node
              containerPort: 7800
            - name: detector
              containerPort: 7900
          env:
            - name: SPRING_DATASOURCE_URL
              value: jdbc:postgresql://postgres/auction
            - name: SPRING_DATASOURCE_USERNAME
              value: auction
            # The number of replicas, or the minimum of an autoscaler. Lower it before you scale down.
            - name: PANDO_EXPECTEDNODES
              value: "3"
            # Alerts then name the pod.
            - name: PANDO_NODENAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          lifecycle:
            # Serves requests until the load balancers have removed the pod.
            preStop:
              sleep:
                seconds: 5
          # The port opens after the migrations have run and the node has joined.
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          # Independent of the database and the other pods, so their outage restarts nothing.
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            requests:
              cpu: 500m
              memory: 768Mi
            limits:
              memory: 768Mi
          volumeMounts:
            - name: database
              mountPath: /etc/auction
              readOnly: true
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: ["ALL"]
      volumes:
        - name: database
          secret:
            secretName: auction-database
---
# A drain of machines stops one instance at a time. Pods that are not ready do not block it.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: auction
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app: auction
