FROM scratch
COPY bin/orders /orders
ENTRYPOINT ["/orders"]
