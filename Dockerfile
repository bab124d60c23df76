# Production image: the server's TypeScript runs as it is; of the web console, only the built files are in the image.

FROM node:26-slim AS packages
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
# No package needs its install script here, and our own `prepare` is for the npm package.
RUN npm ci --omit=dev --ignore-scripts --no-audit --no-fund

FROM node:26-slim AS console
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY bin bin
COPY queues queues
COPY src src
COPY console console
COPY docs docs
RUN node bin/build-console.mjs

# Debian 12 has only MariaDB's client, whose dumps MySQL refuses. MySQL's own comes from Debian sid, with its libraries.
FROM node:26-slim AS client
WORKDIR /app
COPY package.json ./
COPY --from=packages /app/node_modules node_modules
COPY src/stack src/stack
COPY bin/fetch-client.ts bin/
RUN node bin/fetch-client.ts && mkdir /backups /keys

FROM node:26-slim
# `bin/launch.mjs` explains MALLOC_ARENA_MAX, and Node's options in the ENTRYPOINT. Here the heap grows in smaller steps,
# because a cluster has many processes.
ENV NODE_ENV=production \
    MALLOC_ARENA_MAX=1 \
    ROOFTALLY_BACKUP_DIR=/backups \
    ROOFTALLY_HOST=0.0.0.0 \
    ROOFTALLY_PORT=8080
WORKDIR /app
COPY --from=packages /app/node_modules node_modules
COPY --from=client /app/.stack .stack
# A new volume that is mounted at one of these folders gets its owner.
COPY --from=client --chown=node:node /backups /backups
COPY --from=client --chown=node:node /keys /keys
COPY package.json LICENSE ./
COPY config config
COPY queues queues
COPY actors actors
COPY src src
COPY --from=console /app/console/dist console/dist
USER node
EXPOSE 8080
HEALTHCHECK --interval=10s --timeout=3s --start-period=20s --retries=3 \
  CMD ["node", "-e", "fetch(`http://127.0.0.1:${Number(process.env.ROOFTALLY_PORT) || 8080}/healthz`).then((answer) => process.exit(answer.ok ? 0 : 1), () => process.exit(1))"]
# Exec form: the process gets SIGTERM itself and shuts down in order.
ENTRYPOINT ["node", "--max-semi-space-size=16", "--heap-growing-percent=25", "src/cli/main.ts"]
CMD ["serve"]
