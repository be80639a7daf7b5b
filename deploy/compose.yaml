# A queue and workers on one machine, see docs/guides/simulation.md.
services:
  queue:
    image: valkey/valkey:8
    # The password reaches the server through its standard input, so no list of processes shows it.
    entrypoint: [sh, -c]
    command:
      - |
        exec docker-entrypoint.sh valkey-server - <<END
        requirepass $$(cat /run/secrets/queue_password)
        appendonly yes
        maxmemory 512mb
        maxmemory-policy noeviction
        dir /data
        END
    secrets: [queue_password]
    volumes: ["queue:/data"]
    restart: unless-stopped

  worker:
    image: dsys
    build: { context: .., dockerfile: deploy/Dockerfile }
    command: [worker, "redis://queue"]
    environment: &password { DSYS_QUEUE_PASSWORD_FILE: /run/secrets/queue_password }
    secrets: [queue_password]
    depends_on: [queue]
    restart: unless-stopped
    stop_grace_period: 1m

  dsys:
    image: dsys
    profiles: [run]
    environment: *password
    secrets: [queue_password]
    depends_on: [queue]
    volumes: ["${SYSTEMS:-.}:/work"]

secrets:
  queue_password: { environment: QUEUE_PASSWORD }

volumes:
  queue:
