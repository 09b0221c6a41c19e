# Runs the cluster of docker-compose.yml with its state in PostgreSQL:
#   docker compose -f docker-compose.yml -f cli/compose/postgres.yml up --build -d --wait
services:
  database:
    image: postgres:16
    restart: unless-stopped
    environment:
      POSTGRES_DB: kaptan
      POSTGRES_USER: kaptan
      POSTGRES_PASSWORD: ${KAPTAN_DATABASE_PASSWORD:-kaptan}
    networks: [store]
    volumes: [database:/var/lib/postgresql/data]
    healthcheck:
      # Check over TCP: while it initializes a data directory, the server listens only on its socket.
      test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "kaptan", "-d", "kaptan"]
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
      KAPTAN_STATE_POSTGRESQL_PASSWORD: ${KAPTAN_DATABASE_PASSWORD:-kaptan}

volumes:
  database:
