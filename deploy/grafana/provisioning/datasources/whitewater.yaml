apiVersion: 1

datasources:
  - name: Whitewater
    uid: whitewater-prometheus
    type: prometheus
    access: proxy
    url: http://127.0.0.1:9090
    editable: false
    jsonData:
      httpMethod: POST
      # Set this to the scrape_interval of the Prometheus. With less, panels are
      # empty, because Grafana derives $__rate_interval from it.
      timeInterval: 1s
