# Runs the cluster of docker-compose.yml with its state in PostgreSQL:
#   docker compose -f docker-compose.yml -f cli/compose/postgres.yml up --build -d --wait
services:
  database:
    image: postgres:16
    restart: unless-stopped
    # Generates the password on the first start, unless KAPTAN_DATABASE_PASSWORD has one.
    entrypoint:
      - sh
      - -ec
      - |
        POSTGRES_PASSWORD=$${POSTGRES_PASSWORD:-$$(cat "$$PASSWORD_FILE" 2>/dev/null || true)}
        export POSTGRES_PASSWORD="$${POSTGRES_PASSWORD:-$$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')}"
        (umask 077 && printf %s "$$POSTGRES_PASSWORD" >"$$PASSWORD_FILE")
        exec docker-entrypoint.sh postgres
    environment:
      POSTGRES_DB: kaptan
      POSTGRES_USER: kaptan
      POSTGRES_PASSWORD: ${KAPTAN_DATABASE_PASSWORD:-}
      PASSWORD_FILE: /password/kaptan.state.postgresql.password
    networks: [store]
    volumes: [database:/var/lib/postgresql/data, database-password:/password]
    healthcheck:
      # Check over TCP: while it initializes a data directory, the server listens only on its socket.
      # The image sets the password only in a new database, so the first success after each start sets it too.
      test:
        - CMD-SHELL
        - |
          pg_isready -h 127.0.0.1 -U kaptan -d kaptan || exit 1
          [ -e /dev/shm/password-is-set ] && exit
          printf '%s\n' '\set password `cat "$$PASSWORD_FILE"`' "ALTER ROLE kaptan PASSWORD :'password'" |
            psql -v ON_ERROR_STOP=1 -U kaptan && touch /dev/shm/password-is-set
      interval: 1s
      timeout: 3s
      retries: 60

  state:
    depends_on:
      database: {condition: service_healthy}
    environment:
      KAPTAN_STATE_ENGINE: postgresql
      KAPTAN_STATE_POSTGRESQL_URL: jdbc:postgresql://database:5432/kaptan
      KAPTAN_STATE_POSTGRESQL_USERNAME: kaptan
      SPRING_CONFIG_ADDITIONALLOCATION: configtree:/password/
    volumes: [database-password:/password:ro]

  # The fragment tells this store from the built-in one at the same address, so that the gateway refuses the copy that a migration has left there.
  gateway:
    environment:
      KAPTAN_GATEWAY_STORE_ENDPOINTS: "https://state:2379#postgresql"

volumes:
  database:
  database-password:
