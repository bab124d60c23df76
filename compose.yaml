# The whole system in containers:      docker compose up --build
# Only the two servers, for the tests: docker compose up -d mysql redis
#   DATABASE_URL=mysql://root:rooftally@127.0.0.1:3306/rooftally REDIS_URL=redis://127.0.0.1:6379/0 npm test
#
# "docker compose logs api" shows the link that creates the first account. The console is at http://127.0.0.1:8080,
# Grafana at http://127.0.0.1:3000, Prometheus at http://127.0.0.1:9090.
# The encryption key is made at the first start. Save it: docker compose cp api:/keys/secret-key .
# The passwords here are for one's own machine; every port is bound to loopback.

# These settings come from your shell, or from the file .env beside this one (docs/operations/settings.md).
x-settings: &settings
  ROOFTALLY_DATABASE_TLS:
  ROOFTALLY_DATABASE_CA_FILE:
  ROOFTALLY_DATABASE_POOL:
  ROOFTALLY_INSTALLATION:
  ROOFTALLY_LOSSLESS_REPLICATION:
  ROOFTALLY_REDIS_CA_FILE:
  ROOFTALLY_REDIS_SENTINEL_PASSWORD:
  ROOFTALLY_REDIS_PREFIX:
  ROOFTALLY_TLS_CERT_FILE:
  ROOFTALLY_TLS_KEY_FILE:
  ROOFTALLY_PUBLIC_URL:
  ROOFTALLY_TRUST_PROXY:
  ROOFTALLY_LOG_LEVEL:
  ROOFTALLY_DRAIN_MS:
  ROOFTALLY_SHUTDOWN_TIMEOUT_MS:
  ROOFTALLY_ADMIN_TOKEN:
  ROOFTALLY_SECRET_KEYS:
  ROOFTALLY_SIGNATURE_WINDOW_MS:
  ROOFTALLY_OIDC_ISSUER:
  ROOFTALLY_OIDC_CLIENT_ID:
  ROOFTALLY_OIDC_CLIENT_SECRET:
  ROOFTALLY_OIDC_CLIENT_AUTH:
  ROOFTALLY_EMERGENCY_ADMIN:
  ROOFTALLY_PUSH_ROWS_MAX:
  ROOFTALLY_PUSH_STATIONS_MAX:
  ROOFTALLY_PUSH_BYTES_MAX:
  ROOFTALLY_PUSH_RECEIVE_TIMEOUT_MS:
  ROOFTALLY_PUSH_RATE_PER_MINUTE:
  ROOFTALLY_SPOOL_DIR:
  ROOFTALLY_ACTOR_CONCURRENCY:
  ROOFTALLY_IMPORT_SLOTS:
  ROOFTALLY_BULK_SLOTS:
  ROOFTALLY_PRESENCE_LOCK:
  ROOFTALLY_SLOT_LEASE_MS:
  ROOFTALLY_STATION_LEASE_MS:
  ROOFTALLY_LEADER_LEASE_MS:
  ROOFTALLY_JOB_LOCK_MS:
  ROOFTALLY_SLICE_MS:
  ROOFTALLY_SLICE_CONTENDED_MS:
  ROOFTALLY_COMBINE_STAGES:
  ROOFTALLY_WAKE_ENABLED:
  ROOFTALLY_WAKE_SHARE:
  ROOFTALLY_SCAN_INTERVAL_MS:
  ROOFTALLY_ACCOUNT_TIME_LIMIT_MS:
  ROOFTALLY_INSPECT_INTERVAL_MS:
  ROOFTALLY_FIGURES_INTERVAL_MS:
  ROOFTALLY_RETENTION_ENABLED:
  ROOFTALLY_IDENTITY_DAYS:
  ROOFTALLY_RETENTION_GRACE_DAYS:
  ROOFTALLY_RETENTION_AUDIT_DAYS:
  ROOFTALLY_RETENTION_INTERVAL_MS:
  ROOFTALLY_RETENTION_PIECE_ROWS:
  ROOFTALLY_RETENTION_PAUSE_MS:
  ROOFTALLY_BACKUP_DIR:
  ROOFTALLY_BACKUPS_KEPT:
  ROOFTALLY_WEBHOOKS:
  ROOFTALLY_WEBHOOK_SECRETS:
  ROOFTALLY_WEBHOOK_LANGUAGE:
  ROOFTALLY_WEBHOOK_INTERVAL_MS:
  ROOFTALLY_CALLBACK_NETWORKS:
  OTEL_SDK_DISABLED:
  OTEL_TRACES_EXPORTER:
  OTEL_EXPORTER_OTLP_ENDPOINT:
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT:
  OTEL_EXPORTER_OTLP_PROTOCOL:
  OTEL_EXPORTER_OTLP_TRACES_PROTOCOL:
  OTEL_TRACES_SAMPLER:
  OTEL_TRACES_SAMPLER_ARG:
  OTEL_EXPORTER_OTLP_HEADERS:
  OTEL_RESOURCE_ATTRIBUTES:
  OTEL_SERVICE_NAME:
  HTTPS_PROXY:
  NO_PROXY:
  NODE_USE_ENV_PROXY:
  NODE_EXTRA_CA_CERTS:

x-rooftally: &rooftally # The service "migrate" builds it. Parallel builds of one image can fail with "already exists".
  image: rooftally
  pull_policy: never
  restart: unless-stopped
  init: true
  # Keep it longer than ROOFTALLY_DRAIN_MS and ROOFTALLY_SHUTDOWN_TIMEOUT_MS together, so that open work is finished.
  stop_grace_period: 30s
  environment: &environment
    <<: *settings
    DATABASE_URL: mysql://rooftally:rooftally@mysql:3306/rooftally
    REDIS_URL: redis://redis:6379/0
    # Not published, and not the port of partners: metrics tell of all of them.
    ROOFTALLY_METRICS_PORT: "9464"
    # Keys in ROOFTALLY_SECRET_KEYS come before this one.
    ROOFTALLY_SECRET_KEYS_FILE: /keys/secret-key
  volumes: ["keys:/keys:ro"]
  depends_on:
    mysql: { condition: service_healthy }
    redis: { condition: service_healthy }
    migrate: { condition: service_completed_successfully }

services:
  mysql:
    image: mysql:8.4
    restart: unless-stopped
    command:
      - --character-set-server=utf8mb4
      - --collation-server=utf8mb4_bin
      - --default-time-zone=+00:00
      - --log-bin=binlog
      - --server-id=1
      - --sync-binlog=1
      - --innodb-flush-log-at-trx-commit=1
      - --innodb-redo-log-capacity=1G
      - --innodb-buffer-pool-size=1G
      - --max-connections=300
      - --mysqlx=OFF
    environment:
      MYSQL_DATABASE: rooftally
      MYSQL_USER: rooftally
      MYSQL_PASSWORD: rooftally
      MYSQL_ROOT_PASSWORD: rooftally
    ports: ["127.0.0.1:3306:3306"]
    volumes: ["mysql-data:/var/lib/mysql"]
    healthcheck:
      # Over TCP: while the image sets itself up, its server listens on the socket alone.
      test:
        [
          "CMD",
          "mysqladmin",
          "ping",
          "--host=127.0.0.1",
          "--user=rooftally",
          "--password=rooftally",
          "--silent",
        ]
      interval: 2s
      timeout: 5s
      retries: 60

  redis:
    image: redis:8
    restart: unless-stopped
    command:
      ["redis-server", "--maxmemory-policy", "noeviction", "--appendonly", "yes", "--appendfsync", "everysec"]
    ports: ["127.0.0.1:6379:6379"]
    volumes: ["redis-data:/data"]
    healthcheck:
      test: ["CMD", "redis-cli", "ping"]
      interval: 2s
      timeout: 5s
      retries: 30

  # Makes the one key of all services, unless the volume has it.
  key:
    image: rooftally
    pull_policy: never
    command: ["make-key", "--file", "/keys/secret-key"]
    restart: "no"
    healthcheck: { disable: true }
    volumes: ["keys:/keys"]

  migrate:
    <<: *rooftally
    build: .
    command: ["migrate"]
    restart: "no"
    healthcheck: { disable: true }
    depends_on:
      key: { condition: service_completed_successfully }
      mysql: { condition: service_healthy }

  api:
    <<: *rooftally
    command: ["serve", "--role", "api"]
    ports: ["127.0.0.1:8080:8080"]

  worker:
    <<: *rooftally
    command: ["serve", "--role", "worker"]

  scheduler:
    <<: *rooftally
    command: ["serve", "--role", "scheduler"]

  # One backup a day, in the volume "backups". Copy them to another machine (docs/operations/backup.md).
  backup:
    <<: *rooftally
    entrypoint: ["sh", "-c"]
    command: ["while :; do node src/cli/main.ts backup --daily --to /backups; sleep 900; done"]
    environment:
      <<: *environment
      # A restore saves the present data here. Without a value, Compose would unset the image's variable.
      ROOFTALLY_BACKUP_DIR: ${ROOFTALLY_BACKUP_DIR:-/backups}
    healthcheck: { disable: true }
    volumes: ["backups:/backups", "keys:/keys:ro"]

  prometheus:
    image: prom/prometheus:v3.13.5
    restart: unless-stopped
    command: ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"]
    ports: ["127.0.0.1:9090:9090"]
    volumes: ["./deploy/prometheus:/etc/prometheus:ro", "prometheus-data:/prometheus"]

  # Dashboards "Money", "Engine" and "Platform", without a login: it is bound to loopback like everything here.
  grafana:
    image: grafana/grafana:13.4.1
    restart: unless-stopped
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      # Otherwise Grafana replaces the image's Prometheus plugin with a download at its start.
      GF_PLUGINS_PREINSTALL_AUTO_UPDATE: "false"
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./deploy/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/grafana/dashboards:/var/lib/grafana/dashboards:ro
      - grafana-data:/var/lib/grafana
    depends_on: [prometheus]

volumes:
  backups:
  keys:
  mysql-data:
  redis-data:
  prometheus-data:
  grafana-data:
