# yaml-language-server: $schema=../docs/topology.schema.json
# A topology with extra Services and full monitoring. It has a Service for clients without Sentinel support, a Service
# for reads, Prometheus exporters with a PodMonitor, alerts, and a Grafana dashboard.
memory: 512Mi
engine: { valkey: "8.1" }
access:
  master: true
  read: true
metrics:
  exporter: true
  monitor: { kind: PodMonitor, interval: 30s }
  rules: true
  dashboard: true
network:
  clients: { namespaces: [shop] }
  metrics: { namespaces: [monitoring] }
verification: true
