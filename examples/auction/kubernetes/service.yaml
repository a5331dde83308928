# For clients.
apiVersion: v1
kind: Service
metadata:
  name: auction
spec:
  selector:
    app: auction
  ports:
    - name: http
      port: 80
      targetPort: http
---
# For Prometheus, which must also scrape the pods that are not ready.
apiVersion: v1
kind: Service
metadata:
  name: auction-instances
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: auction
  ports:
    - name: management
      port: 8090
      targetPort: management
