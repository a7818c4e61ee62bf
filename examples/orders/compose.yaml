# The system of orders.yaml, as a compose file. Build the program first: CGO_ENABLED=0 go build -o examples/orders/bin/ ./examples/orders
name: orders

x-orders: &orders
  image: orders
  environment:
    DATABASE_URL: postgres://postgres@db/postgres?sslmode=disable
    LISTEN: :8080
  depends_on:
    migrate: {condition: service_completed_successfully}

services:
  db:
    image: postgres:${POSTGRES_VERSION:-17}
    command: --shared_buffers=16MB --recovery_init_sync_method=syncfs # one sync after a crash, instead of one for each file
    environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --wal-segsize=1 --no-sync}
    ports: [{name: sql, target: 5432, host_ip: 127.0.0.1}]
    volumes: [db:/var/lib/postgresql/data]
    healthcheck:
      test: pg_isready -h db -U postgres
      interval: 2s
      retries: 15
  migrate:
    <<: *orders
    build: .
    command: migrate
    depends_on:
      db: {condition: service_healthy}
  api:
    <<: *orders
    command: ${API_FLAGS:-} api
    ports: [{name: http, target: 8080, host_ip: 127.0.0.1}]
  worker:
    <<: *orders
    command: worker

volumes:
  db:

x-whitewater:
  recovery: 20s
  tests: tests
